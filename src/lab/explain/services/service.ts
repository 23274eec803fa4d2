// Answers `lab explain SERVICE`: why the service is not running all its tasks or, if it is, how its last
// update ended. `serviceCause` finds the cause in the current state. This file adds the history from the
// run's record, as a chain of events that led to the cause, and suggests fixes.

import { isJob } from '../../../simulation/model/job.ts';
import type { Service, Task } from '../../../simulation/model/objects.ts';
import { isTerminal, TaskState } from '../../../simulation/model/state.ts';
import { formatTime } from '../../base/time.ts';
import type { ServiceCause, Shortfall, Surplus } from '../../observe/cause/cause.ts';
import {
  causeOf,
  closedPortOfService,
  isBlocked,
  serviceCause,
  strayContainers,
} from '../../observe/cause/cause-of.ts';
import { lossFacts, noRollbackFact, serviceFacts, settingFact } from '../../observe/cause/facts.ts';
import { releaseFailure } from '../../observe/cause/no-rollback.ts';
import { hasEndedByItself, type ServiceScope, slotsOf } from '../../observe/cause/slots.ts';
import { jobProgress, shouldRun } from '../../observe/converged.ts';
import { isSameSlot } from '../../observe/same-slot.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { causeText, crowdingText, noRollbackText } from '../cause-text.ts';
import { type ChainLink, type Draft, docsRule, sourceRule, withDetails } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { dataRemedy } from '../future/data-remedies.ts';
import { prevention } from '../future/prevention.ts';
import { reconnectRemedy } from '../future/repairs.ts';
import { serviceRemedy } from '../future/service-remedies.ts';
import { remedyStep } from '../future/steps.ts';
import { testedRemedy } from '../future/trial.ts';
import { explainEngineBug } from '../network/engine-bugs.ts';
import { explainUnreachable } from '../network/network-faults.ts';
import { explainSilence } from '../nodes/silent-manager.ts';
import { currentOutage, isContainerRunning } from '../origins/availability.ts';
import { causesOf } from '../origins/causes.ts';
import { originsOf, withOrigins } from '../origins/fact-origins.ts';
import { linkAt } from '../origins/links.ts';
import { specLinks } from '../origins/origins.ts';
import { fitLine, list, quantity, repeats } from '../phrases.ts';
import { explainGlobalService } from '../placement/global-service.ts';
import { lostNodeOf } from '../placement/lost-node.ts';
import { explainLeader } from '../raft/election.ts';
import type { Change, RunRecord } from '../record.ts';
import { withMistake, withRefusal } from '../tasks/mistakes.ts';
import { explainRevived } from '../tasks/revived.ts';
import { exitsText, explainCrashLoop, previousExits } from '../tasks/slot-history.ts';
import { explainTask, findTask } from '../tasks/task.ts';
import { circumstancesOf } from './circumstances.ts';
import { dataSurprise, volumeLinks } from './data.ts';
import { withFurtherObstacles } from './further-obstacles.ts';
import { withHindsight } from './hindsight.ts';
import { explainJob } from './job.ts';
import { withNeeds, withPastNeed } from './needs.ts';
import { explainPinnedDigest } from './pinned-digest.ts';
import { withRace } from './races.ts';
import { lastSettingLinks, overlapOf, surpriseOf } from './surprises.ts';
import { explainUpdate, isCausedByUpdate, isUpdating } from './update.ts';

export function explainService(record: RunRecord, service: Service): Draft {
  const draft = withRace(record, service, explainWithSurprise(record, service));
  const state = record.state();
  if (state === undefined) return draft;
  const scope = { swarm: record.swarm, state, service };
  const summary = summaryOf(serviceCause(scope));
  const found = withNeeds(
    record,
    service,
    summary,
    draft.isWell ? draft : withFurtherObstacles(record, scope, draft),
  );
  return withPastNeed(record, service, summary, found);
}

function summaryOf({ service: { spec }, running, wanted }: ServiceCause): Message {
  return isJob(spec.mode)
    ? msg('jobSummary', spec.name, quantity(running, 'task'))
    : msg('serviceSummary', spec.name, running, wanted);
}

