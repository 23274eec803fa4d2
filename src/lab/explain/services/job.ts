// Explains a job's progress and what it is waiting for. Its tasks must run to completion, either a total
// number of times or once on each node.

import { duplicateTasks } from '../../../simulation/invariants/orchestration/duplicate-job-tasks.ts';
import type { Service, Task } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { compareStrings } from '../../base/wording.ts';
import { causeOf } from '../../observe/cause/cause-of.ts';
import { isYetToComplete, jobProgress } from '../../observe/converged.ts';
import { isSameSlot } from '../../observe/same-slot.ts';
import { msg } from '../catalogue/message.ts';
import { causeText } from '../cause-text.ts';
import { type ChainLink, type Draft, sourceRule } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { causesOf } from '../origins/causes.ts';
import { linkAt } from '../origins/links.ts';
import { explainGlobalService } from '../placement/global-service.ts';
import { type Change, managerOn, type RunRecord } from '../record.ts';

/** Explains a job. The swarm must have a leader. */
export function explainJob(record: RunRecord, service: Service): Draft {
  const bug = explainDuplicates(record, service);
  if (bug !== undefined) return bug;
  const { name, mode } = service.spec;
  const iteration = service.jobStatus?.iteration;
  // Only tasks of the current iteration count (R-O59).
  const tasks = [...(record.state()?.tasksOfService(service.id) ?? [])].filter(
    (task) => task.jobIteration === iteration,
  );
  const inProgress = tasks.filter(isYetToComplete);
  const { complete, total, isDone: finished } = jobProgress(service, tasks);
  if (total === 0 && mode.kind === 'global-job') return explainGlobalService(record, service);
  const done = msg('jobProgress', complete, total);
  const maxConcurrent = mode.kind === 'replicated-job' ? mode.maxConcurrent : 0;
  const line =
    inProgress.length > 0
      ? msg('jobRunning', name, done, inProgress.length, maxConcurrent)
      : msg(finished ? 'jobDone' : 'because', name, done);
  const cause = causeOf(record.swarm, { service: name });
  // A task without a node may only wait for one that runs to complete.
  const running = inProgress.filter(({ status }) => status.state === TaskState.Running);
  const isQueued =
    cause?.kind === 'shortfall' &&
    cause.obstacle.kind === 'no node' &&
    mode.kind === 'replicated-job' &&
    running.length > 0;
  const queued = inProgress.filter(({ nodeId }) => nodeId === '');
  const rerun = rerunOf(record, tasks);
  const ids = new Set(tasks.map(({ id }) => id));
  const last =
    record.changesOf('task').findLast(({ event }) => ids.has(event.id)) ??
    record.historyOf('service', service.id).at(-1);
  return {
    subject: name,
    line: rerun
      ? msg('jobRanAgain', name, rerun.host)
      : isQueued
        ? msg('jobQueued', name, done, running.length, queued.length)
        : cause?.kind === 'shortfall'
          ? causeText({
              ...cause,
              names: cause.tasks.map((task) => record.taskName(task)).sort(compareStrings),
            }).line
          : line,
    chain: chainOf([rerun, last].flatMap((change) => causesOf(record, change))),
    ...(finished && !rerun && { isWell: true }),
    rule: finished ? sourceRule('R-O68', msg('ruleJobComplete')) : sourceRule('R-O60', msg('ruleJob')),
  };
}

/** Finds the last task that a leader created in a slot whose previous change came from another leader. */
function rerunOf(record: RunRecord, tasks: readonly Task[]): Change<'task'> | undefined {
  const changes = record.changesOf('task').filter(({ event }) => tasks.some(({ id }) => id === event.id));
  return changes.findLast(({ event, host }, i) => {
    const before = changes
      .slice(0, i)
      .findLast(
        (each) =>
          each.event.action !== 'remove' &&
          event.action === 'create' &&
          isSameSlot(each.event.after, event.after),
      );
    return before !== undefined && before.host !== host;
  });
}

/** Explains a job that leaked orchestrators have run more than once (R-O133); undefined for any other. */
function explainDuplicates(record: RunRecord, service: Service): Draft | undefined {
  const state = record.state();
  if (state === undefined) return undefined;
  const duplicates = new Set(duplicateTasks(state, service).map(({ id }) => id));
  if (duplicates.size === 0) return undefined;
  const { name } = service.spec;
  const first = record
    .changesOf('task')
    .find(({ event }) => event.action === 'create' && duplicates.has(event.id));
  return {
    subject: name,
    line: msg('jobDuplicated', name),
    chain: chainOf(first === undefined ? [] : [...causesOf(record, first), ...leakLinks(record, first)]),
    rule: sourceRule('R-O133', msg('ruleLeakedOrchestrators')),
  };
}

/** How many job orchestrators the leader had when it created a task. */
function leakLinks(record: RunRecord, { origin }: Change<'task'>): ChainLink[] {
  const leader = origin && managerOn(record.worldAfter(origin.begun), origin.host);
  if (origin === undefined || leader === undefined) return [];
  const orchestrators = 1 + leader.endedLeaderships;
  const sentence = msg('leakedOrchestrators', origin.host, orchestrators);
  return [{ ...linkAt(record.eventOf(origin.begun), origin.host, sentence), facts: { orchestrators } }];
}
