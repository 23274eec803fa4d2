// Violates each manager invariant beyond figure 3 of the Raft paper on purpose: tampers with a running swarm
// and expects the next check to catch it.

import { describe, expect, test } from 'vitest';
import { assembleSwarm } from '../../../src/simulation/cluster/bootstrap.ts';
import { Swarm } from '../../../src/simulation/cluster/swarm.ts';
import { containerStops } from '../../../src/simulation/invariants/agent/container-stops.ts';
import { History } from '../../../src/simulation/invariants/harness/history.ts';
import type { Invariant } from '../../../src/simulation/invariants/harness/invariant.ts';
import { messageImmutability } from '../../../src/simulation/invariants/harness/message-immutability.ts';
import { demotionQuorum } from '../../../src/simulation/invariants/membership/demotion-quorum.ts';
import { heartbeatTimeout } from '../../../src/simulation/invariants/membership/heartbeat-timeout.ts';
import { membersMatchLog } from '../../../src/simulation/invariants/membership/members-match-log.ts';
import { removedMembers } from '../../../src/simulation/invariants/membership/removed-members.ts';
import { singleServerChanges } from '../../../src/simulation/invariants/membership/single-server-changes.ts';
import { uniqueSessions } from '../../../src/simulation/invariants/membership/unique-sessions.ts';
import { candidateMembership } from '../../../src/simulation/invariants/raft/candidate-membership.ts';
import { checkQuorum } from '../../../src/simulation/invariants/raft/check-quorum.ts';
import { electionTimeout } from '../../../src/simulation/invariants/raft/election-timeout.ts';
import { heartbeatCommitIndex } from '../../../src/simulation/invariants/raft/heartbeat-commit-index.ts';
import { leaderAnnouncement } from '../../../src/simulation/invariants/raft/leader-announcement.ts';
import { leaderLease } from '../../../src/simulation/invariants/raft/leader-lease.ts';
import { leaderProposals } from '../../../src/simulation/invariants/raft/leader-proposals.ts';
import { leadershipTransfer } from '../../../src/simulation/invariants/raft/leadership-transfer.ts';
import { matchIndexDurability } from '../../../src/simulation/invariants/raft/match-index-durability.ts';
import { noCommitWithoutQuorum } from '../../../src/simulation/invariants/raft/no-commit-without-quorum.ts';
import { persistBeforeSend } from '../../../src/simulation/invariants/raft/persist-before-send.ts';
import { progressBounds } from '../../../src/simulation/invariants/raft/progress-bounds.ts';
import { snapshotContents } from '../../../src/simulation/invariants/raft/snapshot-contents.ts';
import { allocatorMatchesStore } from '../../../src/simulation/invariants/scheduling/allocator-matches-store.ts';
import { memberRemoval } from '../../../src/simulation/manager/membership/join.ts';
import type { ManagerState } from '../../../src/simulation/manager/state.ts';
import { minute, second } from '../../../src/simulation/model/duration.ts';
import { findProgress, lastIndex, type Progress, votersOnly } from '../../../src/simulation/raft/index.ts';
import type { StoreEvent } from '../../../src/simulation/store/event.ts';
import { snapshot } from '../../../src/simulation/store/store.ts';
import { Client } from '../cluster/client.ts';
import { ordinaryCluster } from '../cluster/shape.ts';
import { serviceSpec } from '../model/specs.ts';
import { breakEach, forge, managerOf, type Tampering, write } from './tampering.ts';

function defined<T>(value: T | undefined): T {
  if (value === undefined) throw new Error('it is there');
  return value;
}

/** The progress that the leader, manager1, records for manager3. */
function progressOf(swarm: Swarm): Progress {
  const { id } = managerOf(swarm, 'manager3').raft;
  return defined(findProgress(managerOf(swarm, 'manager1').raft.progress, id));
}

/** Sends a message that changes nothing. Progress is not checked after the ticks and heartbeats of an idle leader. */
function wakeLeader(swarm: Swarm): void {
  const { id: to, term } = managerOf(swarm, 'manager1').raft;
  forge(swarm, 'manager1', { kind: 'timeout-now', from: managerOf(swarm, 'manager2').raft.id, to, term });
}

/** Inserts an entry that the leader never proposed into its log. */
function insertEntry(swarm: Swarm, by: ManagerState, actions: readonly StoreEvent[]): void {
  const { log, term } = managerOf(swarm, 'manager1').raft;
  const data = { kind: 'transaction', by: by.raft.id, request: 99, actions, bytes: 100 } as const;
  log.entries.push({ kind: 'normal', index: lastIndex(log) + 1, term, data });
}

