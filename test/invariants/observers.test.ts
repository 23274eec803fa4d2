// Checks are told only of what they ask for. These tests show that this withholds nothing else from them.

import { expect, test } from 'vitest';
import { assembleSwarm } from '../../src/cluster/bootstrap.ts';
import { Swarm } from '../../src/cluster/swarm.ts';
import { type Aspect, aspects, type Course, changedSince, courseOf } from '../../src/invariants/course.ts';
import type { Checks, Sight } from '../../src/invariants/invariant.ts';
import { watchInvariants } from '../../src/invariants/watch.ts';
import { second } from '../../src/model/duration.ts';
import { ordinaryCluster } from '../cluster/shape.ts';
import { managerOf, write } from './tampering.ts';

/** Three managers write, lose their leader, and get it back. */
function run(...all: Checks[]): Swarm {
  const swarm = Swarm.create('observed', ordinaryCluster(3, 0));
  watchInvariants(
    swarm,
    all.map((checks) => ({ name: 'observer', watch: () => checks })),
  );
  assembleSwarm(swarm);
  write(swarm);
  swarm.fault({ kind: 'crash', host: 'manager1' });
  swarm.advance(40 * second);
  swarm.fault({ kind: 'restart', host: 'manager1' });
  swarm.advance(10 * second);
  return swarm;
}

test('every field of a course belongs to an aspect, and each aspect has a bit of its own', () => {
  const manager = managerOf(run(), 'manager2');
  const course = courseOf(manager);
  expect(changedSince(course, manager)).toBe(0);
  const found = Object.keys(course).map((field) => [
    field,
    changedSince({ ...course, [field]: -1 }, manager),
  ]);
  const { last, ...others } = aspects;
  expect(Object.fromEntries(found)).toEqual({ ...others, lastIndex: last, lastTerm: last });
  expect(Object.values(aspects)).toEqual(Object.keys(aspects).map((_, i) => 2 ** i));
});

test.each<Aspect & keyof Course>(['role', 'committed', 'configuration'])(
  'a check of %s sees its changes and the managers that come up',
  (aspect) => {
    const [all, ofAny, ofLeaders]: [Sight[], Sight[], Sight[]] = [[], [], []];
    run(
      { manager: (sight) => all.push(sight) },
      { only: { manager: [aspect] }, manager: (sight) => ofAny.push(sight) },
      { only: { leader: [aspect] }, manager: (sight) => ofLeaders.push(sight) },
    );
    const places = (sights: Sight[]) => sights.map((sight) => all.indexOf(sight));
    const changes = all.filter(({ now, before }) => now[aspect] !== before?.[aspect]);
    expect(places(ofAny)).toEqual(places(changes));
    expect(places(ofLeaders)).toEqual(
      places(changes.filter(({ now, before }) => before === undefined || now.role === 'leader')),
    );
    expect(ofLeaders.some(({ before }) => before !== undefined)).toBe(true);
  },
);

test('messages and calls are told by their kinds, for each hook apart', () => {
  const noting = (told: string[]): Checks => ({
    arriving: ({ kind }) => told.push(`arriving ${kind}`),
    sent: ({ kind }) => told.push(`sent ${kind}`),
    message: ({ kind }) => told.push(`message ${kind}`),
    called: ({ method }) => told.push(`called ${method}`),
  });
  const all: string[] = [];
  const few: string[] = [];
  run(noting(all), {
    ...noting(few),
    only: { arriving: ['append'], sent: ['vote'], message: ['heartbeat'], called: ['swarm.join'] },
  });
  const wanted = ['arriving append', 'sent vote', 'message heartbeat', 'called swarm.join'];
  expect(few).toEqual(all.filter((told) => wanted.includes(told)));
  expect(new Set(few)).toEqual(new Set(wanted));
});
