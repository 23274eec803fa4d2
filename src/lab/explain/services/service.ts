// Explains why a service is not running all its tasks or, if it is, the outcome of its last update.

import { isJob } from '../../../simulation/model/job.ts';
import { setLabel } from '../../../simulation/model/labels.ts';
import type { Service, Task } from '../../../simulation/model/objects.ts';
import { isTerminal, TaskState, taskStateName } from '../../../simulation/model/state.ts';
import { assert } from '../../../simulation/sim/assert.ts';
import { formatTime } from '../../base/time.ts';
import { compareStrings } from '../../base/wording.ts';
import { desiredTaskCount, eligibleNodesOf } from '../../observe/converged.ts';
import type { RunningContainer } from '../../observe/running.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { currentOutage, runningContainers } from '../causes/availability.ts';
import { causesOf } from '../causes/causes.ts';
import { specLinks } from '../causes/origins.ts';
import type { ChainLink, Diagnosis } from '../diagnosis.ts';
import { chainOf } from '../explanation.ts';
import { changeService, restoreAdvice, runsMoreSlots, verifiedAdvice } from '../future/advice.ts';
import { explainDependency } from '../network/dependencies.ts';
import { explainEngineBug } from '../network/engine-bugs.ts';
import { explainUnreachable } from '../network/network-faults.ts';
import { fitLine, list, quantity, repeats } from '../phrases.ts';
import { explainGlobalService } from '../placement/global-service.ts';
import { lostNodeOf } from '../placement/lost-node.ts';
import { missedConstraint } from '../placement/near-misses.ts';
import { explainLeader } from '../raft/election.ts';
import { type Change, type RunRecord, stateOf } from '../record.ts';
import { explainRevived } from '../tasks/revived.ts';
import { isSameSlot } from '../tasks/slot.ts';
import { exitsText, explainCrashLoop, previousExits } from '../tasks/slot-history.ts';
import { explainTask, findTask, isWantedTask } from '../tasks/task.ts';
import { awaitedNetwork } from '../tasks/unattached.ts';
import { circumstancesOf, volumeLinks } from './circumstances.ts';
import { withHindsight } from './hindsight.ts';
import { explainJob } from './job.ts';
import { explainPinnedDigest } from './pinned-digest.ts';
import { explainUpdate, isCausedByUpdate } from './update.ts';

export function explainService(record: RunRecord, service: Service): Diagnosis {
  const { name, mode } = service.spec;
  const state = record.state();
  const tasks = [...(state?.tasksOfService(service.id) ?? [])].filter(
    ({ desiredState }) => desiredState <= TaskState.Running,
  );
  const wanted = state === undefined || isJob(mode) ? tasks.length : desiredTaskCount(state, service);
  const reported = tasks.filter(({ status }) => status.state === TaskState.Running);
  if (record.leader() === undefined) {
    return {
      ...explainLeader(record),
      subject: name,
      line: msg('serviceWithoutLeader', name, reported.length, wanted),
    };
  }
  if (isJob(mode)) return explainJob(record, service);
  const containers = runningContainers(record).filter(({ task }) => task.serviceAnnotations.name === name);
  const running = reported.filter(({ id }) => containers.some(({ task }) => task.id === id));
  // The managers do not know every container that runs, nor want it. One that is not healthy yet does not count.
  const unlisted = containers.filter(({ task }) => running.every(({ id }) => id !== task.id));
  const count = running.length + unlisted.filter(({ isHealthy }) => isHealthy).length;
  const summary = msg('serviceSummary', name, count, wanted);
  const unwanted = unlisted.filter(({ task }) => tasks.every(({ id }) => id !== task.id));
  const stranded = unwanted.find(({ machine }) => currentOutage(record, machine)?.state === 'cut off');
  if (stranded !== undefined && count >= wanted) return explainLeftover(record, name, summary, stranded);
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
  for (const task of tasks) {
    const waiting = explainDependency(record, task);
    if (waiting !== undefined)
      return { ...waiting, subject: name, line: fitLine(msg('lead', summary, waiting.line), waiting.line) };
  }
  if (missing.length > 0) return explainMissing(record, name, summary, missing);
  const unreplaced = tasks.length < wanted ? unreplacedTask(record, service) : undefined;
  const ended = unreplaced && explainTask(record, findTask(record, unreplaced.id));
  if (unreplaced !== undefined && ended !== undefined) {
    return { ...ended, subject: name, line: msg('taskNotReplaced', summary, record.taskName(unreplaced)) };
  }
  const duplicate = running.find((task) =>
    running.some((other) => other.id < task.id && isSameSlot(other, task)),
  );
  if (duplicate !== undefined && !isUpdating(record, service))
    return explainDuplicateSlot(record, service, duplicate, running, count);
  if (wanted === 0) return explainNoTasks(record, service, summary);
  if (tasks.length < wanted || (tasks.length > wanted && duplicate === undefined))
    return explainNotReconciled(record, service, summary, wanted - tasks.length);
  const present =
    explainCrashLoops(record, name, summary, running) ??
    explainUnreachable(record, service, summary) ??
    (isUpToDate(service) ? explainPinnedDigest(record, service, summary, running) : undefined) ??
    (unwanted[0] && explainLeftover(record, name, summary, unwanted[0])) ??
    withLinks(update(), volumeLinks(record, running)) ??
    explainConverged(record, service, summary, running);
  return present.isWell ? withHindsight(record, service, summary, present) : present;
}

