import { expect, test } from 'vitest';
import { harmOf, pinsAgainst } from '../../../src/lab/explain/future/harm.ts';

const movedTo = (machine: string) => ({
  data: [
    {
      ...{ service: 'db', path: '/data', source: 'rows', isEssential: true, replicas: 1 },
      ...{ copies: 1, writers: 1, ownWriters: 1 },
      machines: new Set(['worker1', machine]),
      moves: new Map([['worker1', machine]]),
    },
  ],
});

test('a pin names the machine with the data, and not the one on which the service has started empty', () => {
  const harms = harmOf(movedTo('worker2'), movedTo('worker3'), { service: 'db' });
  expect([...pinsAgainst(harms)]).toEqual([['db', 'worker1']]);
});
