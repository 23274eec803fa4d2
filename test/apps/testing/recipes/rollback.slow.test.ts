import * as fc from 'fast-check';
import { createLab } from 'swarmlab';
import { expect, test } from 'vitest';

const victims = fc.constantFrom('manager1', 'manager2', 'manager3');

test('a failed update rolls back, unless the leader changes', () => {
  const property = fc.property(fc.nat(), victims, fc.nat(15), (seed, victim, delay) => {
    const lab = createLab({ managers: 3, workers: 2, seed });
    lab.image('web:2', { exits: { after: '2s', code: 1 } });
    const update = { failureAction: 'rollback', monitor: '30s' } as const;
    lab.service.create('web', { image: 'web:1', update, constraints: ['node.role==worker'] });
    lab.untilConverged();
    const newLeaders: string[] = [];
    lab.on('leader', ({ name }) => newLeaders.push(name));
    lab.service.update('web', { image: 'web:2' });
    lab.wait(`${delay}s`);
    lab.crash(victim);
    lab.wait('2m');
    const isRolledBack = lab.alive('web').some(({ image }) => image === 'web:1');
    try {
      expect(isRolledBack || newLeaders.length > 0).toBe(true);
    } catch (cause) {
      throw new Error(`${lab.story()}\n${lab.explain('web')}`, { cause });
    }
  });
  fc.assert(property, { numRuns: 20 });
}, 60_000);
