// `change` events are looked for only in the steps that can have one.

import { expect, test } from 'vitest';
import { Lab } from '../../../../src/lab/api/lab.ts';
import type { ChangeEvent } from '../../../../src/lab/observe/events/lab-event.ts';
import { changesBetween, snapshotOf } from '../../../../src/lab/observe/events/view-changes.ts';
import { Session } from '../../../../src/lab/session/session.ts';

function deployed() {
  const session = new Session({ seed: '1', cluster: { managers: 3, workers: 2 }, fresh: false });
  const lab = new Lab(session);
  lab.docker('service create --name web --replicas 3 web:1');
  return { lab, swarm: session.swarm };
}

test('a quiet swarm keeps its snapshot', () => {
  const { lab, swarm } = deployed();
  const before = snapshotOf(swarm, undefined);
  lab.wait('1m');
  expect(snapshotOf(swarm, before) === before).toBe(true);
});

test('the events are those of a full comparison after every step', () => {
  const { lab, swarm } = deployed();
  const [heard, expected]: [ChangeEvent[], ChangeEvent[]] = [[], []];
  lab.on('change', (event) => heard.push(event));
  let before = snapshotOf(swarm, undefined);
  swarm.watch({
    handled: () => {
      const after = snapshotOf(swarm, undefined);
      expected.push(...changesBetween(before, after));
      before = after;
    },
  });
  const faults = [
    () => lab.crash(lab.untilLeader()),
    () => lab.pause(lab.untilLeader()),
    () => lab.isolate(lab.managers().find((name) => name !== lab.leader()) ?? ''),
    () => lab.crash(...lab.managers()),
  ];
  for (const [i, fault] of faults.entries()) {
    lab.atLeader().docker(`service update -d --image web:${i + 2} web`);
    fault();
    lab.wait('30s');
    lab.repair();
    lab.untilStableLeader();
  }
  for (const line of ['node promote worker1', 'node update --label-add a=b worker2', 'service rm web'])
    lab.atLeader().docker(line);
  lab.wait('15s');
  expect(new Set(expected.map(({ view }) => view)).size).toBe(5);
  expect(heard).toEqual(expected);
});