function withLinks(diagnosis: Diagnosis | undefined, links: readonly ChainLink[]): Diagnosis | undefined {
  return diagnosis && { ...diagnosis, chain: chainOf([...diagnosis.chain, ...links]) };
}

/** A container still runs although the managers have given up its task. */
function explainLeftover(
  record: RunRecord,
  name: string,
  summary: Message,
  { task, machine }: RunningContainer,
): Diagnosis {
  const slot = record.taskName(task);
  const revived = explainRevived(record, task);
  if (revived !== undefined)
    return { ...revived, subject: name, line: msg('because', summary, msg('oldContainerRevived', slot)) };
  const outage = currentOutage(record, machine);
  const stop = findTask(record, task.id).find(
    ({ event }) => event.action === 'remove' || event.after.desiredState > TaskState.Running,
  );
  const change = stop ?? findTask(record, task.id).at(-1);
  const youCan = outage && restoreAdvice(record, [machine]);
  return {
    subject: name,
    line: msg('because', summary, msg('oldContainerRuns', slot, machine, outage?.state === 'cut off')),
    chain: chainOf(change === undefined ? [] : causesOf(record, change)),
    ...(outage && {
      rule: { text: msg('ruleDuplicateContainers'), tag: 'docs', reference: 'R-O20' },
      ifQuiet: msg('stopsOnReconnect', machine, slot),
    }),
    ...(youCan && { youCan }),
  };
}

/** Whether the last update, if there was one, has completed. */
function isUpToDate({ updateStatus }: Service): boolean {
  return updateStatus === undefined || updateStatus.state === 'completed';
}

/** Why tasks are not running, as a clause whose verb agrees with their number. */
type Cause = (tasks: number) => Message;

/** Groups the tasks that are not running by cause, and explains the first task of the largest group. */
function explainMissing(
  record: RunRecord,
  name: string,
  summary: Message,
  missing: readonly Task[],
): Diagnosis {
  const groups = new Map<string, { readonly cause: Cause; readonly tasks: Task[] }>();
  for (const task of missing) {
    const cause = causeOf(record, task);
    const key = JSON.stringify(cause(1));
    const group = groups.get(key) ?? { cause, tasks: [] };
    groups.set(key, group);
    group.tasks.push(task);
  }
  const [largest] = [...groups.values()].sort((a, b) => b.tasks.length - a.tasks.length);
  const [first] = largest?.tasks ?? [];
  assert(largest !== undefined && first !== undefined, 'a task is missing');
  const why = explainTask(record, findTask(record, first.id));
  const state = largest.cause(largest.tasks.length);
  const reason = first.status.state === TaskState.Pending ? pendingReason(record, first) : undefined;
  const what = reason ? msg('withDetail', state, reason) : state;
  const names = list(largest.tasks.map((task) => record.taskName(task)).sort(compareStrings), 3);
  return {
    chain: [],
    ...why,
    subject: name,
    line: fitLine(
      msg('because', summary, msg('about', names, what)),
      msg('because', summary, msg('about', quantity(largest.tasks.length, 'task'), what)),
    ),
  };
}

