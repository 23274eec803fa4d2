// The view model of one swarm's managers: their roles, election timeouts, logs and messages.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { ManagerState } from '../../../simulation/manager/state.ts';
import { second } from '../../../simulation/model/duration.ts';
import { findProgress, lastIndex } from '../../../simulation/raft/index.ts';
import { majority } from '../../../simulation/raft/quorum.ts';
import type { RaftGroup } from '../raft/groups.ts';
import { raftMessages } from '../raft/messages.ts';
import { splitVoteAt } from '../raft/split-vote.ts';
import { type DescribeEntry, LogTable } from './log-table.ts';
import type { StoppedMachine } from './stopped-machines.ts';
import type { ManagerViewModel, SwarmView } from './view-model.ts';

/** A member's role, and the state that its log is read from. */
type Member = readonly [view: Omit<ManagerViewModel, 'copies'>, manager: ManagerState | 'absent' | 'unknown'];

/** The managers are in the order of their machines. */
export function raftView(
  swarm: Swarm,
  group: RaftGroup,
  stopped: ReadonlyMap<string, StoppedMachine>,
  describe: DescribeEntry,
): Pick<SwarmView, 'managers' | 'log' | 'messages' | 'split'> {
  const { source } = group;
  const nodeIds = new Map(
    [source.self, ...source.members.values()].map(({ host, nodeId }) => [host, nodeId]),
  );
  const members = swarm.machines
    .filter(({ name }) => nodeIds.has(name))
    .map(({ name }) => memberOf(swarm, name, nodeIds.get(name), group.managers.get(name), stopped.get(name)));
  const states = members.flatMap(([, manager]) => (typeof manager === 'string' ? [] : [manager]));
  const [leader] = members
    .flatMap(([{ state }, manager]) => (state === 'leads' && typeof manager !== 'string' ? [manager] : []))
    .sort((a, b) => b.raft.term - a.raft.term);
  const table = new LogTable(states.length > 0 ? states : [source], describe);
  const managers = members.map(([view, manager]): ManagerViewModel => {
    if (typeof manager === 'string')
      return { ...view, copies: table.columns.map(() => ({ state: manager })) };
    const { log, id, vote } = manager.raft;
    const progress = leader && leader !== manager ? findProgress(leader.raft.progress, id) : undefined;
    const votedFor = manager.members.get(vote)?.host;
    return {
      ...view,
      ...(votedFor !== undefined && { votedFor }),
      indexes: { last: lastIndex(log), commit: log.committed },
      ...(progress && { progress: { match: progress.match, next: progress.next } }),
      copies: table.copiesOf(manager),
    };
  });
  const split = managers
    .filter(({ name, votedFor }) => votedFor === name)
    .sort((a, b) => b.term - a.term)
    .map(({ name }) => splitVoteAt(swarm.world, name))
    .find((each) => each !== undefined);
  return {
    managers,
    log: table.columns,
    messages: raftMessages(swarm.world).filter(({ from }) => nodeIds.has(from)),
    ...(split && { split }),
  };
}

function memberOf(
  swarm: Swarm,
  name: string,
  nodeId: string | undefined,
  manager: ManagerState | undefined,
  off: StoppedMachine | undefined,
): Member {
  if (off === undefined && manager !== undefined) return [runningManager(name, manager), manager];
  const memory = off?.memory ?? swarm.memoryOf(name);
  if (memory?.locked !== undefined && off === undefined)
    return [{ name, state: 'locked', term: 0 }, 'unknown'];
  // A new member's manager starts in a moment.
  if (off === undefined)
    return [{ name, state: memory?.joining === undefined ? 'left' : 'follows', term: 0 }, 'absent'];
  const hasLeft = memory !== undefined && memory.locked === undefined && memory.identity?.nodeId !== nodeId;
  if (hasLeft) return [{ name, state: 'left', term: 0 }, 'absent'];
  const { since } = off;
  const state = swarm.world.hasExited(name) ? 'stopped' : 'off';
  return [
    { name, state, term: manager?.raft.term ?? 0, ...(since !== undefined && { since }) },
    manager ?? 'unknown',
  ];
}

function runningManager(name: string, { raft }: ManagerState): Member[0] {
  const { role, term, configuration } = raft;
  if (role === 'leader') return { name, state: 'leads', term };
  const of = raft.randomizedElectionTimeout * second;
  const clock = { left: Math.max(0, of - raft.electionElapsed * second), of };
  if (role === 'follower') return { name, state: 'follows', term, clock };
  const got = raft.votes.filter(({ granted }) => granted).length;
  const needed = majority(configuration.voters.length);
  const votes = { got, refused: raft.votes.length - got, needed };
  return { name, state: 'asks', term, clock, votes };
}
