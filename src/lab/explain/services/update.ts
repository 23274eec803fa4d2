// Explains a rolling update: which failures the updater counts, what it compares them with, and what it is
// waiting for.

import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import type { CountedFailure } from '../../../simulation/cluster/waits.ts';
import { formatDuration, second } from '../../../simulation/model/duration.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import type { Service, Task } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { formatTime } from '../../base/time.ts';
import { causeOf } from '../../observe/cause/cause-of.ts';
import { changedSettings } from '../../observe/cause/settings.ts';
import { hasEndedByItself } from '../../observe/cause/slots.ts';
import { isSameSlot } from '../../observe/same-slot.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { limitText } from '../cause-text.ts';
import { type ChainLink, type Draft, docsRule, sourceRule } from '../draft.ts';
import { chainOf, isUserCause } from '../explanation.ts';
import { causesOf } from '../origins/causes.ts';
import { linkAt } from '../origins/links.ts';
import { changeThatMade } from '../origins/spec-origins.ts';
import { secondsText } from '../phase-text.ts';
import { duration, list, quantity } from '../phrases.ts';
import { type Change, type Event, type RecordedUpdate, type RunRecord, stateOf } from '../record.ts';
import { type ApiCall, replayModified } from '../replay.ts';
import { taskOf } from '../tasks/task.ts';
import { isUpdateGap } from './outages.ts';
import { explainStuck } from './stuck-update.ts';

/** An updater's progress and the outcome of its tasks. */
interface UpdateProgress {
  readonly updater: RecordedUpdate;
  /** How many slots were outdated when the updater started. */
  readonly slots: number;
  /** How many task failures the updater has counted. */
  readonly counted: number;
  /**
   * The changes in which the update's tasks failed or were rejected, oldest first. A failure that a later
   * fault or command caused is included only if the updater counted it.
   */
  readonly crashes: readonly Change<'task'>[];
  /** The updater's verdict on the last failure that it has counted. */
  readonly failure: CountedFailure | undefined;
}

/** The updater that the service's update status refers to; undefined if none was recorded. */
function updaterOf(record: RunRecord, service: Service): RecordedUpdate | undefined {
  const state = service.updateStatus?.state;
  const all = record.updates.filter(({ update }) => update.service.id === service.id);
  // A rollback is explained by the update that it undoes, if that has failed.
  const isRollback = state === 'rollback_started' || state === 'rollback_completed';
  const undone = all.findLast(({ update }) => !update.rollingBack)?.update.service.spec;
  const failed = ({ update }: RecordedUpdate) =>
    update.failedTasks.size > 0 && equalData(update.service.spec, undone);
  return (isRollback ? all.findLast(failed) : undefined) ?? all.at(-1);
}

/** Whether an updater is running for the service, even if it has written no status. */
export function isUpdating(record: RunRecord, { id }: Service): boolean {
  const reactors = record.leader()?.[1].leadership?.reactors;
  if (reactors === undefined) return false;
  return reactors.replicated.updates.active.has(id) || reactors.global.updates.active.has(id);
}

/** Whether any missing task is missing because the last update's task in its slot crashed. */
export function isCausedByUpdate(record: RunRecord, service: Service, missing: readonly Task[]): boolean {
  const updater = updaterOf(record, service);
  if (updater === undefined || service.updateStatus === undefined) return false;
  const crashed = progressOf(record, updater).crashes.map(taskOf);
  return missing.some((task) =>
    crashed.some((old) => isSameSlot(task, old) && old.specVersion === task.specVersion),
  );
}

/**
 * Returns undefined if no updater was recorded for the service, if it has neither an update status nor a running
 * updater, if a rollback that a command requested is over, or if its tasks have been replaced since a successful update.
 * @param summary the start of the line, which says how many tasks are running
 */
