// Each iteration of a job runs once per slot or per schedulable node, within its concurrency limit, until all tasks are
// complete (R-O58 to R-O68). Tasks of earlier iterations are stopped. The only exception is a bug in Docker: each
// earlier leadership of the same manager leaves a job orchestrator running, which creates every missing task once more
// (R-O133). The duplicates can then exceed the job's limits (R-O134).

import { groupTasks } from '../../manager/orchestrator/slot.ts';
import type { Service, Task } from '../../model/objects.ts';
import { isTerminal, TaskState } from '../../model/state.ts';
import type { Reader } from '../../store/reader.ts';
import type { Invariant } from '../harness/invariant.ts';
import { isSchedulable } from '../scheduling/placement-blockers.ts';
import { countedTasks, duplicateTasks, hasOvershot } from './duplicate-job-tasks.ts';
import { createdTasks, isMeantToRun, slotKey, tasksInSlot } from './slots.ts';

export const jobCompletions: Invariant = {
  id: 'orchestration/job-completions',
  name: 'a job runs once in each of its slots or nodes, within its concurrency limit',
  watch: (assert) => ({
    leadership({ state, manager }) {
      /** By job, the last iteration that had duplicate tasks. */
      const duplicated = new Map<string, number>();
      return {
        proposed({ reactor, actions, isWholeJob }) {
          if (reactor !== 'jobs' || !isWholeJob) return;
          const created = createdTasks(actions).filter(
            ({ desiredState }) => desiredState === TaskState.Complete,
          );
          for (const [serviceId, tasks] of groupTasks(created, (task) => task.serviceId)) {
            const service = state.get('service', serviceId);
            const violation =
              service && findWrongCreation(state, service, tasks, 1 + manager.endedLeaderships);
            assert(violation === undefined, () => `${violation}`);
          }
        },
        settled({ services }) {
          for (const id of services) {
            const service = state.get('service', id);
            if (service?.jobStatus === undefined) continue;
            const { iteration } = service.jobStatus;
            if (duplicateTasks(state, service).length > 0) duplicated.set(id, iteration);
            const violation = findViolation(
              service,
              state.tasksOfService(id),
              duplicated.get(id) === iteration,
            );
            assert(violation === undefined, () => `job ${service.spec.name} ${violation}`);
          }
        },
      };
    },
  }),
};

/**
 * Describes what is wrong with the tasks that one write creates for a job. Returns undefined if they are correct.
 * @param orchestrators how many job orchestrators the leader runs: each may create every missing task once
 */
function findWrongCreation(
  state: Reader,
  service: Service,
  created: readonly Task[],
  orchestrators: number,
): string | undefined {
  const repeatsSlotZero = hasOvershot(state, service);
  for (const [task, ...twins] of groupTasks(created, (each) => slotKey(state, each)).values()) {
    if (task === undefined || (repeatsSlotZero && task.slot === 0)) continue;
    const other =
      twins[orchestrators - 1] ??
      tasksInSlot(state, task).find((each) => each.jobIteration === task.jobIteration && isMeantToRun(each));
    if (other !== undefined) return `task ${task.id} is created in the slot of task ${other.id}`;
    const node = state.get('node', task.nodeId);
    if (node !== undefined && !isSchedulable(node)) {
      return `task ${task.id} is created for node ${task.nodeId}, which is not schedulable`;
    }
  }
  const { mode, name } = service.spec;
  if (mode.kind !== 'replicated-job') return undefined;
  const counted = countedTasks(state, service);
  const used = new Set([...counted, ...created].map(({ slot }) => slot));
  let free = 0;
  while (used.has(free)) free++;
  if (created.some(({ slot }) => slot > free)) return `job ${name} skips its free slot ${free}`;
  const active = counted.filter(({ status }) => status.state !== TaskState.Complete);
  // A limit that duplicates have already exceeded no longer applies (R-O134).
  const limits = [mode.maxConcurrent - active.length, mode.totalCompletions - counted.length].filter(
    (room) => room >= 0,
  );
  const allowed = limits.length === 0 ? 0 : Math.min(...limits) * orchestrators;
  return created.length > allowed ? `job ${name} gets ${created.length} tasks, not ${allowed}` : undefined;
}

/**
 * Describes what is wrong with a job's tasks once the leader is idle. Returns undefined if they are correct.
 * @param hadDuplicates whether the iteration has had duplicate tasks, which can make SwarmKit's counts underflow
 */
function findViolation(
  { spec: { mode }, jobStatus }: Service,
  tasks: readonly Task[],
  hadDuplicates: boolean,
): string | undefined {
  const isCurrent = ({ jobIteration }: Task): boolean => jobIteration === jobStatus?.iteration;
  const old = tasks.find((task) => !isCurrent(task) && isMeantToRun(task) && !isTerminal(task.status.state));
  if (old !== undefined) return `keeps task ${old.id} of an earlier iteration`;
  // After an underflow nothing is restarted or created (R-O61). `findWrongCreation` still checks each new task.
  if (hadDuplicates && mode.kind === 'replicated-job') return undefined;
  const current = tasks.filter(isCurrent);
  const failed = current.find(
    ({ desiredState, status }) => desiredState === TaskState.Complete && status.state > TaskState.Complete,
  );
  if (failed !== undefined) return `has not handled the failure of task ${failed.id}`;
  if (mode.kind !== 'replicated-job') return undefined;
  const complete = current.filter(({ status }) => status.state === TaskState.Complete).length;
  const active = current.filter(
    (task) => isMeantToRun(task) && task.status.state !== TaskState.Complete,
  ).length;
  const wanted = Math.min(mode.maxConcurrent, mode.totalCompletions - complete);
  // The slot of a task that has failed permanently stays empty until another task ends (R-O63).
  // Completed tasks that the enforcer rejects are all restarted at once, whatever the concurrency limit (O-E59).
  const wasEvicted = current.some(({ status }) => status.message.endsWith(' by constraint enforcer'));
  const limit = wasEvicted ? mode.totalCompletions - complete : wanted;
  const isCorrect = current.every(isMeantToRun) ? active === wanted : active <= limit;
  return isCorrect ? undefined : `runs ${active} tasks, not ${wanted}`;
}