function isolate(swarm: Swarm, host: string): void {
  const others = ['manager1', 'manager2', 'manager3'].filter((other) => other !== host);
  swarm.fault({ kind: 'partition', groups: [[host], others] });
}

const cases: readonly Tampering[] = [
  {
    invariant: allocatorMatchesStore,
    by: 'a port that is held for a service without ports',
    tamper(swarm) {
      const { allocator } = defined(managerOf(swarm, 'manager1').leadership?.reactors);
      write(swarm);
      const { id } = defined(swarm.state()?.findByName('service', 'web'));
      allocator.services.set(id, { ports: [{ protocol: 'tcp', port: 80 }], virtualIps: [] });
      new Client(swarm, 'manager1').updateService('web', (spec) => ({ ...spec, labels: [['a', 'b']] }));
    },
  },
  {
    invariant: persistBeforeSend,
    by: 'a vote that was not saved',
    tamper(swarm) {
      const { raft } = managerOf(swarm, 'manager2');
      const to = managerOf(swarm, 'manager3').raft.id;
      const { id: from, term } = raft;
      raft.afterSave.push({ kind: 'vote-response', from, to, term, preVote: false, granted: true });
    },
  },
  {
    invariant: persistBeforeSend,
    by: 'an entry that was not saved',
    tamper(swarm) {
      const { raft } = managerOf(swarm, 'manager2');
      const to = managerOf(swarm, 'manager3').raft.id;
      const { id: from, term } = raft;
      const answer = { index: 99, rejected: false, hintIndex: 0, hintTerm: 0 };
      raft.afterSave.push({ kind: 'append-response', from, to, term, ...answer });
    },
  },
  {
    invariant: persistBeforeSend,
    by: 'a term that was not saved',
    tamper(swarm) {
      const { raft } = managerOf(swarm, 'manager2');
      const to = managerOf(swarm, 'manager3').raft.id;
      const { id: from, term } = raft;
      raft.immediate.push({ kind: 'heartbeat-response', from, to, term: term + 1, context: '' });
    },
  },
  {
    invariant: matchIndexDurability,
    by: 'a match index that is too high',
    tamper(swarm) {
      progressOf(swarm).match = 99;
      wakeLeader(swarm);
    },
  },
  {
    invariant: progressBounds,
    by: 'a next index that is not above the match index',
    tamper(swarm) {
      const progress = progressOf(swarm);
      progress.next = progress.match;
      wakeLeader(swarm);
    },
  },
  {
    invariant: heartbeatCommitIndex,
    by: 'a heartbeat that commits more than is known to match',
    tamper(swarm) {
      const { id: from, term, log } = managerOf(swarm, 'manager1').raft;
      progressOf(swarm).match = 1;
      const to = managerOf(swarm, 'manager3').raft.id;
      forge(swarm, 'manager3', { kind: 'heartbeat', from, to, term, commit: log.committed, context: '' });
    },
  },
  {
    invariant: singleServerChanges,
    by: 'two changes at once',
    tamper(swarm) {
      const { log, term, id } = managerOf(swarm, 'manager3').raft;
      for (const index of [1, 2].map((more) => lastIndex(log) + more)) {
        log.entries.push({ kind: 'configuration', index, term, change: memberRemoval(id) });
      }
    },
  },
  {
    invariant: membersMatchLog,
    by: 'a member that is not in the list',
    tamper(swarm) {
      managerOf(swarm, 'manager3').members.delete(managerOf(swarm, 'manager2').raft.id);
      write(swarm);
    },
  },
  {
    invariant: membersMatchLog,
    by: 'a configuration that never existed',
    tamper(swarm) {
      const { raft } = managerOf(swarm, 'manager3');
      raft.configuration = votersOnly([raft.id]);
    },
  },
  {
    invariant: checkQuorum,
    by: 'a leader that counts silent members as active',
    tamper(swarm) {
      isolate(swarm, 'manager1');
      for (let i = 0; i < 40; i++) {
        for (const member of managerOf(swarm, 'manager1').raft.progress) member.recentlyActive = true;
        swarm.advance(second);
      }
    },
  },
  {
    invariant: leadershipTransfer,
    by: 'an entry appended during a transfer',
    tamper(swarm) {
      isolate(swarm, 'manager1');
      managerOf(swarm, 'manager1').raft.transferTarget = managerOf(swarm, 'manager2').raft.id;
      swarm.advance(1.5 * second);
      insertEntry(swarm, managerOf(swarm, 'manager1'), []);
    },
  },
  {
    invariant: leadershipTransfer,
    by: 'a transfer that never times out',
    tamper(swarm) {
      isolate(swarm, 'manager1');
      const { raft } = managerOf(swarm, 'manager1');
      raft.transferTarget = managerOf(swarm, 'manager2').raft.id;
      for (let i = 0; i < 15; i++) {
        raft.electionElapsed = 0;
        swarm.advance(second);
      }
    },
  },
  {
    invariant: snapshotContents,
    by: 'a snapshot with the wrong term',
    tamper(swarm) {
      const { raft, store, members } = managerOf(swarm, 'manager1');
      const data = { store: snapshot(store), members: [...members.values()], removed: [] };
      const { id: from, term, configuration } = raft;
      const taken = { index: store.version, term: 99, configuration, data };
      const to = managerOf(swarm, 'manager3').raft.id;
      forge(swarm, 'manager3', { kind: 'snapshot', from, to, term, snapshot: taken });
    },
  },
  {
    invariant: electionTimeout,
    by: 'a campaign that comes too early',
    tamper(swarm) {
      isolate(swarm, 'manager3');
      managerOf(swarm, 'manager3').raft.randomizedElectionTimeout = 2;
    },
  },
  {
    invariant: electionTimeout,
    by: 'a campaign that never starts',
    tamper(swarm) {
      isolate(swarm, 'manager3');
      managerOf(swarm, 'manager3').raft.randomizedElectionTimeout = 1000;
      swarm.advance(25 * second);
    },
  },
  {
    invariant: candidateMembership,
    by: 'a candidate that is not a member',
    tamper(swarm) {
      const { raft } = managerOf(swarm, 'manager3');
      raft.configuration = votersOnly([managerOf(swarm, 'manager1').raft.id]);
      raft.role = 'candidate';
      raft.term += 1;
    },
  },
  {
    invariant: leaderProposals,
    by: 'an entry proposed by another member',
    tamper(swarm) {
      insertEntry(swarm, managerOf(swarm, 'manager2'), []);
    },
  },
  {
    invariant: leaderAnnouncement,
    by: 'a follower that acts as leader',
    tamper(swarm) {
      const manager = managerOf(swarm, 'manager2');
      const { term } = manager.raft;
      manager.leadership = { term, reactors: undefined, queue: [], inFlight: undefined, joins: [] };
      write(swarm);
    },
  },
  {
    invariant: demotionQuorum,
    by: 'a demotion while the others are silent',
    tamper(swarm) {
      const leader = managerOf(swarm, 'manager1');
      for (const peer of leader.peers.values()) peer.active = false;
      const id = managerOf(swarm, 'manager2').self.nodeId;
      const node = defined(leader.store.tables.node.get(id));
      const after = { ...node, spec: { ...node.spec, role: 'worker' as const } };
      insertEntry(swarm, leader, [{ action: 'update', kind: 'node', id, before: node, after }]);
    },
  },
  {
    invariant: noCommitWithoutQuorum,
    by: 'a manager that commits alone',
    tamper(swarm) {
      isolate(swarm, 'manager1');
      swarm.fault({ kind: 'crash', host: 'manager2' });
      const spec = serviceSpec({ name: 'web', image: 'nginx' });
      swarm.sendCommand('manager1', { kind: 'node.call', call: { method: 'service.create', spec } });
      swarm.advance(3 * minute);
      const { log } = managerOf(swarm, 'manager1').raft;
      log.committed = lastIndex(log);
    },
  },
  {
    invariant: heartbeatTimeout,
    by: 'a node that the dispatcher has lost track of',
    tamper(swarm) {
      const { leadership } = managerOf(swarm, 'manager1');
      leadership?.reactors?.dispatcher.nodes.delete(managerOf(swarm, 'manager3').self.nodeId);
    },
  },
  {
    invariant: heartbeatTimeout,
    by: 'a node marked down right after a heartbeat',
    tamper(swarm) {
      const leadership = defined(managerOf(swarm, 'manager1').leadership);
      const batch = defined(leadership.reactors).dispatcher.batch;
      batch.writing = { ...batch.queued, nodes: new Map(), registrations: [] };
      batch.writing.nodes.set(managerOf(swarm, 'manager3').self.nodeId, { state: 'down', message: '' });
      leadership.queue.push({ reactor: 'dispatcher', job: { kind: 'batch' } });
    },
  },
  {
    invariant: uniqueSessions,
    by: 'one session shared by two nodes',
    tamper(swarm) {
      const nodes = defined(managerOf(swarm, 'manager1').leadership?.reactors).dispatcher.nodes;
      const [two, three] = ['manager2', 'manager3'].map((host) =>
        nodes.get(managerOf(swarm, host).self.nodeId),
      );
      defined(two).session = { ...defined(defined(three).session) };
      // Sessions are checked whenever one is issued.
      swarm.fault({ kind: 'crash', host: 'manager3' });
      swarm.fault({ kind: 'restart', host: 'manager3' });
    },
  },
  {
    invariant: messageImmutability,
    by: 'receivers that modify their messages',
    tamper(swarm) {
      swarm.watch({ handled: ({ body }) => Object.assign(body, { read: true }) });
      const client = new Client(swarm, 'manager1');
      for (let i = 0; i < 40; i++)
        client.createService(serviceSpec({ name: `web${i}`, image: 'nginx', replicas: 0 }));
    },
  },
  {
    invariant: containerStops,
    by: 'an agent that stops a container by itself',
    tamper(swarm) {
      new Client(swarm, 'manager1').createService(serviceSpec({ name: 'web', image: 'nginx', replicas: 3 }));
      swarm.advance(10 * second);
      for (const container of swarm.memoryOf('manager2')?.agent?.containers.values() ?? []) {
        container.stopping = { exitCode: 0, killed: false };
      }
    },
  },
];