export function explainUpdate(record: RunRecord, service: Service, summary: Message): Draft | undefined {
  // Any change of the service clears its status, even one that lets the same updater continue.
  const state = service.updateStatus?.state ?? (isUpdating(record, service) ? 'updating' : undefined);
  const updater = updaterOf(record, service);
  if (updater === undefined || state === undefined) return undefined;
  const progress = progressOf(record, updater);
  switch (state) {
    case 'completed':
      return progress.crashes.length === 0 && hasLaterTask(record, service)
        ? undefined
        : explainCompleted(record, service, progress, summary);
    case 'updating':
      return explainUpdating(record, service, progress);
    case 'rollback_completed':
    case 'rollback_started': {
      // The rollback was requested by a command, not caused by failures.
      if (updater.update.rollingBack)
        return state === 'rollback_started' ? explainUpdating(record, service, progress) : undefined;
      const { name } = service.spec;
      const request = rollbackRequest(record, service);
      const why = explainStopped(
        record,
        service,
        progress,
        msg(request ? 'pausesUpdate' : 'rollsBack', name),
      );
      if (why === undefined || (state === 'rollback_started' && request === undefined)) return why;
      const past = msg('lastUpdateRolledBack', progress.counted, progress.slots, request !== undefined);
      const line = msg(
        'because',
        summary,
        state === 'rollback_started' ? msg('updateInProgress', 'rollback') : past,
      );
      return {
        ...why,
        line,
        chain: chainOf(why.chain, causesOf(record, request).filter(isUserCause)),
      };
    }
    default:
      return explainStopped(record, service, progress, msg('pausesUpdate', service.spec.name));
  }
}

/** The change that began the last rollback, if a command has asked for it. */
function rollbackRequest(record: RunRecord, { id }: Service): Change<'service'> | undefined {
  const changes = record.historyOf('service', id);
  const began = changeThatMade(changes, ({ updateStatus }) => updateStatus?.state === 'rollback_started');
  return began?.origin?.job.reactor === 'control' ? began : undefined;
}

function progressOf(record: RunRecord, updater: RecordedUpdate): UpdateProgress {
  const { update } = updater;
  const crashes = record
    .changesOf('task')
    .filter(
      ({ event }) =>
        update.createdTasks.has(event.id) &&
        event.action === 'update' &&
        hasEndedByItself(event.after) &&
        (event.after.status.state !== TaskState.Complete || update.failedTasks.has(event.id)) &&
        event.before.status.state !== event.after.status.state,
    )
    .filter(
      (crash) =>
        update.failedTasks.has(crash.event.id) ||
        !causesOf(record, crash).some(
          ({ root, at }) => (root === 'fault' || root === 'command') && at > updater.at,
        ),
    );
  const failure = update.verdicts?.findLast((verdict) => 'limit' in verdict);
  return { updater, slots: update.slots.length, counted: update.failedTasks.size, crashes, failure };
}

function comparison(failure: CountedFailure): Message {
  const { kind, failedTasks, slots } = failure;
  return msg(
    'failuresAndLimit',
    failedTasks,
    quantity(slots, 'task'),
    kind === 'exceeded',
    limitText(failure),
  );
}

function factsOf({ counted, slots, crashes, updater: { update } }: UpdateProgress): ChainLink['facts'] {
  const [ratio, limit] = [slots === 0 ? 0 : counted / slots, update.config.maxFailureRatio];
  return { counted, slots, ratio, limit, crashes: crashes.length, monitor: update.monitoringPeriod };
}

/** The causes of the spec change that started the update. */
function startLinks(record: RunRecord, { updater }: UpdateProgress): readonly ChainLink[] {
  const began = record
    .historyOf('service', updater.update.service.id)
    .findLast(({ seq, origin }) => origin?.job.reactor === 'control' && !record.isBefore(updater.seq, seq));
  return causesOf(record, began);
}

/** The last change of the service's update status. */
function statusChange(record: RunRecord, service: Service): Change<'service'> | undefined {
  return record
    .historyOf('service', service.id)
    .findLast(
      ({ event }) =>
        event.action === 'update' && event.before.updateStatus?.state !== event.after.updateStatus?.state,
    );
}

/** Whether a task was created after the last change of the update status. */
function hasLaterTask(record: RunRecord, service: Service): boolean {
  const written = statusChange(record, service)?.index ?? Number.POSITIVE_INFINITY;
  return record
    .changesOf('task')
    .some(
      ({ event, index }) =>
        index > written && event.action === 'create' && event.after.serviceId === service.id,
    );
}

/** The event in which the updater last counted a failure. */
function lastCountedFailure(record: RunRecord, { updater }: UpdateProgress): Event {
  return record.eventOf([...updater.countedFailures.values()].at(-1) ?? updater.seq);
}

