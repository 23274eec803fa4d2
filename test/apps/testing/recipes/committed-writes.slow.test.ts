import * as fc from 'fast-check';
import { createLab } from 'swarmlab';
import { test } from 'vitest';

const managers = fc.array(fc.constantFrom('manager1', 'manager2', 'manager3'), { maxLength: 4 });

test('no committed write is lost', () => {
  const property = fc.property(fc.nat(), managers, (seed, absent) => {
    const lab = createLab({ managers: 3, seed });
    const written: string[] = [];
    lab.invariant('every write is kept', () => written.every((name) => lab.configs().includes(name)));
    for (const [i, manager] of absent.entries()) {
      lab.crash(manager);
      lab.atLeader().config.create(`config${i}`, 'content');
      written.push(`config${i}`);
      lab.crash(...lab.managers());
      lab.repair();
      lab.untilStableLeader();
    }
    lab.finish();
  });
  fc.assert(property, { numRuns: 20 });
}, 60_000);
