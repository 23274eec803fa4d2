// Finds the harm of a fix, by comparing a copy of the world that has the fix with a copy that was left alone.

import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import {
  containerOf,
  hasEndedByItself,
  machineOf,
  runs,
  type ServiceScope,
} from '../../observe/cause/slots.ts';
import { shouldRun } from '../../observe/converged.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { tasksThatRan } from '../placement/home-nodes.ts';
import { holdsLocalData } from '../placement/local-data.ts';
import type { RunRecord } from '../record.ts';
import { isSameSlot } from '../tasks/slot.ts';
import { standingOf } from './standing.ts';

/**
 * One clause for each service that loses tasks or data.
 * @param copied the paths that the fix tells the user to copy
 */
export function harmOf(
  record: RunRecord,
  untouched: SwarmWorld,
  fixed: SwarmWorld,
  copied: readonly string[],
): readonly Message[] {
  return (record.state()?.list('service') ?? []).flatMap(({ id, spec: { name } }) => {
    const [before, after] = [standingOf(record, untouched, id), standingOf(record, fixed, id)];
    if (before === undefined || after === undefined || after.service.jobStatus !== undefined) return [];
    // A global service wants fewer tasks when a fix takes a node from it, and that is a loss too.
    const due =
      after.service.spec.mode.kind === 'global' ? before.serving : Math.min(before.serving, after.wanted);
    if (after.serving < due && (runningTasks(after).length < due || after.outlook !== 'settling'))
      return msg('stopsTasks', name, due - after.serving, due);
    return dataLoss(record, before, after, copied) ?? [];
  });
}

export function runningTasks(scope: ServiceScope): readonly Task[] {
  return scope.state.tasksOfService(scope.service.id).filter((task) => shouldRun(task) && runs(scope, task));
}

/** The running tasks, and those of a crash loop that are about to run. A copy may end between two restarts. */
function activeTasks(scope: ServiceScope): readonly Task[] {
  const tasks = scope.state.tasksOfService(scope.service.id);
  const ended = tasks.filter(
    (task) => hasEndedByItself(task) && (containerOf(scope, task)?.startedAt ?? 0) > 0,
  );
  const restarts = (task: Task): boolean =>
    task.nodeId !== '' &&
    task.status.state < TaskState.Running &&
    ended.some((each) => isSameSlot(each, task) && equalData(each.spec, task.spec));
  return tasks.filter((task) => shouldRun(task) && (runs(scope, task) || restarts(task)));
}

function dataLoss(
  record: RunRecord,
  before: ServiceScope,
  after: ServiceScope,
  copied: readonly string[],
): Message | undefined {
  const {
    id,
    spec: { name },
  } = after.service;
  const kept = activeTasks(before);
  const started = activeTasks(after).filter((task) => kept.every((each) => each.id !== task.id));
  const past = started.length === 0 ? [] : tasksThatRan(record, id);
  for (const task of started) {
    const old = past.findLast((each) => isSameSlot(each, task));
    if (old === undefined) continue;
    const [from, to] = [record.nodeName(old.nodeId), machineOf(after, task)];
    const { mounts } = task.spec.container;
    const isAtHome = from === to || kept.some(({ nodeId }) => nodeId === task.nodeId);
    const left = isAtHome
      ? undefined
      : old.spec.container.mounts.find(
          (mount) => holdsLocalData(after.swarm.memoryOf(to), mount) && !copied.includes(mount.source),
        );
    if (left !== undefined) return msg('leavesData', name, to, left.source, from);
    // The image may declare an anonymous volume that the spec lacks.
    const anonymous = containerOf(after, task)?.mounts.find(
      ({ type, target }) =>
        type === 'volume' && !mounts.some((own) => own.target === target && own.source !== ''),
    );
    if (anonymous !== undefined && kept.some((each) => each.id === old.id))
      return msg('losesAnonymousVolume', name, anonymous.target);
  }
  return undefined;
}
