// Reports election timeouts, votes and wins, and follows the log entry of each docker command until it is committed.

import { machineOutage } from '../../../lab/observe/cause/outages.ts';
import { commandOfEntry } from '../../../lab/observe/raft/entry-command.ts';
import { summarizeEntry } from '../../../lab/observe/raft/entry-summary.ts';
import { reachableFrom, reachableHosts } from '../../../lab/observe/raft/groups.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { compareNatural } from '../../../simulation/docker/output/format.ts';
import { isConnected } from '../../../simulation/manager/peers.ts';
import type { ManagerState } from '../../../simulation/manager/state.ts';
import { second } from '../../../simulation/model/duration.ts';
import { lastIndex, termAt } from '../../../simulation/raft/index.ts';
import type { RaftEvent } from './step.ts';

type OnEvent = (event: RaftEvent) => void;

function reachOf(swarm: Swarm, machine: string, manager: ManagerState) {
  return { managers: manager.members.size, reachable: reachableFrom(swarm, machine, manager) };
}

function unconnectedPeers(swarm: Swarm, machine: string, manager: ManagerState): readonly string[] {
  const reachable = reachableHosts(swarm, machine, manager);
  return [...manager.members.values()]
    .filter(({ host, raftId }) => !isConnected(manager, raftId) && reachable.includes(host))
    .map(({ host }) => host)
    .sort(compareNatural);
}

export function watchElections(swarm: Swarm, onEvent: OnEvent): void {
  const { world } = swarm;
  const currentTerms = () => new Map(swarm.managers().map(([host, { raft }]) => [host, raft.term]));
  const terms = currentTerms();
  /** The last term in which each manager knew a leader. */
  const followed = currentTerms();
  const wins = new Map<number, { readonly leader: string; readonly at: number }>();
  const candidates = new Set<string>();
  const leaders = new Set<string>();
  let isFirst = true;
  swarm.watch({
    note: (machine, note) => {
      if (note.kind !== 'raft.elected' && note.kind !== 'raft.announced') return;
      const manager = swarm.managerOf(machine);
      if (manager === undefined) return;
      const win = { at: world.now, machine, term: note.term };
      if (note.kind === 'raft.elected') {
        const votes = swarm
          .managers()
          .filter(([, { raft }]) => raft.term === note.term && raft.vote === manager.raft.id).length;
        onEvent({ what: 'elected', ...win, votes, managers: manager.members.size });
        return;
      }
      wins.set(note.term, { leader: machine, at: world.now });
      isFirst = true;
      for (const { host: rival, raftId } of manager.members.values()) {
        const raft = swarm.managerOf(rival)?.raft;
        // A former leader that is still connected steps down within milliseconds.
        if (raft?.id === raftId && raft.role === 'leader' && machineOutage(swarm, rival) !== undefined)
          onEvent({ what: 'two-leaders', ...win, rival, rivalTerm: raft.term });
      }
    },
    sent: (machine, candidate, body) => {
      if (body.kind !== 'raft' || body.message.kind !== 'vote-response') return;
      const { granted, preVote, term } = body.message;
      if (granted && !preVote) onEvent({ what: 'voted', at: world.now, machine, candidate, term });
    },
    handled: ({ at, from: sender, to: machine, body }, state) => {
      const manager = state?.role === 'node' ? state.manager : undefined;
      if (manager === undefined || manager.members.size < 2) return;
      const { term, role, leader } = manager.raft;
      if (body.kind === 'manager.tick' && role === 'candidate' && term !== terms.get(machine)) {
        const isRace = swarm.leader() === undefined && swarm.managers().length > 1;
        const facts = { isFirst: isFirst && isRace, isRepeated: candidates.has(machine) };
        const unconnected = unconnectedPeers(swarm, machine, manager);
        onEvent({
          what: 'timeout',
          at,
          machine,
          term,
          ...facts,
          unconnected,
          ...reachOf(swarm, machine, manager),
        });
        isFirst = false;
      }
      if (body.kind === 'raft' && leaders.has(machine) && term !== terms.get(machine)) {
        const isReply = body.message.kind.endsWith('-response');
        onEvent({ what: 'higher-term', at, machine, term, sender, isReply });
      }
      if (role === 'leader') leaders.add(machine);
      else leaders.delete(machine);
      if (role === 'candidate') candidates.add(machine);
      else candidates.delete(machine);
      terms.set(machine, term);
      if (!leader || followed.get(machine) === term) return;
      const win = wins.get(term);
      if (win !== undefined && win.leader !== machine && at - win.at > second && followed.has(machine))
        onEvent({ what: 'follows', at, machine, term, leader: win.leader });
      followed.set(machine, term);
    },
  });
}

interface OpenEntry {
  readonly index: number;
  readonly term: number;
  readonly command: string;
  readonly subject: string;
  readonly holders: Set<string>;
}

/** Reports the replication of each docker command's log entry. Skips a single manager, which replicates nothing. */
export function watchEntries(swarm: Swarm, onEvent: OnEvent): void {
  const logEnds = new Map(swarm.managers().map(([host, { raft }]) => [host, lastIndex(raft.log)]));
  const open = new Set<OpenEntry>();
  const addNew = (machine: string, { raft: { log, role, term: ownTerm }, members }: ManagerState): void => {
    const known = logEnds.get(machine) ?? lastIndex(log);
    logEnds.set(machine, lastIndex(log));
    if (role !== 'leader' || members.size < 2) return;
    for (const entry of log.entries.slice(Math.max(0, known - log.baseIndex))) {
      const { index, term } = entry;
      const command = term === ownTerm ? commandOfEntry(entry) : undefined;
      if (command === undefined) continue;
      const { subject = '' } = summarizeEntry(entry, (id) => id);
      open.add({ index, term, command, subject, holders: new Set() });
    }
  };
  swarm.watch({
    handled: ({ at, from, to: machine, body }, state) => {
      const manager = state?.role === 'node' ? state.manager : undefined;
      if (manager === undefined) return;
      addNew(machine, manager);
      const { log } = manager.raft;
      for (const entry of open) {
        const { holders, ...facts } = entry;
        const report = (what: 'appended' | 'copied' | 'committed'): void =>
          onEvent({
            what,
            at,
            machine,
            ...facts,
            holders: holders.size,
            ...(what === 'committed' && body.kind === 'raft' && { sender: from }),
            ...reachOf(swarm, machine, manager),
          });
        const isHeld = termAt(log, entry.index) === entry.term;
        if (!isHeld) holders.delete(machine);
        else if (!holders.has(machine)) report(holders.add(machine).size === 1 ? 'appended' : 'copied');
        if (log.committed < entry.index) continue;
        if (isHeld) report('committed');
        open.delete(entry);
      }
    },
  });
}