/** A lost node or a slip in a constraint, as a clause. */
function pendingReason(record: RunRecord, task: Task): Message | undefined {
  const service = record.state()?.get('service', task.serviceId);
  const slip = service && missedConstraint(record, service);
  return lostNodeOf(record, task)?.reason ?? (slip && msg('matchesNoNode', slip.written));
}

function causeOf(record: RunRecord, task: Task): Cause {
  const host = record.nodeName(task.nodeId);
  const outage = task.nodeId === '' ? undefined : currentOutage(record, host);
  if (outage !== undefined) return (n) => msg('tasksOnUnavailableNode', n, host, outage.text);
  const { state } = task.status;
  if (isTerminal(state)) return (n) => msg('tasksEnded', n);
  if (task.desiredState === TaskState.Ready) return (n) => msg('tasksRestarting', n);
  if (state === TaskState.New) return (n) => msg('tasksAwaitAllocator', n);
  if (state === TaskState.Pending) return (n) => msg('tasksAwaitNode', n);
  if (state === TaskState.Running) return (n) => msg('tasksEnded', n);
  const awaited = awaitedNetwork(record, task)?.spec.name;
  if (awaited !== undefined) return (n) => msg('tasksAwaitAttachment', n, awaited);
  return (n) => msg('tasksInState', n, msg('state', taskStateName(state)));
}

/** The service wants no tasks: it is scaled to 0, or it is global and no node qualifies. */
function explainNoTasks(record: RunRecord, service: Service, summary: Message): Diagnosis {
  const { name, mode } = service.spec;
  if (mode.kind === 'global') {
    const { line: _, ...everywhere } = explainGlobalService(record, service);
    const { constraints } = service.spec.task.placement;
    return {
      ...everywhere,
      line: msg('noEligibleNode', summary, constraints.length > 0),
    };
  }
  const scaled = record
    .changesOf('service')
    .findLast(({ event }) => event.id === service.id && event.action !== 'remove');
  const up = changeService(
    record,
    { text: msg('scaleUp'), command: `docker service scale ${name}=1` },
    service,
    (spec) => ({
      ...spec,
      mode: { kind: 'replicated', replicas: 1 },
    }),
  );
  const advice = up && verifiedAdvice(record, [up], runsMoreSlots(record, service.id));
  return {
    subject: name,
    line: msg('scaledToZero', summary),
    chain: chainOf(scaled === undefined ? [] : causesOf(record, scaled)),
    ifQuiet: msg('untilScaledUp'),
    ...(advice !== undefined && { youCan: advice }),
  };
}

/** All tasks are running, but one of them is in a crash loop. */
function explainCrashLoops(record: RunRecord, name: string, summary: Message, running: readonly Task[]) {
  for (const task of running) {
    const loop = explainCrashLoop(record, task);
    if (loop === undefined) continue;
    const ends = previousExits(record, task);
    const taskName = record.taskName(task);
    const line = fitLine(
      msg('but', summary, msg('about', taskName, exitsText(ends))),
      msg('but', summary, msg('about', taskName, msg('endedRepeatedly', repeats(ends.length)))),
    );
    return { ...loop, subject: name, line };
  }
  return undefined;
}

/** The service was just created or changed, and the orchestrator has not created or removed its tasks yet. */
function explainNotReconciled(
  record: RunRecord,
  service: Service,
  summary: Message,
  missing: number,
): Diagnosis {
  const changed = record.changesOf('service').findLast(({ event }) => event.id === service.id);
  return {
    subject: service.spec.name,
    line: msg(
      missing > 0 ? 'tasksNotCreated' : 'tasksNotRemoved',
      summary,
      quantity(Math.abs(missing), 'task'),
    ),
    chain: chainOf(changed === undefined ? [] : causesOf(record, changed)),
  };
}