/** Reports for how long a stop-first update left the service without a serving task. */
function gapLinks(record: RunRecord, updater: RecordedUpdate): readonly ChainLink[] {
  const gap = record.outages.ended.findLast((outage) => isUpdateGap(record, outage, updater));
  if (gap === undefined) return [];
  const { start, end } = gap;
  const sentence = msg('stopFirstGap', secondsText((end.at - start.at) / second));
  return start.event ? [linkAt(start.event, 'updater', sentence)] : [];
}

/** How the replaced tasks differed from the new spec. `previousSpec` is not used, because it may never have run. */
function reasonsForReplacement({ update: { slots, service } }: RecordedUpdate): readonly string[] {
  const { task: wanted, endpoint } = service.spec;
  const reasons = slots
    .flat()
    .flatMap((task) => [
      ...changedSettings(task.spec, wanted),
      ...(equalData(task.endpoint?.spec?.ports ?? [], endpoint?.ports ?? []) ? [] : ['ports']),
    ]);
  return [...new Set(reasons)];
}

function explainCompleted(
  record: RunRecord,
  service: Service,
  progress: UpdateProgress,
  summary: Message,
): Draft {
  const { name } = service.spec;
  const { crashes, counted, slots, updater, failure } = progress;
  const { monitoringPeriod, config } = updater.update;
  const moment = statusChange(record, service) ?? updater;
  const monitor = duration(monitoringPeriod);
  const facts = factsOf(progress);
  const uncountedCrashes = crashes.length - counted;
  const settings = reasonsForReplacement(updater);
  const cause = causeOf(record.swarm, { service: name });
  const isUnwatched = cause && 'service' in cause && cause.noRollback?.kind === 'unwatched';
  const counterfactual =
    uncountedCrashes > 0 && !isUnwatched ? withLongerMonitor(record, service, progress) : undefined;
  const outcome =
    config.failureAction === 'continue' && crashes.length > 0
      ? msg('failuresIgnored')
      : failure
        ? msg('completedDespite', failure.failedTasks, failure.slots, limitText(failure))
        : uncountedCrashes > 0
          ? isUnwatched
            ? msg('crashUnwatched')
            : msg('crashesAfterMonitor', uncountedCrashes)
          : msg('lastUpdateCompleted', quantity(slots, 'task'), settings.length > 0 ? list(settings, 3) : '');
  return {
    subject: name,
    line: msg('because', summary, outcome),
    chain: chainOf([
      ...startLinks(record, progress).slice(0, 1),
      ...causesOf(record, crashes[0]),
      ...gapLinks(record, updater),
      linkAt(moment, 'updater', msg('failuresInMonitor', monitor, counted, slots), facts),
      ...(failure ? [linkAt(moment, 'updater', msg('updaterCompletes', comparison(failure)), facts)] : []),
    ]),
    rule: isUnwatched
      ? sourceRule('R-O121', msg('ruleResumedUpdate'))
      : sourceRule('R-O85', msg('ruleMonitor')),
    ...(crashes.length === 0 && { isWell: true }),
    ...(counterfactual && { ifOnly: counterfactual }),
  };
}

/**
 * The counterfactual for a monitor period long enough to cover the first crash. It is tried in a replay, and
 * reported only if the update then stops.
 */
function withLongerMonitor(
  record: RunRecord,
  service: Service,
  { updater, crashes }: UpdateProgress,
): Message | undefined {
  const { update } = updater;
  const [first] = crashes;
  const startedAt = first && update.createdTasks.get(first.event.id)?.startedAt;
  if (first === undefined || startedAt === undefined || update.config.failureAction === 'continue')
    return undefined;
  const monitor = Math.ceil((2 * (first.at - startedAt)) / (5 * second)) * 5 * second;
  let changed = false;
  const withMonitor = (call: ApiCall): ApiCall => {
    if (call.method !== 'service.update' || call.serviceId !== service.id) return call;
    const { spec } = call;
    if (spec.task.container.image !== update.service.spec.task.container.image) return call;
    changed = true;
    return { ...call, spec: { ...spec, update: { ...update.config, monitor } } };
  };
  const other = replayModified(record.run, withMonitor, (world) => isStopped(world, service.id));
  if (!changed || !isStopped(other, service.id)) return undefined;
  return msg(
    'ifOnlyLongerMonitor',
    monitor / second,
    update.config.failureAction === 'pause',
    formatTime(other.now),
  );
}

