// Parsing `--survive` into trials.

import { expect, test } from 'vitest';
import { survivalTrials } from '../../src/stack-check/survive.ts';

const managers = ['manager1', 'manager2', 'manager3'];
const machines = [...managers, 'worker1', 'worker2', 'worker3'];
const swarm = { machines, managers };
const nodes = { worker1: { labels: { rack: 'a' } }, manager2: { labels: { rack: 'a' } } };
const touched = (line: string) => survivalTrials(line, swarm, nodes).map((each) => each.touched.join(' '));

test.each([
  ['any 2 workers', ['worker1 worker2', 'worker1 worker3', 'worker2 worker3']],
  ['any 1 manager', ['manager1', 'manager2', 'manager3']],
  ['worker1 and manager1', ['worker1 manager1']],
  ['worker1, worker2, worker3', ['worker1 worker2 worker3']],
  ['rack a', ['manager2 worker1']],
  ['rack=a', ['manager2 worker1']],
  ['cut worker1', ['worker1']],
  ['registry down', machines],
])('%s', (line, expected) => {
  expect(touched(line)).toEqual(expected);
});

test('commands run on a machine that is not affected', () => {
  const [each] = survivalTrials('manager1', swarm);
  expect(each?.steps).toEqual([[{ on: 'manager2', type: 'lab crash manager1' }]]);
});

test.each([
  ['rack b', 'no machine or label has this name'],
  ['any 9 workers', "must be like 'any 2 workers'"],
  ['any workers', "must be like 'any 2 workers'"],
  ['cut worker9', 'there is no machine worker9'],
  ['', 'no machine or label has this name'],
])('%s is refused', (line, complaint) => {
  expect(() => survivalTrials(line, swarm, nodes)).toThrow(complaint);
});

test('too many combinations are rejected at once', () => {
  const many = Array.from({ length: 60 }, (_, i) => `worker${i + 1}`);
  expect(() => survivalTrials('any 20 workers', { machines: many, managers: [] })).toThrow(
    'the limit is 100',
  );
});
