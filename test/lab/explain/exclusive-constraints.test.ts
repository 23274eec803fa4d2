import { expect, test } from 'vitest';
import { stateOf } from '../../../src/lab/explain/record.ts';
import { exclusiveConstraints } from '../../../src/lab/observe/exclusive-constraints.ts';
import { play } from './harness.ts';

const nodes = stateOf(play({ managers: 1, workers: 0 }, () => {}).world)?.list('node') ?? [];

test.each([
  ['node.labels.a==x', 'node.labels.a == y', true],
  ['node.labels.a==x', 'NODE.labels.a!=X', true],
  ['engine.labels.a==x', 'engine.labels.a==y', true],
  ['node.platform.os==linux', 'node.platform.os==windows', true],
  ['node.role!=manager', 'node.role!=worker', true],
  ['node.ip==10.0.0.0/16', 'node.ip!=10.0.0.0/8', true],
  ['node.labels.a==x', 'node.labels.a==X', false],
  ['node.labels.a==x', 'node.labels.A==y', false],
  ['node.labels.a==x', 'engine.labels.a==y', false],
  ['node.labels.a==x', 'node.labels.a!=y', false],
  ['node.hostname!=a', 'node.hostname!=b', false],
  ['node.role==managers', 'node.role==manager', false],
  ['node.ip==10.0.0.0/8', 'node.ip==10.1.2.3', false],
  ['node.ip==10.0.0.0/8', 'node.ip!=10.0.0.0/16', false],
])('%s and %s exclude each other: %s', (first, second, areExclusive) => {
  const found = exclusiveConstraints([first, 'node.id!=other', second], nodes);
  expect(found).toEqual(areExclusive ? [first, second] : []);
});