/** Explains a service by the containers that actually run, because the store does not change without a leader. */
function explainWithoutLeader(record: RunRecord, scope: ServiceScope, cause: ServiceCause): Draft {
  const summary = summaryOf(cause);
  const { since: _, ...leader } = explainLeader(record, scope.service.id);
  const draft = { ...leader, subject: scope.service.spec.name, line: msg('serviceWithoutLeader', summary) };
  if (cause.kind !== 'shortfall') return draft;
  const { clause } = causeText(cause);
  const line = msg('because', summary, msg('andAlso', clause, msg('hasNoLeader', false)));
  const found = {
    ...draft,
    line: fitLine(line, draft.line),
    chain: chainOf(leader.chain, originsOf(record, serviceFacts(scope, cause))),
  };
  return withDetails(found, found.line === line ? [] : [msg('because', draft.subject, clause)]);
}

/** Adds any surprise (surprises.ts) to the chain. It becomes the summary only if nothing else stands out. */
function explainWithSurprise(record: RunRecord, service: Service): Draft {
  const draft = explainTasks(record, service);
  const { isWell, isNoteworthy } = draft;
  const ofData = dataSurprise(record, service);
  const other = () => (isWell ? surpriseOf(record, service) : overlapOf(record, service));
  const isOfData = ofData !== undefined && (ofData.links.length > 0 || (isWell && !isNoteworthy));
  const surprise = isOfData ? ofData : other();
  const links = [...draft.chain, ...(surprise?.links ?? [])];
  const chain = chainOf(links, surprise?.origins ?? (isWell ? lastSettingLinks(record, service, links) : []));
  const rule = surprise?.rule && (isWell || draft.rule === undefined) ? { rule: surprise.rule } : {};
  const youCan =
    dataRemedy(record, service) ?? draft.youCan ?? surprise?.youCan ?? prevention(record, service);
  const found = { ...draft, ...rule, chain, ...(youCan && { youCan }) };
  if (!isWell || isNoteworthy || surprise === undefined) return found;
  return { ...found, line: msg('because', service.spec.name, surprise.clause), isNoteworthy: true };
}