/** Whether the failure action of an update has fired. */
function isStopped(world: SwarmWorld, serviceId: string): boolean {
  const state = stateOf(world)?.get('service', serviceId)?.updateStatus?.state;
  return state === 'paused' || state === 'rollback_started' || state === 'rollback_paused';
}

function explainUpdating(record: RunRecord, service: Service, progress: UpdateProgress): Draft {
  const stuck = explainStuck(record, service, progress.updater, startLinks(record, progress).slice(0, 1));
  if (stuck !== undefined) return stuck;
  const { name } = service.spec;
  const { counted, slots, updater, failure, crashes } = progress;
  const { update } = updater;
  const finishedSlots = update.nextSlot - update.lanes.size;
  const isDelayed =
    update.config.delay > 0 &&
    update.lanes.size > 0 &&
    [...update.lanes.values()].every(
      ({ taskId }) => update.createdTasks.get(taskId)?.startedAt !== undefined,
    );
  const facts = { ...factsOf(progress), dealt: finishedSlots };
  if (failure?.kind === 'tolerated') {
    const firstCounted = crashes.find(({ event }) => update.failedTasks.has(event.id));
    const moment = lastCountedFailure(record, progress);
    return {
      subject: name,
      line: msg('failuresTolerated', counted, slots, limitText(failure)),
      chain: chainOf([
        ...startLinks(record, progress).slice(0, 1),
        ...causesOf(record, firstCounted),
        linkAt(moment, 'updater', msg('failureCounted', duration(update.monitoringPeriod)), facts),
        linkAt(moment, 'updater', msg('updaterContinues', comparison(failure)), facts),
      ]),
      rule: sourceRule('R-O88', msg('ruleRatioExceeded')),
    };
  }
  return {
    subject: name,
    line: isDelayed
      ? msg('updateAwaitsDelay', name, update.nextSlot, slots, formatDuration(update.config.delay))
      : msg('updateProgress', name, finishedSlots, slots, update.lanes.size),
    chain: chainOf([
      ...startLinks(record, progress),
      linkAt(
        record.last,
        'updater',
        msg('updaterProgress', update.lanes.size, slots - update.nextSlot),
        facts,
      ),
    ]),
    rule: docsRule('R-O78', msg('ruleParallelism', update.rollingBack)),
  };
}

function explainStopped(
  record: RunRecord,
  service: Service,
  progress: UpdateProgress,
  action: Message,
): Draft | undefined {
  const { updater, crashes, failure } = progress;
  if (failure?.kind !== 'exceeded') return undefined;
  const { update } = updater;
  const written = statusChange(record, service);
  const facts = factsOf(progress);
  const deciding = crashes.filter(({ event }) => update.failedTasks.has(event.id)).at(-1);
  const moment = lastCountedFailure(record, progress);
  const { name } = service.spec;
  const headStart = headStartLinks(record, progress);
  return {
    subject: name,
    line: msg('updateStopped', action, comparison(failure)),
    chain: chainOf([
      ...startLinks(record, progress).slice(0, 1),
      ...causesOf(record, deciding),
      ...headStart,
      linkAt(
        moment,
        'updater',
        msg('failureActionFires', comparison(failure), update.config.failureAction),
        facts,
      ),
      // The chain has room for either the status change or the head start, and the head start is more informative.
      ...(written === undefined || headStart.length > 0 ? [] : causesOf(record, written).slice(-1)),
    ]),
    rule: sourceRule('R-O88', msg('ruleFailureAction', update.rollingBack)),
  };
}

/** Reports how many tasks the update had created before the first failure, if more than its first batch. */
function headStartLinks(
  record: RunRecord,
  { updater: { update }, crashes, slots }: UpdateProgress,
): readonly ChainLink[] {
  const created = record
    .changesOf('task')
    .filter(
      ({ event, index }) =>
        event.action === 'create' && update.createdTasks.has(event.id) && index < (crashes[0]?.index ?? 0),
    );
  const last = created.at(-1);
  return last === undefined || created.length <= (update.config.parallelism || slots)
    ? []
    : [linkAt(last, 'updater', msg('replacedBeforeFailure', created.length, slots), { slots })];
}
