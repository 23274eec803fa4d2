// Explains why a service is not running all its tasks or, if it is, the outcome of its last update.

import { formatTime } from '../base/time.ts';
import { isJob } from '../model/job.ts';
import { setLabel } from '../model/labels.ts';
import type { Service, Task } from '../model/objects.ts';
import { isTerminal, TaskState, taskStateName } from '../model/state.ts';
import { seatsOf, wantedCount } from '../observe/converged.ts';
import { assert } from '../sim/assert.ts';
import { changeService, runsMoreSlots, verifiedAdvice } from './advice.ts';
import { currentOutage, isContainerRunning } from './availability.ts';
import { causesOf } from './causes.ts';
import { explainLeader } from './election.ts';
import { explainEngineBug } from './engine-bugs.ts';
import { chainOf, compareStrings, count, type Explanation, fitLine, listOf, times } from './explanation.ts';
import { explainGlobalService } from './global-service.ts';
import { explainJob } from './job.ts';
import { explainUnreachable } from './network-faults.ts';
import { type Change, type RunRecord, stateOf } from './record.ts';
import { isSameSlot } from './slot.ts';
import { exitsText, explainCrashLoop, previousExits } from './slot-history.ts';
import { explainTask, findTask, isWantedTask } from './task.ts';
import { awaitedNetwork } from './unattached.ts';
import { explainUpdate, isCausedByUpdate } from './update.ts';

export function explainService(record: RunRecord, service: Service): Explanation {
  const { name, mode } = service.spec;
  const state = record.state();
  const tasks = [...(state?.tasksOfService(service.id) ?? [])].filter(
    ({ desiredState }) => desiredState <= TaskState.Running,
  );
  const wanted = state === undefined || isJob(mode) ? tasks.length : wantedCount(state, service);
  const reported = tasks.filter(({ status }) => status.state === TaskState.Running);
  if (record.leader() === undefined) {
    return {
      ...explainLeader(record),
      subject: name,
      line: `${name} stays as it is, for no manager leads: ${reported.length} of ${wanted} ran by the last record.`,
    };
  }
  if (isJob(mode)) return explainJob(record, service);
  const running = reported.filter((task) => isContainerRunning(record, task));
  const summary = `${name} runs ${running.length} of ${wanted} tasks`;
  const missing = tasks.filter((task) => !running.some((other) => isSameSlot(task, other)));
  const lost = missing.filter((task) => reported.includes(task));
  if (lost.length > 0) return explainMissing(record, name, summary, lost);
  const engineBug = explainEngineBug(record, service);
  if (engineBug !== undefined) return engineBug;
  const update = () => explainUpdate(record, service, summary);
  if (isUpdating(record, service) || isCausedByUpdate(record, service, missing)) {
    const why = update();
    if (why !== undefined) return why;
  }
  if (missing.length > 0) return explainMissing(record, name, summary, missing);
  const unreplaced = tasks.length < wanted ? unreplacedTask(record, service) : undefined;
  const ended = unreplaced && explainTask(record, findTask(record, unreplaced.id));
  if (unreplaced !== undefined && ended !== undefined) {
    return { ...ended, subject: name, line: `${summary}: ${record.taskName(unreplaced)} is not replaced.` };
  }
  const duplicate = running.find((task) =>
    running.some((other) => other.id < task.id && isSameSlot(other, task)),
  );
  if (duplicate !== undefined && !isUpdating(record, service))
    return explainDuplicateSlot(record, service, duplicate, running.length);
  if (wanted === 0) return explainNoTasks(record, service, summary);
  if (tasks.length < wanted) return explainNotCreatedYet(record, service, summary, wanted - tasks.length);
  return (
    explainCrashLoops(record, name, summary, running) ??
    explainUnreachable(record, service, summary) ??
    update() ??
    explainConverged(record, service, summary)
  );
}

/** Why a task is not running, as a short clause in the singular and the plural. */
type Cause = readonly [one: string, several: string];

