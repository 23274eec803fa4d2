// How soon managers reach each other again after an outage.

import { expect, it } from 'vitest';
import { assembleSwarm } from '../../../../src/simulation/cluster/bootstrap.ts';
import { Swarm } from '../../../../src/simulation/cluster/swarm.ts';
import { watchInvariants } from '../../../../src/simulation/invariants/harness/watch.ts';
import {
  advanceConnection,
  afterRefusal,
  afterSend,
  type Connection,
  idle,
  unused,
} from '../../../../src/simulation/manager/connection.ts';
import { isConnected } from '../../../../src/simulation/manager/peers.ts';
import { second } from '../../../../src/simulation/model/duration.ts';
import { assembledSwarm, awaitLeader, timed } from '../helpers.ts';
import { ordinaryCluster } from '../shape.ts';
import { crash, managerAt, restart } from './helpers.ts';

const noJitter = (bound: number) => (bound - 1) / 2;

/** The seconds at which a connection sends a packet, if each one is answered by `answer`. */
function probes(
  start: Connection,
  seconds: number,
  answer = (unanswered: Connection) => unanswered,
): number[] {
  const times: number[] = [];
  let current = start;
  for (let at = 1; at <= seconds; at++) {
    const { connection, probe } = advanceConnection(current, second, noJitter);
    current = probe ? answer(connection) : connection;
    if (probe) times.push(at);
  }
  return times;
}

it('R-R232: the retransmission timeout doubles up to 26.6 s, and at the first timeout after 925 s gRPC dials', () => {
  const times = probes(afterSend(idle), 934);
  expect(times.slice(0, 11)).toEqual([4, 7, 14, 27, 54, 80, 107, 133, 160, 187, 213]);
  expect(times.slice(-3)).toEqual([932, 933, 934]);
});

it('R-R234: a connection attempt to a silent machine lasts 3 s', () => {
  expect(probes(afterSend(unused), 13)).toEqual([3, 4, 5, 6, 8, 9, 10, 13]);
});

it('R-R234: refused attempts are repeated after 1, 1.6, 2.6, 4.1, 6.6 and then 8 s', () => {
  const refuse = (connection: Connection) => afterRefusal(connection, noJitter);
  expect(probes(refuse(idle), 40, refuse)).toEqual([1, 3, 6, 11, 18, 26, 34]);
});

// Real engines needed 26 to 33 s after 31 s, 20 to 22 s after 90 s, and 37 to 49 s after 180 s. After each of
// these outages, the schedules of 26.6 s and of 53 s have the same next retransmission.
it.each([
  { away: 31, retransmission: 53 },
  { away: 90, retransmission: 106 },
  { away: 190, retransmission: 212 },
])(
  'R-R231, R-R233: after $away s without quorum, the election waits for a retransmission',
  ({ away, retransmission }) => {
    for (const seed of ['1', '2', '3']) {
      const swarm = Swarm.create(seed, ordinaryCluster(2, 0));
      watchInvariants(swarm);
      assembleSwarm(swarm);
      crash(swarm, 'manager2');
      swarm.advance(away * second);
      restart(swarm, 'manager2');
      const waited = awaitLeader(swarm) / second;
      expect(waited).toBeGreaterThan(retransmission - away);
      expect(waited).toBeLessThan(retransmission - away + 22);
    }
  },
);

// In elections/minute-away, 8 of 20 old leaders of new swarms were reached that soon, and none of 20 after an election.
it.each([
  ['a first session', false, 58, 65],
  ['a command', true, 52, 55],
])('R-R187, R-R235: the eighth retransmission after %s', (_, hasCommand, earliest, latest) => {
  const swarm = assembledSwarm(3, 0);
  const leaderId = managerAt(swarm, 'manager1').raft.id;
  crash(swarm, 'manager1');
  for (const name of hasCommand ? ['manager2', 'manager3'] : [])
    swarm.sendCommand(name, { kind: 'node.call', call: { method: 'list', kind: 'node' } });
  swarm.advance(40 * second);
  const leader = managerAt(swarm, swarm.leader() ?? '');
  restart(swarm, 'manager1');
  const at =
    40 + timed(swarm, () => swarm.runUntil(() => isConnected(leader, leaderId), 60 * second)) / second;
  expect(at).toBeGreaterThan(earliest);
  expect(at).toBeLessThan(latest);
});

it("R-R235: a follower's connection to a dead leader stalls before it campaigns", () => {
  const swarm = assembledSwarm(2, 0);
  const leaderId = managerAt(swarm, 'manager1').raft.id;
  const follower = managerAt(swarm, 'manager2');
  crash(swarm, 'manager1');
  const stalledAfter = timed(swarm, () =>
    swarm.runUntil(() => !isConnected(follower, leaderId), 30 * second),
  );
  expect(stalledAfter).toBeLessThan(10 * second);
});
