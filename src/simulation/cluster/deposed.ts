// Detects a leader that has been replaced without knowing it, because it is frozen or cut off. The logs of the other
// members show the replacement even after the successor has crashed, because every leader first commits an entry of its
// own term.

import type { ManagerState } from '../manager/state.ts';
import { readStorage } from '../manager/storage.ts';
import type { Member } from '../model/calls.ts';
import { termAt } from '../raft/index.ts';
import { majority } from '../raft/quorum.ts';
import { readFile } from '../sim/disk.ts';
import { isManagerRecord } from './boot.ts';
import type { SwarmState } from './swarm-view.ts';

/** Whether a manager that still acts as the leader has been replaced by the leader of a later term. */
export function isDeposed(swarm: SwarmState, { raft: { term }, members }: ManagerState): boolean {
  // This runs often, so the usual case reads no log: if a majority has no later term, there is no successor.
  let missing = majority(members.size);
  for (const { host, raftId } of members.values()) {
    const raft = swarm.managerOf(host)?.raft;
    if (raft?.id === raftId && raft.term <= term && --missing === 0) return false;
  }
  // Ignore the terms of election winners that have not started their leader components yet.
  const starting = swarm
    .managers()
    .flatMap(([, { raft, leadership }]) => (raft.role === 'leader' && !leadership ? raft.term : []));
  return [...members.values()].some((member) => lastTerm(swarm, member, starting) > term);
}

/** By disk, a cache of the last term in a stopped manager's log. `version` changes with each fault or disk sync. */
const storedTerms = new WeakMap<object, { readonly version: string; readonly term: number }>();

/** The term of a member's last log entry, skipping entries of the `ignored` terms; 0 if its log is gone. */
function lastTerm(swarm: SwarmState, { host, raftId }: Member, ignored: readonly number[]): number {
  const counts = ({ term }: { readonly term: number }): boolean => !ignored.includes(term);
  const raft = swarm.managerOf(host)?.raft;
  if (raft?.id === raftId)
    return raft.log.entries.findLast(counts)?.term ?? termAt(raft.log, raft.log.baseIndex);
  if (!swarm.world.hasHost(host)) return 0;
  const disk = swarm.world.diskStateOf(host);
  const version = `${swarm.world.struck} ${disk.busyUntil} ${raftId} ${ignored}`;
  const known = storedTerms.get(disk);
  if (known?.version === version) return known.term;
  const stored = readStorage((file) => readFile(disk, file).records.filter(isManagerRecord));
  const last = stored?.member.raftId === raftId ? (stored.entries.findLast(counts) ?? stored.snapshot) : null;
  const term = last?.term ?? 0;
  storedTerms.set(disk, { version, term });
  return term;
}