/** Groups the tasks that are not running by cause, and explains the first task of the largest group. */
function explainMissing(
  record: RunRecord,
  name: string,
  summary: string,
  missing: readonly Task[],
): Explanation {
  const groups = new Map<string, { readonly cause: Cause; readonly tasks: Task[] }>();
  for (const task of missing) {
    const cause = causeOf(record, task);
    const group = groups.get(cause[0]) ?? { cause, tasks: [] };
    groups.set(cause[0], group);
    group.tasks.push(task);
  }
  const [largest] = [...groups.values()].sort((a, b) => b.tasks.length - a.tasks.length);
  const [first] = largest?.tasks ?? [];
  assert(largest !== undefined && first !== undefined, 'a task is missing');
  const why = explainTask(record, findTask(record, first.id));
  const [one, several] = largest.cause;
  const what = largest.tasks.length === 1 ? one : several;
  const names = listOf(largest.tasks.map((task) => record.taskName(task)).sort(compareStrings), 3);
  return {
    chain: [],
    ...why,
    subject: name,
    line: fitLine(`${summary}: ${names} ${what}.`, `${summary}: ${largest.tasks.length} ${what}.`),
  };
}

function causeOf(record: RunRecord, task: Task): Cause {
  const host = record.nodeName(task.nodeId);
  const outage = task.nodeId === '' ? undefined : currentOutage(record, host);
  if (outage !== undefined) {
    const where = `on ${host}, which ${outage.text}`;
    return [`is ${where}`, `are ${where}`];
  }
  const { state } = task.status;
  if (isTerminal(state)) return ['has ended', 'have ended'];
  if (task.desiredState === TaskState.Ready) {
    return ['has ended and starts again soon', 'have ended and start again soon'];
  }
  if (state === TaskState.New) return ['waits for the allocator', 'wait for the allocator'];
  if (state === TaskState.Pending) return ['waits for a node', 'wait for a node'];
  if (state === TaskState.Running) return ['has ended', 'have ended'];
  const awaited = awaitedNetwork(record, task)?.spec.name;
  if (awaited !== undefined) {
    return [
      `waits for an address of its node on ${awaited}`,
      `wait for addresses of their nodes on ${awaited}`,
    ];
  }
  return [`is ${taskStateName(state)}`, `are ${taskStateName(state)}`];
}

/** The service wants no tasks: it is scaled to 0, or it is global and no node qualifies. */
function explainNoTasks(record: RunRecord, service: Service, summary: string): Explanation {
  const { name, mode } = service.spec;
  if (mode.kind === 'global') {
    const { line: _, ...everywhere } = explainGlobalService(record, service);
    const { constraints } = service.spec.task.placement;
    return {
      ...everywhere,
      line: `${summary}: no node ${constraints.length > 0 ? 'meets its constraints' : 'may run it'}.`,
    };
  }
  const scaled = record
    .changesOf('service')
    .findLast(({ event }) => event.id === service.id && event.action !== 'remove');
  const up = changeService(record, `Scale it up with docker service scale ${name}=1.`, service, (spec) => ({
    ...spec,
    mode: { kind: 'replicated', replicas: 1 },
  }));
  const advice = up && verifiedAdvice(record, [up], runsMoreSlots(record, service.id));
  return {
    subject: name,
    line: `${summary}: it is scaled to 0.`,
    chain: chainOf(scaled === undefined ? [] : causesOf(record, scaled)),
    next: 'Nothing, until it is scaled up.',
    ...(advice !== undefined && { youCan: advice }),
  };
}

/** All tasks are running, but one of them is in a crash loop. */
function explainCrashLoops(record: RunRecord, name: string, summary: string, running: readonly Task[]) {
  for (const task of running) {
    const loop = explainCrashLoop(record, task);
    if (loop === undefined) continue;
    const ends = previousExits(record, task);
    const prefix = `${summary}, but ${record.taskName(task)}`;
    const line = fitLine(`${prefix} ${exitsText(ends)}.`, `${prefix} has ended ${times(ends.length)}.`);
    return { ...loop, subject: name, line };
  }
  return undefined;
}