/** The service has converged. */
function explainConverged(
  record: RunRecord,
  service: Service,
  summary: Message,
  running: readonly Task[],
): Diagnosis {
  // What happens to a task of the history says nothing about those that run.
  const isRelevant = ({ event }: Change<'task'>) => {
    const { serviceId, status } = event.action === 'create' ? event.after : event.before;
    return serviceId === service.id && !isTerminal(status.state);
  };
  const change: Change | undefined =
    record.changesOf('task').findLast(isRelevant) ??
    record.changesOf('service').findLast(({ event }) => event.id === service.id);
  return {
    subject: service.spec.name,
    line: msg('converged', summary),
    chain: chainOf([
      ...(change === undefined ? [] : causesOf(record, change)),
      ...circumstancesOf(record, running),
    ]),
    rule: {
      text: msg('ruleReconcile'),
      tag: 'docs',
      reference: 'R-O37',
    },
    isWell: true,
  };
}

/** Explains a removed service, looked up by its former name. */
export function explainRemoved(record: RunRecord, name: string): Diagnosis | undefined {
  const removed = record
    .changesOf('service')
    .findLast(({ event }) => event.action === 'remove' && event.before.spec.name === name);
  if (removed === undefined) return undefined;
  return {
    subject: name,
    line: msg('serviceGone', name, formatTime(removed.at)),
    chain: chainOf(causesOf(record, removed)),
    ifQuiet: msg('containersStopped'),
  };
}

function isPaused({ updateStatus }: Service): boolean {
  return updateStatus?.state === 'paused' || updateStatus?.state === 'rollback_paused';
}

/** The command that gave a created task its spec. */
function specLinksOf(record: RunRecord, { event }: Change<'task'>): readonly ChainLink[] {
  return event.action === 'remove' ? [] : specLinks(record, event.after).slice(0, 1);
}

/**
 * A start-first update paused or ended silently, and left several tasks in a slot. Nothing reconciles that until the next
 * update.
 */
function explainDuplicateSlot(
  record: RunRecord,
  service: Service,
  duplicate: Task,
  running: readonly Task[],
  containers: number,
): Diagnosis {
  const { name } = service.spec;
  const slotName = record.taskName(duplicate);
  const creations = running
    .filter((task) => isSameSlot(task, duplicate))
    .flatMap(({ id }) => findTask(record, id).slice(0, 1))
    .sort((a, b) => a.index - b.index);
  const pause = record
    .changesOf('service')
    .findLast(
      ({ event, index }) =>
        event.id === service.id &&
        index > (creations[0]?.index ?? 0) &&
        event.action === 'update' &&
        isPaused(event.after) &&
        !isPaused(event.before),
    );
  const cause = pause ?? creations.at(-1);
  const label = changeService(
    record,
    { text: msg('updateService'), command: `docker service update --label-add trim=1 ${name}` },
    service,
    (spec) => ({ ...spec, labels: setLabel(spec.labels, 'trim', '1') }),
  );
  const advice =
    label &&
    verifiedAdvice(record, [label], (world) => {
      const tasks = stateOf(world)?.tasksOfService(service.id) ?? [];
      return tasks.filter(({ desiredState }) => desiredState <= TaskState.Running).length < running.length;
    });
  return {
    subject: name,
    line: msg(
      'duplicateSlot',
      name,
      quantity(containers, 'task'),
      slotName,
      creations.length,
      pause !== undefined,
    ),
    chain: chainOf([
      ...(pause === undefined ? [] : creations.slice(1).flatMap((each) => specLinksOf(record, each))),
      ...(cause === undefined ? [] : causesOf(record, cause)),
    ]),
    rule: {
      text: msg('ruleDuplicateSlot'),
      tag: 'src',
      reference: 'R-O79',
    },
    ifQuiet: msg('untilServiceUpdate'),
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
  const eligibleNodes = new Set(isGlobal ? eligibleNodesOf(state, service).map(({ id }) => id) : []);
  const slotOf = ({ slot, nodeId }: Task) => (isGlobal ? nodeId : slot);
  const filled = new Set(stored.filter(isWantedTask).map(slotOf));
  return stored
    .filter((task) => isTerminal(task.status.state) && !filled.has(slotOf(task)))
    .filter(({ nodeId }) => !isGlobal || eligibleNodes.has(nodeId))
    .sort((a, b) => b.status.timestamp - a.status.timestamp)[0];
}