breakEach(cases, 6 * second);

/** The checks of an invariant that needs only its hook arguments, and whether they were violated. */
function standaloneChecks(swarm: Swarm, invariant: Invariant) {
  const history = new History();
  const result = { broken: false };
  const checks = invariant.watch(
    (condition) => {
      result.broken ||= !condition;
    },
    { history, world: swarm.world, saved: () => undefined, running: () => undefined, onUnchecked: () => {} },
  );
  return { checks, result };
}

describe(leaderLease.name, () => {
  test.each([
    ['a live leader', { leader: 7, electionElapsed: 3 }, false, true],
    ['no leader', { leader: 0, electionElapsed: 3 }, false, false],
    ['a silent leader', { leader: 7, electionElapsed: 10 }, false, false],
    ['a leader that hands over', { leader: 7, electionElapsed: 3 }, true, false],
  ])('with %s', (_, { leader, electionElapsed }, transfer, broken) => {
    const swarm = Swarm.create('lease', ordinaryCluster(1, 0));
    assembleSwarm(swarm);
    const manager = managerOf(swarm, 'manager1');
    const { id: to, term } = manager.raft;
    const { checks, result } = standaloneChecks(swarm, leaderLease);
    const asks = { kind: 'vote', preVote: false, lastIndex: 1, lastTerm: 1 } as const;
    const request = { ...asks, from: 8, to, term, transfer };
    checks.voteDecided?.(
      { host: 'manager1', request, term: term - 1, vote: 0, leader, electionElapsed },
      manager,
    );
    expect(result.broken).toBe(broken);
  });
});