function explainTasks(record: RunRecord, service: Service): Draft {
  const { name, mode } = service.spec;
  const state = record.state();
  const tasks = (state?.tasksOfService(service.id) ?? []).filter(shouldRun);
  const reported = tasks.filter(({ status }) => status.state === TaskState.Running);
  const scope = state && { swarm: record.swarm, state, service };
  const cause = scope && serviceCause(scope);
  // A missing leader is not blamed if the service has a problem of its own, which an election would not end.
  const isOwnProblem = cause?.kind === 'shortfall' && isBlocked(cause);
  if (scope === undefined || cause === undefined)
    return { ...explainLeader(record, service.id), subject: name };
  const isDone = isJob(mode) && jobProgress(service, scope.state.tasksOfService(service.id)).isDone;
  if (record.leader() === undefined && !isOwnProblem && !isDone)
    return explainWithoutLeader(record, scope, cause);
  if (cause.kind === 'silent manager')
    return explainSilence(record, cause, name, causeText(cause).line, service.id);
  const gap = cause.kind === 'shortfall' || cause.kind === 'update stopped' ? cause : {};
  if (isJob(mode)) {
    const job = withOrigins(record, explainJob(record, service), serviceFacts(scope, cause));
    return withMistake(record, job, service, name, gap);
  }
  const summary = summaryOf(cause);
  const running = reported.filter((task) => isContainerRunning(record, task));
  const isLossUnnoticed = cause.kind === 'shortfall' && cause.obstacle.kind === 'not noticed';
  const bug = isLossUnnoticed ? undefined : explainEngineBug(record, service);
  if (bug !== undefined) return bug;
  const problem = explainCause(record, cause, summary, running);
  if (problem !== undefined)
    return withMistake(record, withFacts(record, scope, cause, problem), service, summary, gap);
  if (tasks.length !== cause.wanted && cause.kind !== 'surplus')
    return explainNotReconciled(record, service, summary, cause.wanted - tasks.length);
  const present =
    explainCrashLoops(record, name, summary, running) ??
    explainUnreachable(record, service, summary) ??
    (isUpdateComplete(service) ? explainPinnedDigest(record, service, summary, running) : undefined) ??
    (cause.kind === 'surplus' && !shouldRun(cause.task)
      ? explainLeftover(record, name, summary, cause)
      : undefined) ??
    withLinks(explainUpdate(record, service, summary), volumeLinks(record, running)) ??
    explainConverged(record, service, summary, running);
  const closed = closedPortOfService(scope, running);
  if (closed !== undefined && present.isWell) {
    const { isWell: _, ...draft } = present;
    const chain = chainOf(running.slice(0, 1).flatMap((task) => specLinks(record, task).slice(0, 1)));
    return withRefusal(
      { ...draft, chain },
      msg('refusesConnections', name),
      service.spec.task.container.image,
      closed,
    );
  }
  const refusal = present.isWell ? serviceCause(scope, { about: 'requests' }) : undefined;
  if (refusal?.kind === 'not serving' && ['loopback', 'errors', 'hangs'].includes(refusal.how)) {
    const { clause, line } = causeText(refusal);
    return { ...present, line: fitLine(msg('but', summary, clause), line), isNoteworthy: true };
  }
  const strays = present.line.id === 'converged' ? strayContainers(scope) : [];
  if (strays.length > 0) {
    const clause = msg('runsUnknownContainer', list([...new Set(strays.map(({ machine }) => machine))], 2));
    return { ...present, line: msg('because', summary, clause), isNoteworthy: true };
  }
  if (present.isWell) return withHindsight(record, cause, summary, present, volumeLinks(record, running));
  // A task that its machine keeps killing also runs briefly, so look for a mistake even though all slots are filled.
  const loop = cause.kind === 'replaced' && cause.loss.times > 1 && cause.loss.kind === 'lack' ? cause : {};
  return withMistake(record, withFacts(record, scope, cause, present), service, summary, loop);
}

/** Starts the chain at the origins of the cause's facts, and says why a failing update is not rolled back. */
function withFacts(record: RunRecord, scope: ServiceScope, cause: ServiceCause, found: Draft): Draft {
  const { service, noRollback } = cause;
  const failure = releaseFailure(scope, slotsOf(scope));
  const crowding = cause.kind === 'shortfall' ? cause.crowding : undefined;
  const draft = {
    ...found,
    ...(crowding && {
      chain: chainOf([...found.chain, linkAt(record.last, 'scheduler', crowdingText(crowding))]),
    }),
  };
  // A task in a crash loop runs briefly, and the cause is then `replaced` instead of `shortfall`.
  const isLooping = cause.kind === 'replaced' && cause.loss.times > 1;
  const facts = isLooping ? lossFacts(scope, cause.loss) : serviceFacts(scope, cause);
  // During a rollback, add the origins to the chain, so that it keeps the update and the failure that led there.
  if (service.updateStatus?.state === 'rollback_started')
    return { ...draft, chain: chainOf(draft.chain, originsOf(record, facts)) };
  const failed = noRollback && failure;
  if (!failed) return withOrigins(record, draft, facts);
  const link = linkAt(record.last, 'updater', noRollbackText(noRollback));
  // The chain of a paused update already names the failure action.
  const chain = service.updateStatus?.state === 'paused' ? draft.chain : chainOf([...draft.chain, link]);
  return withOrigins(record, { ...draft, chain }, [
    { kind: 'task ended', task: failed },
    noRollbackFact(service, noRollback),
    ...(cause.wanted - cause.running > 1 ? [settingFact(service, 'deploy.update_config.parallelism')] : []),
    ...facts,
  ]);
}

