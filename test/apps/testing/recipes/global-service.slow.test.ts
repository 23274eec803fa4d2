import * as fc from 'fast-check';
import { createLab } from 'swarmlab';
import { expect, test } from 'vitest';

const node = fc.constantFrom('manager1', 'worker1', 'worker2');
const changes = fc.array(fc.tuple(node, fc.constantFrom('active', 'drain'), fc.constantFrom('on', 'off')));

test('a global service has one task on each eligible node', () => {
  const property = fc.property(fc.nat(), changes, (seed, steps) => {
    const lab = createLab({ managers: 1, workers: 2, seed });
    lab.service.create('agent', { image: 'agent', mode: 'global', constraints: ['node.labels.agent!=off'] });
    for (const [name, availability, agent] of steps) {
      lab.node.update(name, { availability, addLabels: { agent } });
      lab.wait('30s');
      try {
        for (const each of lab.nodes()) {
          const isEligible = each.availability === 'active' && each.labels.get('agent') !== 'off';
          expect(lab.containers(each.name), each.name).toHaveLength(isEligible ? 1 : 0);
        }
      } catch (cause) {
        throw new Error(`${lab.story()}\n${lab.explain('agent')}`, { cause });
      }
    }
  });
  fc.assert(property, { numRuns: 30 });
}, 60_000);
