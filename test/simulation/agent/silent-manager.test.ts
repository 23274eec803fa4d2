// R-R243: a report that a follower has forwarded to a lost leader blocks all later ones. The expected values are
// from the recordings exit-during-election and exit-during-second-election.

import { expect, test, vi } from 'vitest';
import { HostAgentContext } from '../../../src/simulation/cluster/agent-context.ts';
import type { Swarm } from '../../../src/simulation/cluster/swarm.ts';
import { minute, second } from '../../../src/simulation/model/duration.ts';
import { Client } from '../cluster/client.ts';
import { assembledSwarm, runningTasks, timed } from '../cluster/helpers.ts';
import { serviceSpec } from '../model/specs.ts';

function afterElection(seed = 'cluster'): Swarm {
  const swarm = assembledSwarm(3, 1, seed);
  swarm.world.inject({ kind: 'fault', fault: { kind: 'pause', host: 'manager1' } });
  swarm.advance(26 * second);
  swarm.world.inject({ kind: 'fault', fault: { kind: 'resume', host: 'manager1' } });
  swarm.advance(30 * second);
  return swarm;
}

/** The leader loses power, and a container exits on a follower or a worker. */
function exitAfterLoss(swarm: Swarm, delay = 2 * second, worker?: string) {
  const leader = swarm.leader() ?? '';
  const host = worker ?? (leader === 'manager2' ? 'manager3' : 'manager2');
  const spec = serviceSpec({ name: 'web', image: 'nginx', replicas: 1 });
  const placement = { ...spec.task.placement, constraints: [`node.hostname==${host}`] };
  new Client(swarm, leader).createService({ ...spec, task: { ...spec.task, placement } });
  swarm.runUntil(() => runningTasks(swarm) === 1, minute);
  swarm.world.inject({ kind: 'fault', fault: { kind: 'crash', host: leader } });
  swarm.advance(delay);
  const running = () =>
    [...(swarm.memoryOf(host)?.daemon.containers.values() ?? [])].filter(({ phase }) => phase === 'running');
  const [killed] = running();
  swarm.postCommand(host, { kind: 'node.kill', taskId: killed?.key ?? '' });
  const isReplaced = () => running().some((container) => container !== killed);
  return { leader, host, isReplacedWithin: (limit: number) => swarm.runUntil(isReplaced, limit) };
}

test('the task stays listed as running on a ready node, until TCP gives up', () => {
  const times = ['1', '2'].map((seed) => {
    const swarm = afterElection(seed);
    const { isReplacedWithin } = exitAfterLoss(swarm);
    return timed(swarm, () => {
      expect(isReplacedWithin(80 * second)).toBe(false);
      expect(runningTasks(swarm)).toBe(1);
      expect(
        swarm
          .state()
          ?.list('node')
          .filter(({ status }) => status.state === 'ready'),
      ).toHaveLength(3);
      isReplacedWithin(20 * minute);
    });
  });
  // Recorded from the power cut, which is 2 s earlier, with a poll every few seconds.
  const nearest = (time: number) => [939, 967].find((real) => Math.abs(time / second + 2 - real) < 5);
  expect(new Set(times.map(nearest))).toEqual(new Set([939, 967]));
});

test.each<[string, () => ReturnType<typeof exitAfterLoss>]>([
  ['in a new swarm', () => exitAfterLoss(assembledSwarm(3, 1))],
  ['after the election', () => exitAfterLoss(afterElection(), 35 * second)],
  ['on a worker', () => exitAfterLoss(afterElection(), 2 * second, 'worker1')],
])('a container that exits %s is replaced', (_, exit) => {
  expect(exit().isReplacedWithin(80 * second)).toBe(true);
});

test('a new swarm behaves like an old one on the harmful side of the race', () => {
  const swarm = assembledSwarm(3, 1);
  swarm.world.races.setMode('silent-manager', 'always');
  expect(exitAfterLoss(swarm).isReplacedWithin(80 * second)).toBe(false);
});

test('the reports resume with the next retransmission after the old leader has returned', () => {
  const swarm = afterElection();
  const { leader, isReplacedWithin } = exitAfterLoss(swarm);
  expect(isReplacedWithin(2 * minute)).toBe(false);
  swarm.world.inject({ kind: 'fault', fault: { kind: 'restart', host: leader } });
  expect(isReplacedWithin(90 * second)).toBe(true);
});

test('the reports resume when the old leader is demoted', () => {
  const swarm = afterElection();
  const { leader, host, isReplacedWithin } = exitAfterLoss(swarm);
  expect(isReplacedWithin(minute)).toBe(false);
  const node = swarm
    .state()
    ?.list('node')
    .find(({ description }) => description?.hostname === leader);
  if (node === undefined) throw new Error('the old leader is a node');
  const spec = { ...node.spec, role: 'worker' } as const;
  swarm.call(host, { method: 'node.update', nodeId: node.id, version: node.meta.version, spec });
  expect(isReplacedWithin(20 * second)).toBe(true);
});

test('the invariants do not allow silence after the connection has recovered', ({ onTestFinished }) => {
  const swarm = afterElection();
  const { leader, isReplacedWithin } = exitAfterLoss(swarm);
  isReplacedWithin(minute);
  const spy = vi.spyOn(HostAgentContext.prototype, 'holdsCallsTo').mockReturnValue(true);
  onTestFinished(() => spy.mockRestore());
  swarm.world.inject({ kind: 'fault', fault: { kind: 'restart', host: leader } });
  expect(() => swarm.advance(2 * minute)).toThrow('but not in the store');
});
