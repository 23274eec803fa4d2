// Finds the scheduler's outstanding work, for the `leaderProgress` invariant: a pending task must get a node as soon as
// one can run it, and otherwise an error message (R-S5 to R-S9, R-S23).

import { second } from '../../model/duration.ts';
import type { Node, Task } from '../../model/objects.ts';
import { TaskState } from '../../model/state.ts';
import type { LeadershipView } from '../harness/watched-leadership.ts';
import { isMeantToRun } from '../orchestration/slots.ts';
import { tasksOccupying } from '../scheduling/assigned-tasks.ts';
import { findBlocker } from '../scheduling/placement-blockers.ts';
import { blocked, type Rules, type Work, within } from './backlog.ts';

/** The longest debounce of a pass (R-S5). */
export const passDelay = second;
/** The filters that `findBlocker` does not implement. */
const otherFilters = /platform|plugin|volume/;

export function schedulerRules({ state, manager, fullyObserved }: LeadershipView): Rules {
  /** By service and spec version, a node that can run its tasks, as of `version` of the store. */
  const candidates = { version: 0, bySpec: new Map<string, Node | undefined>() };
  /** By service, its highest spec version under this leader. A rollback restores a lower one. */
  const highestVersions = new Map<string, number>();
  /** Whether this leader may have seen a volume removed. Assumed if its leadership began before the checks did. */
  let wasVolumeRemoved = !fullyObserved;

  function canRun(task: Task, node: Node): boolean {
    const nodeTasks = tasksOccupying(state, node.id);
    // A task that is told to stop no longer counts toward the limit, but triggers a pass only when it ends.
    const isLimited =
      task.spec.placement.maxReplicas > 0 &&
      nodeTasks.some((other) => other.serviceId === task.serviceId && !isMeantToRun(other));
    return !isLimited && findBlocker(task, node, nodeTasks) === undefined;
  }

  function findCandidate(task: Task): Node | undefined {
    if (task.nodeId !== '') {
      const node = state.get('node', task.nodeId);
      return node !== undefined && canRun(task, node) ? node : undefined;
    }
    if (candidates.version !== manager.store.version) candidates.bySpec.clear();
    candidates.version = manager.store.version;
    const key = `${task.serviceId}/${task.specVersion}`;
    if (!candidates.bySpec.has(key))
      candidates.bySpec.set(
        key,
        state.list('node').find((node) => canRun(task, node)),
      );
    return candidates.bySpec.get(key);
  }

  function findWork(task: Task): Work | undefined {
    const { id, nodeId, status, spec } = task;
    if (status.state !== TaskState.Pending || !isMeantToRun(task)) return undefined;
    if (nodeId === '' ? isSuperseded(task) : state.get('node', nodeId) === undefined) return undefined;
    const usesVolume = spec.container.mounts.some(({ type }) => type === 'cluster');
    if (usesVolume && hasUnusableVolume()) return undefined;
    if (status.err === '') return within(passDelay, `task ${id} is not scheduled`);
    if (usesVolume || otherFilters.test(status.err) || spec.reservations.generic.length > 0) return undefined;
    const node = findCandidate(task);
    return node === undefined
      ? blocked
      : within(passDelay, `task ${id} is pending, although node ${node.id} can run it`);
  }

  /**
   * Whether a volume is paused, drained or removed. The scheduler still chooses such a volume, and then discards its
   * decision without giving the task an error message (R-S41).
   */
  function hasUnusableVolume(): boolean {
    return wasVolumeRemoved || state.list('volume').some(({ spec }) => spec.availability !== 'active');
  }

  /** Whether the service has had a newer spec. Such a task leaves the scheduler's queue if no node fits (R-S38). */
  function isSuperseded({ serviceId, specVersion = 0 }: Task): boolean {
    return (
      (highestVersions.get(serviceId) ?? state.get('service', serviceId)?.specVersion ?? 0) > specVersion
    );
  }

  return {
    applied({ actions }) {
      for (const action of actions) {
        wasVolumeRemoved ||= action.kind === 'volume' && action.action === 'remove';
        if (action.kind !== 'service' || action.action !== 'update') continue;
        const { id, before, after } = action;
        highestVersions.set(
          id,
          Math.max(highestVersions.get(id) ?? 0, before.specVersion, after.specVersion),
        );
      }
    },
    task: [findWork],
  };
}
