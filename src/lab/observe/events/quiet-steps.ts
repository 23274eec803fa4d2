// Recognises *quiet* steps: events of the world after which queries such as `lab.leader` and `lab.tasks` return the
// same as before. Most steps are quiet, and need no search for `change` events (view-changes.ts).
//
// Except for a fault, a step changes only the machine that handles it. While all managers are in the term of a leader,
// the queries read only a few fields of each manager, its *mark*, so it is enough to compare one mark. At other times
// they also read logs and disks, so no step counts as quiet.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { ManagerState } from '../../../simulation/manager/state.ts';

/** The mark of each manager, by its machine. */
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

/**
 * @param marks the marks before the step
 * @param host the machine that has handled the step
 */
export function isQuietStep(marks: ManagerMarks, swarm: Swarm, host: string): boolean {
  const [before, manager] = [marks.get(host), swarm.testedManagerOf(host)];
  if (before === undefined || manager === undefined) return before === manager;
  const after = markOf(manager);
  return after.length === before.length && after.every((field, i) => field === before[i]);
}
