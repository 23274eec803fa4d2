// Mutants of managers: rounds and disks, snapshots, leadership, writes, membership.

import type { Mutant } from '../mutant.ts';

export const managers: readonly Mutant[] = [
  {
    id: 'M-3',
    title: 'an append is acknowledged before its entries are durable',
    file: 'src/simulation/manager/round.ts',
    anchor: 'writeRound(context, round);',
    replacement: `writeRound(context, round);
    for (const message of round.messages) {
      if (message.kind === 'append-response') sendToPeer(context, manager, message);
    }`,
    caughtIn: 'test/tools/self-test/recovery.slow.test.ts',
  },
  {
    id: 'M-4',
    title: 'a vote is given before it is durable',
    file: 'src/simulation/manager/round.ts',
    anchor: 'writeRound(context, round);',
    replacement: `writeRound(context, round);
    for (const message of round.messages) {
      if (message.kind === 'vote-response') sendToPeer(context, manager, message);
    }`,
    caughtIn: 'test/tools/self-test/recovery.slow.test.ts',
  },
  {
    id: 'M-46',
    title: 'a snapshot keeps no entries for slow followers',
    file: 'src/simulation/manager/round.ts',
    anchor: 'if (applied - kept > raft.log.baseIndex) compact(raft, applied - kept);',
    replacement: 'compact(raft, applied);',
    caughtIn: 'test/simulation/cluster/edge/snapshots.test.ts',
  },
  {
    id: 'M-47',
    title: "a snapshot's index is lower than its content",
    file: 'src/simulation/manager/round.ts',
    anchor: 'index: applied,',
    replacement: 'index: applied - 1,',
    caughtIn: 'test/simulation/cluster/edge/snapshots.test.ts',
  },
  {
    id: 'M-48',
    title: 'a snapshot is labelled with the commit index',
    file: 'src/simulation/manager/round.ts',
    anchor: 'const { applied } = raft.log;',
    replacement: 'const applied = raft.log.committed;',
    caughtIn: 'test/tools/self-test/recovery.slow.test.ts',
  },
  {
    id: 'M-50',
    title: 'a leader acts before applying inherited entries',
    file: 'src/simulation/manager/round.ts',
    anchor: 'if (raft.log.applied >= lastIndex(raft.log)) startLeadership(context, manager);',
    replacement: 'startLeadership(context, manager);',
    caughtIn: 'test/tools/self-test/recovery.slow.test.ts',
  },
  {
    id: 'M-51',
    title: 'pending writes are not cancelled when leadership is lost',
    file: 'src/simulation/manager/leadership.ts',
    anchor: "finishJob(context, manager, leadership, leadership.inFlight.job, 'lost');",
    replacement: '',
    caughtIn: 'test/simulation/cluster/edge/leaders.test.ts',
  },
  {
    id: 'M-52',
    title: 'a write that returned an error is not applied when it commits',
    file: 'src/simulation/manager/round.ts',
    anchor: 'const events = apply(manager.store, data.actions, { version: entry.index });',
    replacement: `if (data.by === manager.self.raftId && manager.leadership?.inFlight?.request !== data.request) {
    manager.store.version = entry.index;
    return;
  }
  const events = apply(manager.store, data.actions, { version: entry.index });`,
    caughtIn: 'test/tools/self-test/recovery.slow.test.ts',
  },
  {
    id: 'M-53',
    title: 'a leader applies its writes before they commit',
    file: 'src/simulation/manager/leadership.ts',
    anchor: "if (propose(manager.raft, raftEnvironment(context), data) === 'ok') {",
    replacement: `manager.store.version = manager.raft.log.applied;
  for (const action of actions) {
    if (action.action !== 'remove') manager.store.tables[action.kind].set(action.id, action.after);
  }
  if (propose(manager.raft, raftEnvironment(context), data) === 'ok') {`,
    caughtIn: 'test/tools/self-test/recovery.slow.test.ts',
  },
  {
    id: 'M-56',
    title: 'a large transaction goes into the log in two entries',
    file: 'src/simulation/manager/leadership.ts',
    anchor: "if (propose(manager.raft, raftEnvironment(context), data) === 'ok') {",
    replacement: `const half = { ...data, request: 0, actions: actions.slice(0, actions.length - 1) };
  if (actions.length > 200) propose(manager.raft, raftEnvironment(context), half);
  const rest = actions.length > 200 ? { ...data, actions: actions.slice(-1) } : data;
  if (propose(manager.raft, raftEnvironment(context), rest) === 'ok') {`,
    caughtIn: 'test/simulation/cluster/edge/writes.test.ts',
  },
  {
    id: 'M-57',
    title: 'a demotion may lose the quorum',
    file: 'src/simulation/manager/membership/quorum.ts',
    anchor: 'return reached >= Math.floor(others.length / 2) + 1;',
    replacement: 'return reached >= Math.floor(others.length / 2);',
  },
  {
    id: 'M-58',
    title: 'a demoted node becomes a worker before it leaves the Raft group',
    file: 'src/simulation/manager/membership/roles.ts',
    anchor: "if (node.spec.role === 'manager' || member === undefined) {",
    replacement: 'if (hasPendingRoleChange(node)) {',
    caughtIn: 'test/simulation/cluster/edge/demotion.test.ts',
  },
  {
    id: 'M-59',
    title: 'a demoted leader removes itself',
    file: 'src/simulation/manager/membership/roles.ts',
    anchor:
      'if (context.now() - state.transferSince < raftRequestTimeout(context.ticks) && context.handOver()) return;',
    replacement: '',
    caughtIn: 'test/simulation/cluster/edge/demotion.test.ts',
  },
  {
    id: 'M-60',
    title: 'a manager that rejoins reuses its Raft ID',
    file: 'src/simulation/manager/membership/join.ts',
    anchor: 'known?.raftId ??',
    replacement: 'known?.raftId ?? [...manager.removed][0] ??',
    caughtIn: 'test/simulation/cluster/edge/demotion.test.ts',
  },
  {
    id: 'M-61',
    title: 'force-new-cluster keeps entries that are not committed',
    file: 'src/simulation/manager/manager.ts',
    anchor: 'const { committed } = raft.log;',
    replacement: 'const committed = raft.log.baseIndex + raft.log.entries.length;',
    caughtIn: 'test/simulation/cluster/edge/force-new-cluster.test.ts',
  },
  {
    id: 'M-62',
    title: 'a manager that left by force is no longer counted',
    file: 'src/simulation/manager/peers.ts',
    anchor: 'reportSnapshot(manager.raft, raftId, false);',
    replacement: `reportSnapshot(manager.raft, raftId, false);
    disconnect(manager, raftId);`,
    caughtIn: 'test/simulation/cluster/edge/leave.test.ts',
  },
  {
    id: 'M-74',
    title: 'a rotated token stays valid',
    file: 'src/simulation/manager/control/cluster.ts',
    anchor: "if (rotate.includes('worker-token')) draft.joinTokens.worker = token();",
    replacement: "if (rotate.includes('worker-token')) token();",
    caughtIn: 'test/simulation/cluster/edge/joining.test.ts',
  },
  {
    id: 'M-75',
    title: 'the node of a member of the Raft group may be removed',
    file: 'src/simulation/manager/control/node.ts',
    anchor:
      "if (node.spec.role === 'manager' && context.members().some((member) => member.nodeId === nodeId)) {",
    replacement:
      "if (!force && node.spec.role === 'manager' && context.members().some((member) => member.nodeId === nodeId)) {",
    caughtIn: 'test/simulation/cluster/edge/removal.test.ts',
  },
];