test.each([false, true])('a heartbeat starts a grace period, unless its node is removed: %s', (isRemoved) => {
  const swarm = Swarm.create('silence', ordinaryCluster(1, 0));
  assembleSwarm(swarm);
  const manager = managerOf(swarm, 'manager1');
  const { dispatcher } = defined(manager.leadership?.reactors);
  const { nodeId } = manager.self;
  const known = defined(dispatcher.nodes.get(nodeId));
  const { checks, result } = standaloneChecks(swarm, heartbeatTimeout);
  checks.sessions?.(manager, 'manager1');
  if (isRemoved) known.removed = true;
  // The checks see no later heartbeat, so the node seems to be silent.
  checks.called?.(
    { method: 'dispatcher.heartbeat', id: 1, nodeId, sessionId: defined(known.session).id },
    manager,
    'manager1',
  );
  delete known.removed;
  swarm.advance(20 * second);
  checks.leaderTick?.(manager, 'manager1');
  expect(result.broken).toBe(!isRemoved);
});

test(removedMembers.name, () => {
  const swarm = Swarm.create('removed', ordinaryCluster(1, 0));
  assembleSwarm(swarm);
  const manager = managerOf(swarm, 'manager1');
  const { term, vote, role, leader, transferTarget, configuration, log, id } = manager.raft;
  const { baseIndex, applied, committed } = log;
  const last = { lastIndex: lastIndex(log), lastTerm: term };
  const now = { term, vote, role, leader, transferTarget, baseIndex, applied, committed, ...last };
  const { checks, result } = standaloneChecks(swarm, removedMembers);
  const sight = { host: 'manager1', manager, now: { ...now, configuration } };
  const savedBefore = { term, vote, ...last };
  const message = { kind: 'heartbeat', from: 8, to: id, term, commit: 0, context: '' } as const;
  const before = sight.now;
  checks.manager?.({ ...sight, before: undefined, savedBefore, message: undefined });
  manager.removed.add(8);
  checks.manager?.({ ...sight, before, savedBefore, message });
  expect(result.broken).toBe(false);
  checks.manager?.({ ...sight, before, savedBefore, message });
  expect(result.broken).toBe(true);
});
