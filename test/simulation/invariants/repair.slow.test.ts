// The invariants that a clock, link, port or disk fault switches off: the run says so, and they fire again after
// the repair.

import { afterEach, describe, expect, test, vi } from 'vitest';
import { Lab } from '../../../src/lab/api/lab.ts';
import { InvariantWatch } from '../../../src/lab/session/invariant-watch.ts';
import { Session } from '../../../src/lab/session/session.ts';
import { assembleSwarm } from '../../../src/simulation/cluster/bootstrap.ts';
import { clearFaults } from '../../../src/simulation/faults/repair.ts';
import { containerRuns } from '../../../src/simulation/invariants/agent/container-runs.ts';
import { serviceDiscovery } from '../../../src/simulation/invariants/agent/service-discovery.ts';
import { stableSessions } from '../../../src/simulation/invariants/agent/stable-sessions.ts';
import { Disturbances } from '../../../src/simulation/invariants/harness/disturbances.ts';
import type { Invariant } from '../../../src/simulation/invariants/harness/invariant.ts';
import { watchInvariants } from '../../../src/simulation/invariants/harness/watch.ts';
import { restartDelay } from '../../../src/simulation/invariants/orchestration/restart-delay.ts';
import { promptReplication } from '../../../src/simulation/invariants/raft/prompt-replication.ts';
import { reactors } from '../../../src/simulation/manager/reactors.ts';

afterEach(() => vi.restoreAllMocks());

function start(invariant?: Invariant) {
  const setup = { seed: 'repair', cluster: { managers: 2, workers: 1 }, fresh: true };
  const session = new Session(setup, { invariants: invariant === undefined });
  if (invariant) watchInvariants(session.swarm, [invariant]);
  assembleSwarm(session.swarm);
  new Lab(session).docker('network create -d overlay net');
  new Lab(session).docker('service create --name web --mode global --network net nginx');
  return session;
}

const faults: Record<string, (lab: Lab) => void> = {
  clock: (lab) => lab.clock('manager1', { percent: 110, offset: '-30s' }),
  link: (lab) => lab.link(['worker1'], ['registry'], { latency: '50ms' }),
  port: (lab) => lab.closePort('worker1', '4789/udp'),
  disk: (lab) => lab.slowDisk('worker1', '50ms'),
};

const bugs: [Invariant, (session: Session) => void, RegExp][] = [
  [
    stableSessions,
    ({ swarm }) => {
      const { agent, agentLife: life = 0 } = swarm.memoryOf('worker1') ?? {};
      const call = agent?.session.phase === 'open' ? agent.session.call : 0;
      swarm.world.inject({ kind: 'command', host: 'worker1', body: { kind: 'agent.limit', call, life } });
    },
    /gives up its session/,
  ],
  [
    serviceDiscovery,
    (session) => {
      const { swarm } = session;
      const lab = new Lab(session);
      swarm.memoryOf('worker1')?.agent?.network.balancers.clear();
      lab.docker('service update -d --label-add a=b web');
    },
    /does not resolve web/,
  ],
  [
    promptReplication,
    ({ swarm }) =>
      Object.defineProperty(swarm.managerOf('manager2'), 'leaderless', { get: () => 1, set() {} }),
    /does not know its leader/,
  ],
];

describe.each(Object.entries(faults))('a %s fault', (_name, inject) => {
  test.each(bugs)('switches off "$name" until the repair', (invariant, plant, violation) => {
    const run = (repairs: boolean) => {
      const session = start(invariant);
      inject(new Lab(session));
      new Lab(session).wait('5s');
      if (repairs) clearFaults(session.swarm);
      new Lab(session).wait('130s');
      plant(session);
      new Lab(session).wait('20s');
    };
    run(false);
    expect(() => run(true)).toThrow(violation);
  });

  test('is reported as not checked, once', () => {
    const session = start();
    new Lab(session).crash('worker1');
    new Lab(session).restart('worker1');
    expect(session.feature(InvariantWatch).unchecked).toBeUndefined();
    inject(new Lab(session));
    inject(new Lab(session));
    expect(session.feature(InvariantWatch).unchecked).toMatch(
      /^the invariants of sessions, [^;]* was in effect$/,
    );
  });
});

test('the jump of a clock is reported too', () => {
  const session = start();
  new Lab(session).clock('worker1', { offset: '2h' });
  expect(session.feature(InvariantWatch).unchecked).toContain('delays');
});

test('the repair of one fault does not switch on what another still disturbs', () => {
  const session = start(promptReplication);
  const { swarm } = session;
  const lab = new Lab(session);
  lab.closePort('worker1', '4789/udp');
  lab.link(['manager1'], ['manager2'], { latency: '400ms' });
  lab.openPort('worker1', '4789/udp');
  lab.link(['manager1'], ['manager2'], { lossPercent: 0 });
  lab.wait('1m');
  lab.docker('service update --force web');
  expect(swarm.leader()).toBe('manager1');
});

test('a watch that begins after a fault allows for that fault', () => {
  const session = start(containerRuns);
  const { swarm } = session;
  const lab = new Lab(session);
  const before = swarm.world.now;
  lab.isolate('worker1');
  lab.heal();
  lab.wait('1s');
  const disturbances = new Disturbances(swarm.world);
  expect([before, before + 1].map((since) => disturbances.isCalmSince(since, []))).toEqual([false, true]);
});

test('delays are checked again under a leader whose clock was repaired', () => {
  const session = start(restartDelay);
  const { swarm } = session;
  const lab = new Lab(session);
  lab.clock('manager1', { percent: 200, offset: '1h' });
  lab.wait('5s');
  clearFaults(swarm);
  lab.wait('1s');
  vi.spyOn(reactors.global, 'timer').mockReturnValue(undefined);
  const [task] = lab.tasks('web');
  swarm.postCommand(task?.node ?? '', { kind: 'node.kill', taskId: task?.id ?? '' });
  expect(() => lab.wait('1m')).toThrow(/has waited to start/);
});

test("a container's times are checked exactly again after a fast clock was repaired", () => {
  const session = start(containerRuns);
  const { swarm } = session;
  const lab = new Lab(session);
  lab.clock('worker1', { percent: 1000 });
  clearFaults(swarm);
  lab.wait('1s');
  lab.image('app', { exits: { code: 0, after: '10s' } });
  lab.docker('service create -d --name app --constraint node.role==worker app');
  // The container ends in half the time, which no fault explains.
  Object.assign(swarm.world.hostOf('worker1').clock, { ratePpm: 2_000_000 });
  expect(() => lab.wait('1m')).toThrow(/container app.* after \d+ us, not/);
});

test('a removed node switches off the check of names only while it runs, and says so', () => {
  const [, plant, violation] = bugs.find(([invariant]) => invariant === serviceDiscovery) ?? [];
  const run = (leaves: boolean) => {
    const session = start();
    const lab = new Lab(session);
    lab.docker('node demote manager2');
    lab.wait('30s');
    lab.docker('node rm --force manager2');
    lab.wait('5s');
    expect(session.feature(InvariantWatch).unchecked).toContain('while a removed node was still running');
    if (leaves) lab.crash('manager2');
    lab.wait('130s');
    plant?.(session);
    lab.wait('20s');
  };
  run(false);
  expect(() => run(true)).toThrow(violation);
});
