// Recognises the steps of the world that change no view, which most steps are, by looking at one machine.
//
// Except for a fault, a step changes only the machine that handles it. While all managers are in the term of a leader,
// the views read only a few fields of each. At other times they also read logs and disks, so every step counts.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { ManagerState } from '../../../simulation/manager/state.ts';

/** The fields that the views read, for each machine that runs a manager. */
export type ManagerMarks = ReadonlyMap<string, readonly unknown[]>;

function markOf({ store, raft, leadership, peers }: ManagerState): readonly unknown[] {
  const mark: unknown[] = [store, store.version, raft.term, raft.role, leadership];
  for (const { active } of peers.values()) mark.push(active);
  return mark;
}

/** Undefined unless all managers are in the term of a leader. */
export function marksOf(swarm: Swarm): ManagerMarks | undefined {
  const [term, managers] = [swarm.leadership()?.term, swarm.managers()];
  if (term === undefined || managers.some(([, { raft }]) => raft.term !== term)) return undefined;
  return new Map(managers.map(([host, manager]) => [host, markOf(manager)]));
}

/** @param marks the marks before the step @param host the machine that has handled it */
export function isQuietStep(marks: ManagerMarks, swarm: Swarm, host: string): boolean {
  const [before, manager] = [marks.get(host), swarm.testedManagerOf(host)];
  if (before === undefined || manager === undefined) return before === manager;
  const after = markOf(manager);
  return after.length === before.length && after.every((field, i) => field === before[i]);
}