/** The service was just created or changed, and the orchestrator has not created all its tasks yet. */
function explainNotCreatedYet(
  record: RunRecord,
  service: Service,
  summary: string,
  missing: number,
): Explanation {
  const changed = record.changesOf('service').findLast(({ event }) => event.id === service.id);
  return {
    subject: service.spec.name,
    line: `${summary}: the orchestrator has not created ${count(missing, 'task')} yet.`,
    chain: chainOf(changed === undefined ? [] : causesOf(record, changed)),
    next: 'The orchestrator creates what is missing, if a majority of the managers writes it down.',
  };
}

/** The service has converged. */
function explainConverged(record: RunRecord, service: Service, summary: string): Explanation {
  const ofService = ({ event }: Change<'task'>) =>
    (event.action === 'remove' ? event.before : event.after).serviceId === service.id;
  const change: Change | undefined =
    record.changesOf('task').findLast(ofService) ??
    record.changesOf('service').findLast(({ event }) => event.id === service.id);
  return {
    subject: service.spec.name,
    line: `${summary}: nothing is left to do.`,
    chain: chainOf(change === undefined ? [] : causesOf(record, change)),
    rule: {
      text: 'The orchestrator compares what is wanted with what is there, at every change.',
      tag: 'docs',
      reference: 'R-O37',
    },
  };
}

/** Explains a removed service, looked up by its former name. */
export function explainRemoved(record: RunRecord, name: string): Explanation | undefined {
  const removed = record
    .changesOf('service')
    .findLast(({ event }) => event.action === 'remove' && event.before.spec.name === name);
  if (removed === undefined) return undefined;
  return {
    subject: name,
    line: `${name} is no service any more: it was removed at ${formatTime(removed.at)}.`,
    chain: chainOf(causesOf(record, removed)),
    next: 'Nothing. Its containers are stopped.',
  };
}

/**
 * A start-first update ended silently and left two tasks in a slot. Nothing reconciles that until the next
 * update.
 */
function explainDuplicateSlot(
  record: RunRecord,
  service: Service,
  duplicate: Task,
  running: number,
): Explanation {
  const { name } = service.spec;
  const slotName = record.taskName(duplicate);
  const created = findTask(record, duplicate.id)[0];
  const label = changeService(
    record,
    `Update the service: docker service update --label-add trim=1 ${name}.`,
    service,
    (spec) => ({ ...spec, labels: setLabel(spec.labels, 'trim', '1') }),
  );
  const advice =
    label &&
    verifiedAdvice(record, [label], (world) => {
      const tasks = stateOf(world)?.tasksOfService(service.id) ?? [];
      return tasks.filter(({ desiredState }) => desiredState <= TaskState.Running).length < running;
    });
  return {
    subject: name,
    line: `${name} runs ${count(running, 'task')}, for ${slotName} runs twice, and nobody trims it.`,
    chain: chainOf(created === undefined ? [] : causesOf(record, created)),
    rule: {
      text: 'A slot with several tasks that are to run is trimmed to one by the next updater.',
      tag: 'src',
      reference: 'R-O79',
    },
    next: 'Nothing, until the service is updated.',
    ...(advice !== undefined && { youCan: advice }),
  };
}

/** Whether an updater is running for the service, even if it has written no status. */
function isUpdating(record: RunRecord, { id }: Service): boolean {
  const reactors = record.leader()?.[1].leadership?.reactors;
  if (reactors === undefined) return false;
  return reactors.replicated.updates.active.has(id) || reactors.global.updates.active.has(id);
}

/** The most recently ended task whose slot or node has no replacement (R-O21). */
function unreplacedTask(record: RunRecord, service: Service): Task | undefined {
  const state = record.state();
  if (state === undefined) return undefined;
  const stored = state.tasksOfService(service.id);
  const isGlobal = service.spec.mode.kind === 'global';
  const eligibleNodes = new Set(isGlobal ? seatsOf(state, service).map(({ id }) => id) : []);
  const slotOf = ({ slot, nodeId }: Task) => (isGlobal ? nodeId : slot);
  const filled = new Set(stored.filter(isWantedTask).map(slotOf));
  return stored
    .filter((task) => isTerminal(task.status.state) && !filled.has(slotOf(task)))
    .filter(({ nodeId }) => !isGlobal || eligibleNodes.has(nodeId))
    .sort((a, b) => b.status.timestamp - a.status.timestamp)[0];
}
