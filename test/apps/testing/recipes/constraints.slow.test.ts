import * as fc from 'fast-check';
import { createLab } from 'swarmlab';
import { expect, test } from 'vitest';

const [key, value] = [fc.constantFrom('zone', 'disk'), fc.constantFrom('a', 'b')];
const machine = fc.record({ labels: fc.dictionary(key, value) });
const machines = fc.record({ manager1: machine, worker1: machine, worker2: machine });
const rules = fc.array(fc.tuple(key, fc.constantFrom('==', '!='), value), { maxLength: 2 });

test('tasks run only on nodes that meet their constraints', () => {
  const property = fc.property(machines, rules, (nodes, wanted) => {
    const lab = createLab({ managers: 1, workers: 2, nodes });
    const allowed = Object.entries(nodes)
      .filter(([, { labels }]) => wanted.every(([k, sign, v]) => (labels[k] === v) === (sign === '==')))
      .map(([name]) => name);
    const constraints = wanted.map((rule) => `node.labels.${rule.join('')}`);
    lab.service.create('web', { image: 'nginx', replicas: 4, constraints });
    lab.invariant('on allowed nodes', () => lab.alive('web').every(({ node }) => allowed.includes(node)));
    lab.finish();
    try {
      expect(lab.alive('web')).toHaveLength(allowed.length > 0 ? 4 : 0);
    } catch (cause) {
      throw new Error(`${lab.story()}\n${lab.explain('web')}`, { cause });
    }
  });
  fc.assert(property, { numRuns: 50 });
}, 60_000);