/** Explains a cause with the history that led to it. Undefined if the cause may be harmless. */
function explainCause(
  record: RunRecord,
  cause: ServiceCause,
  summary: Message,
  running: readonly Task[],
): Draft | undefined {
  const { service } = cause;
  const { name } = service.spec;
  const { line } = causeText(cause);
  const update = () => explainUpdate(record, service, summary);
  if (cause.kind === 'surplus' && cause.isCutOff) return explainLeftover(record, name, summary, cause);
  if (cause.kind === 'shortfall') {
    const { tasks, obstacle } = cause;
    // Prefer the explanation of an update, unless a task is lost and the managers have not noticed yet.
    const involvesUpdate =
      obstacle.kind !== 'not noticed' &&
      (isUpdating(record, service) || isCausedByUpdate(record, service, tasks));
    const updateDraft = involvesUpdate ? update() : undefined;
    // If failing tasks have stopped the update, say why they fail. Otherwise keep the update's own line.
    if (updateDraft !== undefined && obstacle.kind === 'no node' && isPaused(service))
      return { ...updateDraft, line };
    if (updateDraft !== undefined)
      return isFailing(cause) && isUpdatePausedOrRolledBack(service)
        ? { ...updateDraft, line: stoppedUpdateLine(record, cause) }
        : updateDraft;
    const { nodes, ...found } = { chain: [], ...explainTask(record, findTask(record, tasks[0].id)) };
    // Keep the node table only for a task that is still waiting for a node.
    const taskDraft = {
      ...found,
      ...(nodes && tasks[0].status.state <= TaskState.Pending && { nodes }),
      subject: name,
    };
    // Search the history for a node that has lost a label, which the current state cannot show.
    const lostNode =
      obstacle.kind === 'no node' && obstacle.outages.length === 0 ? lostNodeOf(record, tasks[0]) : undefined;
    if (lostNode === undefined) return { ...taskDraft, line };
    const waits = msg('about', record.taskName(tasks[0]), msg('tasksAwaitNode', 1));
    return { ...taskDraft, line: msg('because', summary, msg('asClause', waits, lostNode.reason)) };
  }
  if (cause.kind === 'update stopped' && cause.loss !== undefined) {
    const updateDraft = update();
    // Say why the new task failed, unless the stopped update has left extra tasks running.
    if (updateDraft !== undefined && running.length <= cause.wanted) return { ...updateDraft, line };
  }
  if (isUpdating(record, service)) {
    const updateDraft = update();
    return updateDraft && cause.kind === 'updating' && cause.lost ? { ...updateDraft, line } : updateDraft;
  }
  if (cause.kind === 'surplus' && cause.why === 'one slot')
    return explainDuplicateSlot(record, service, cause.task, running, cause.running);
  return cause.kind === 'too few wanted' ? { ...explainNoTasks(record, service), line } : undefined;
}

function stoppedUpdateLine(record: RunRecord, cause: ServiceCause): Message {
  return causeText(causeOf(record.swarm, { service: cause.service.spec.name, about: 'update' }) ?? cause)
    .line;
}

function isUpdatePausedOrRolledBack(service: Service): boolean {
  return !isUpdateComplete(service) && service.updateStatus?.state !== 'updating';
}

function isFailing({ loss }: Shortfall): boolean {
  return loss !== undefined && hasEndedByItself(loss.task);
}

function withLinks(draft: Draft | undefined, links: readonly ChainLink[]): Draft | undefined {
  return draft && { ...draft, chain: chainOf([...draft.chain, ...links]) };
}

/** Explains a container that still runs although the managers have given up its task. */
function explainLeftover(
  record: RunRecord,
  name: string,
  summary: Message,
  { task, machine, isCutOff }: Surplus,
): Draft {
  const slot = record.taskName(task);
  const revived = explainRevived(record, task);
  if (revived !== undefined)
    return { ...revived, subject: name, line: msg('because', summary, msg('oldContainerRevived', slot)) };
  const outage = currentOutage(record, machine);
  const stop = findTask(record, task.id).find(
    ({ event }) => event.action === 'remove' || event.after.desiredState > TaskState.Running,
  );
  const change = stop ?? findTask(record, task.id).at(-1);
  const youCan = reconnectRemedy(record, task);
  return {
    subject: name,
    line: msg('because', summary, msg('oldContainerRuns', slot, machine, isCutOff)),
    chain: chainOf(causesOf(record, change)),
    ...(outage && {
      rule: docsRule('R-O20', msg('ruleDuplicateContainers')),
    }),
    ...(youCan && { youCan }),
  };
}

