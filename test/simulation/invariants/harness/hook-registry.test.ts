// Checks receive only the events that their filters ask for. These tests show that no matching event is lost.

import { expect, test } from 'vitest';
import { assembleSwarm } from '../../../../src/simulation/cluster/bootstrap.ts';
import { Swarm } from '../../../../src/simulation/cluster/swarm.ts';
import type { Checks, RaftStateChange } from '../../../../src/simulation/invariants/harness/invariant.ts';
import {
  changedSince,
  type RaftField,
  type RaftSummary,
  raftFieldBits,
  summarizeRaft,
} from '../../../../src/simulation/invariants/harness/raft-summary.ts';
import { watchInvariants } from '../../../../src/simulation/invariants/harness/watch.ts';
import { second } from '../../../../src/simulation/model/duration.ts';
import { ordinaryCluster } from '../../cluster/shape.ts';
import { managerOf, write } from '../tampering.ts';

/** Runs three managers that write, lose their leader and get it back. */
function run(...all: Checks[]): Swarm {
  const swarm = Swarm.create('observed', ordinaryCluster(3, 0));
  watchInvariants(
    swarm,
    all.map((checks) => ({ id: '', name: 'observer', watch: () => checks })),
  );
  assembleSwarm(swarm);
  write(swarm);
  swarm.fault({ kind: 'crash', host: 'manager1' });
  swarm.advance(40 * second);
  swarm.fault({ kind: 'restart', host: 'manager1' });
  swarm.advance(10 * second);
  return swarm;
}

test('every field of the Raft summary is covered by a bit, and all bits differ', () => {
  const manager = managerOf(run(), 'manager2');
  const course = summarizeRaft(manager);
  expect(changedSince(course, manager)).toBe(0);
  const found = Object.keys(course).map((field) => [
    field,
    changedSince({ ...course, [field]: -1 }, manager),
  ]);
  const { last, ...others } = raftFieldBits;
  expect(Object.fromEntries(found)).toEqual({ ...others, lastIndex: last, lastTerm: last });
  expect(Object.values(raftFieldBits)).toEqual(Object.keys(raftFieldBits).map((_, i) => 2 ** i));
});

test.each<RaftField & keyof RaftSummary>(['role', 'committed', 'configuration'])(
  'a check filtered on %s sees its changes and every manager start',
  (aspect) => {
    const [all, ofAny, ofLeaders]: [RaftStateChange[], RaftStateChange[], RaftStateChange[]] = [[], [], []];
    run(
      { manager: (change) => all.push(change) },
      { only: { manager: [aspect] }, manager: (change) => ofAny.push(change) },
      { only: { leader: [aspect] }, manager: (change) => ofLeaders.push(change) },
    );
    const positions = (some: RaftStateChange[]) => some.map((change) => all.indexOf(change));
    const changes = all.filter(({ now, before }) => now[aspect] !== before?.[aspect]);
    expect(positions(ofAny)).toEqual(positions(changes));
    expect(positions(ofLeaders)).toEqual(
      positions(changes.filter(({ now, before }) => before === undefined || now.role === 'leader')),
    );
    expect(ofLeaders.some(({ before }) => before !== undefined)).toBe(true);
  },
);

test('messages and calls are filtered by kind, separately for each hook', () => {
  const recording = (received: string[]): Checks => ({
    arriving: ({ kind }) => received.push(`arriving ${kind}`),
    sent: ({ kind }) => received.push(`sent ${kind}`),
    message: ({ kind }) => received.push(`message ${kind}`),
    called: ({ method }) => received.push(`called ${method}`),
  });
  const all: string[] = [];
  const few: string[] = [];
  run(recording(all), {
    ...recording(few),
    only: { arriving: ['append'], sent: ['vote'], message: ['heartbeat'], called: ['swarm.join'] },
  });
  const wanted = ['arriving append', 'sent vote', 'message heartbeat', 'called swarm.join'];
  expect(few).toEqual(all.filter((received) => wanted.includes(received)));
  expect(new Set(few)).toEqual(new Set(wanted));
});
