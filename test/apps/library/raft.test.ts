// Plain JavaScript can pass anything to the functions of swarmlab/raft.

import { expect, test } from 'vitest';
import * as raft from '../../../src/apps/library/raft.ts';
import { ScenarioFailure } from '../../../src/lab/base/failure.ts';
import { strangers } from '../../lab/api/signatures.ts';
import { argumentsFor, durable, env } from './raft-signatures.ts';

const functions = Object.entries(raft).filter(([, value]) => typeof value === 'function');

/** Their last argument may be anything: the context of a read, and a truth value. */
const lenient = ['readIndex', 'reportSnapshot'];

test.each(functions.map(([name]) => name))('%s refuses a wrong argument, and changes nothing', (name) => {
  const node = raft.restart<string, string>(durable, env);
  const [before, valid] = [structuredClone(node), argumentsFor(node)[name]];
  expect(valid).toBeDefined();
  for (const [i, right] of valid?.slice(0, lenient.includes(name) ? -1 : undefined).entries() ?? [])
    for (const wrong of strangers.filter(
      (each) => typeof each === 'object' || typeof each !== typeof right,
    )) {
      const call = () => Reflect.apply(Reflect.get(raft, name), undefined, valid?.with(i, wrong) ?? []);
      expect(call).toThrow(ScenarioFailure);
      expect(call).toThrow(`argument ${i + 1} of ${name}`);
    }
  expect(node).toEqual(before);
});

test('valid arguments reach the node', () => {
  const node = raft.restart<string, string>(durable, env);
  raft.campaign(node, env);
  expect(raft.takeReady(node, env).messages.map(({ to }) => to)).toEqual([2, 3]);
});