/** Whether the last update, if there was one, has completed. */
function isUpdateComplete({ updateStatus }: Service): boolean {
  return updateStatus === undefined || updateStatus.state === 'completed';
}

/** Explains a service that wants no tasks: it is scaled to 0, or it is global and no node qualifies. */
function explainNoTasks(record: RunRecord, service: Service): Omit<Draft, 'line'> {
  const { name, mode } = service.spec;
  if (mode.kind === 'global') return explainGlobalService(record, service);
  const advice = serviceRemedy(record, service.id);
  return {
    subject: name,
    isNoteworthy: true,
    chain: [],
    ...(advice !== undefined && { youCan: advice }),
  };
}

/** Explains a service whose tasks are all running, if one of them is in a crash loop. */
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

/** Explains a new or changed service whose tasks the orchestrator has not yet created or removed. */
function explainNotReconciled(record: RunRecord, service: Service, summary: Message, missing: number): Draft {
  const changed = record.historyOf('service', service.id).at(-1);
  return {
    subject: service.spec.name,
    line: msg(
      missing > 0 ? 'tasksNotCreated' : 'tasksNotRemoved',
      summary,
      quantity(Math.abs(missing), 'task'),
    ),
    chain: chainOf(causesOf(record, changed)),
  };
}

/** Explains a converged service by the last change to its tasks. */
function explainConverged(
  record: RunRecord,
  service: Service,
  summary: Message,
  running: readonly Task[],
): Draft {
  // Skip changes to tasks that had already ended: they say nothing about the running tasks.
  const isRelevant = ({ event }: Change<'task'>) => {
    const { serviceId, status } = event.action === 'create' ? event.after : event.before;
    // After an election, each agent reports the states of its tasks again.
    const isRepeated =
      event.action === 'update' &&
      event.after.status.state === status.state &&
      event.after.desiredState === event.before.desiredState;
    return serviceId === service.id && !isTerminal(status.state) && !isRepeated;
  };
  const change: Change | undefined =
    record.changesOf('task').findLast(isRelevant) ?? record.historyOf('service', service.id).at(-1);
  return {
    subject: service.spec.name,
    line: msg('converged', summary),
    chain: chainOf([
      ...causesOf(record, change),
      ...circumstancesOf(record, running),
      ...volumeLinks(record, running),
    ]),
    isWell: true,
  };
}

/** Explains a removed service, looked up by its former name. */
export function explainRemoved(record: RunRecord, name: string): Draft | undefined {
  const removed = record
    .changesOf('service')
    .findLast(({ event }) => event.action === 'remove' && event.before.spec.name === name);
  if (removed === undefined) return undefined;
  return {
    subject: name,
    line: msg('serviceGone', name, formatTime(removed.at)),
    chain: chainOf(causesOf(record, removed)),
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
 * Explains several running tasks in one slot, left by a start-first update that paused or ended silently.
 * Swarm does not remove the extra task until the next update.
 */
function explainDuplicateSlot(
  record: RunRecord,
  service: Service,
  duplicate: Task,
  running: readonly Task[],
  containers: number,
): Draft {
  const { name } = service.spec;
  const slotName = record.taskName(duplicate);
  const creations = running
    .filter((task) => isSameSlot(task, duplicate))
    .flatMap(({ id }) => findTask(record, id).slice(0, 1))
    .sort((a, b) => a.index - b.index);
  const pause = record
    .historyOf('service', service.id)
    .findLast(
      ({ event, index }) =>
        index > (creations[0]?.index ?? 0) &&
        event.action === 'update' &&
        isPaused(event.after) &&
        !isPaused(event.before),
    );
  const cause = pause ?? creations.at(-1);
  const label = remedyStep(record, service, 'touch');
  const advice = testedRemedy(record, [label], { serviceId: service.id });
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
      ...causesOf(record, cause),
    ]),
    rule: sourceRule('R-O79', msg('ruleDuplicateSlot')),
    ...(advice !== undefined && { youCan: advice }),
  };
}
