// The Raft ticks of a daemon (R-R2, R-R3, R-R10), as options of a cluster and of a machine.

import { expect, test } from 'vitest';
import { createLab } from '../../../src/apps/library/create-lab.ts';
import { Lab } from '../../../src/lab/api/lab.ts';
import { clusterLine } from '../../../src/lab/session/export/cluster-line.ts';
import { Session } from '../../../src/lab/session/session.ts';
import { clusterShape } from '../../../src/lab/setup/cluster.ts';
import { isConnected } from '../../../src/simulation/manager/peers.ts';
import { minute } from '../../../src/simulation/model/duration.ts';
import { sizeNotes } from '../../../src/tools/export/machines.ts';
import { defaultsOfWorkload } from '../../../src/tools/tolerance/default-properties.ts';
import { type } from '../../support/typist.ts';

function start(flags: string): Session {
  const session = new Session({ seed: '1', cluster: { managers: 1 }, fresh: true });
  type(session, `lab cluster --workers 0 ${flags}`);
  return session;
}

/** By manager, `ELECTION/HEARTBEAT`. */
function ticksInUse({ swarm }: Session): readonly string[] {
  return swarm
    .managers()
    .map(([, { raft }]) => `${raft.config.electionTimeout}/${raft.config.heartbeatInterval}`);
}

const info = `docker info -f '{{with .Swarm.Cluster.Spec.Raft}}{{.ElectionTick}}/{{.HeartbeatTick}}{{end}}'`;

test.each([
  ['--election-tick 3', '3/1'],
  ['--heartbeat-tick 2', '20/2'],
  ['--election-tick 0 --heartbeat-tick 0', '10/1'],
  ['--election-tick 7 --election-tick manager1=0 --heartbeat-tick 3', '30/3'],
])('%s gives %s', (flags, ticks) => {
  const session = start(`--managers 1 ${flags}`);
  expect([...ticksInUse(session), type(session, info).trim()]).toEqual([ticks, ticks]);
});

test("a manager uses its own ticks, and docker info shows the founder's", () => {
  const session = start('--election-tick 3 --election-tick manager1=30');
  const lab = new Lab(session);
  lab.crash('manager1');
  lab.untilLeader('6s');
  const { chain, rule } = lab.explain('election');
  expect(JSON.stringify(chain)).toMatch(/timeout of [345] s, from 3–5 s/);
  expect(JSON.stringify(rule)).toContain('after 3 to 5 ticks');
  expect(type(session, info.replace('docker', 'docker --context manager2')).trim()).toBe('30/1');
});

test("a later machine gets the cluster's ticks unless it has its own, also after a load and a restart", () => {
  const lab = new Lab(start('--managers 1 --election-tick 4 --election-tick manager1=5'));
  const session = start('--managers 1');
  const loaded = new Lab(session);
  loaded.loadWorld(lab.save());
  type(session, 'lab node add --role manager --election-tick 6 --heartbeat-tick 2 own');
  loaded.addMachine('plain', { role: 'manager' });
  loaded.crash('own');
  loaded.restart('own');
  loaded.wait('5s');
  expect(ticksInUse(session)).toEqual(['5/1', '6/2', '4/1']);
});

test('a plan keeps the ticks', () => {
  const lab = createLab({ managers: 1, electionTick: 4, nodes: { manager1: { heartbeatTick: 2 } } });
  lab.addMachine('late', { electionTick: 5 });
  expect(clusterLine(lab.plan())).toContain('--election-tick 4 --heartbeat-tick manager1=2');
  expect(JSON.stringify(lab.plan().lines)).toContain('--election-tick 5 late');
});

test.each([
  [
    'cluster --election-tick 1',
    'election tick must be greater than heartbeat tick, but manager1 has 1 and 1',
  ],
  ['cluster --election-tick 3 --heartbeat-tick worker2=4', 'but worker2 has 3 and 4'],
  ['cluster --election-tick 3s', '--election-tick must be like 3 or manager1=3'],
  ['cluster --heartbeat-tick 4294967296', 'at most 4294967295'],
  ['cluster --election-tick nobody=3', 'names nobody'],
  ['node add --election-tick 2 --heartbeat-tick 2 late', 'but late has 2 and 2'],
])('lab %s is rejected', (line, message) => {
  expect(() => type(start('--managers 1'), `lab ${line}`)).toThrow(message);
});

test.each([-1, 2.5, 2 ** 32, Number.NaN])('an election tick of %d is rejected', (electionTick) => {
  expect(() => clusterShape({ managers: 1, electionTick })).toThrow(
    'cluster.electionTick must be a whole number',
  );
});

test('stating the defaults changes no run', () => {
  expect(clusterShape({ managers: 1, electionTick: 10, heartbeatTick: 1 })).toEqual(
    clusterShape({ managers: 1 }),
  );
});

test('default limits allow for a slow election tick', () => {
  const lab = createLab({ managers: 3, electionTick: 200 });
  lab.property('has quorum');
  lab.crash('manager1');
  lab.untilLeader('20m');
  expect(lab.finish().passed).toBe(true);
  expect(defaultsOfWorkload(start('--election-tick 200'), 'crash')).toEqual(['has quorum within 20m']);
});

test.each([{ electionTick: 2 }, { heartbeatTick: 8 }])('the invariants hold with %o', (ticks) => {
  const lab = createLab({ managers: 3, invariants: true, ...ticks });
  lab.wait('90s');
  lab.crash('manager3');
  lab.wait('30s');
  lab.crash('manager1');
  lab.wait('10m');
  lab.repair();
  lab.untilLeader('10m');
  expect(lab.finish().passed).toBe(true);
});

test('a follower stays connected between rare heartbeats, while it forwards calls', () => {
  const session = start('--heartbeat-tick 20');
  const { swarm } = session;
  const hasStalled = () =>
    swarm.managers().some(([, manager]) => [...manager.peers.keys()].some((id) => !isConnected(manager, id)));
  new Lab(session).lead('manager2');
  expect(swarm.runUntil(hasStalled, 2 * minute)).toBe(false);
});

test('an export says that real machines have the default ticks', () => {
  const { machines } = clusterShape({ managers: 2, nodes: { manager2: { electionTick: 3 } } });
  expect(sizeNotes(machines).at(-1)).toMatch(/^the Raft ticks are left out/);
});
