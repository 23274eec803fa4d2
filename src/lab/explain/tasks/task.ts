// Explains a task: what it is doing, what it is waiting for, or how it ended.

import { isInOtherSwarm } from '../../../simulation/cluster/swarm-under-test.ts';
import {
  agentWaitOf,
  restartRefusalOf,
  startWaitsOf,
  type TimedWait,
} from '../../../simulation/cluster/waits.ts';
import { formatDuration } from '../../../simulation/model/duration.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { isTerminal, TaskState, taskStateName } from '../../../simulation/model/state.ts';
import { taskName } from '../../../simulation/model/task-name.ts';
import { missingSourceOf } from '../../observe/cause/lacks.ts';
import { hasStarted } from '../../observe/programs.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { type ChainLink, type Draft, docsRule, type PrintedStep, sourceRule } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { reconnectRemedy } from '../future/repairs.ts';
import { serviceRemedy } from '../future/service-remedies.ts';
import { explainDependency } from '../network/dependencies.ts';
import { explainUnreportedTask } from '../nodes/silent-manager.ts';
import { currentOutage, runningContainers } from '../origins/availability.ts';
import { causesOf } from '../origins/causes.ts';
import { lastDisruption } from '../origins/disruptions.ts';
import { linkAt } from '../origins/links.ts';
import { duration, fitLine, quote, repeats } from '../phrases.ts';
import { explainPendingTask } from '../placement/pending.ts';
import { explainPlaced } from '../placement/placement.ts';
import { type Change, containerOf, type RunRecord } from '../record.ts';
import { explainLostTask } from './forgotten-tasks.ts';
import { missingSourceRemedy } from './missing-source.ts';
import { explainRevived } from './revived.ts';
import {
  exitsText,
  explainCrashLoop,
  explainOnUnavailableNode,
  explainRemovedSlot,
  explainUnreported,
  previousExits,
  windowLinks,
} from './slot-history.ts';
import { explainNew } from './unallocated.ts';
import { explainUnattached } from './unattached.ts';

/** `docker service ps` prints this much of an ID. */
const shortIdLength = 12;

/** Whether a subject is an ID, in full or as Docker's lists print it. */
export function isIdOf(subject: string, id: string): boolean {
  return subject === id || subject === id.slice(0, shortIdLength);
}

/** The task as of this change. */
export function taskOf({ event }: Change<'task'>): Task {
  return event.action === 'remove' ? event.before : event.after;
}

/**
 * The changes of a task, in order. `subject` is an ID or a name such as `web.3`. A name selects the newest
 * task that is meant to run, or else the newest task.
 */
export function findTask(record: RunRecord, subject: string): readonly Change<'task'>[] {
  const changes = record.changesOf('task');
  const state = record.state();
  // A task without a slot, as in a global service, is named after its node.
  const hasName = (task: Task): boolean =>
    record.taskName(task) === subject ||
    (task.slot === 0 &&
      taskName(task, record.nodeName(state?.get('task', task.id)?.nodeId ?? '')) === subject);
  // Skip network attachment tasks. They have the name of a standalone container, which is explained separately.
  const named = changes.filter(
    ({ event }) => event.action === 'create' && event.after.serviceId !== '' && hasName(event.after),
  );
  const found =
    changes.findLast(({ event }) => isIdOf(subject, event.id)) ??
    named.findLast(({ event }) => isWantedTask(state?.get('task', event.id))) ??
    named.at(-1);
  return found === undefined ? [] : changes.filter(({ event }) => event.id === found.event.id);
}

export function isWantedTask(task: Task | undefined): boolean {
  return task !== undefined && task.desiredState <= TaskState.Complete;
}

export function explainTask(record: RunRecord, changes: readonly Change<'task'>[]): Draft | undefined {
  const last = changes.at(-1);
  if (last === undefined) return undefined;
  const task = record.state()?.get('task', last.event.id) ?? taskOf(last);
  return (
    (last.event.action === 'remove' ? undefined : explainLostTask(record, task, last.seq)) ??
    explainUnreportedTask(record, task) ??
    explainRevived(record, task) ??
    explainDuplicateContainers(record, task) ??
    explainRemovedSlot(record, task) ??
    explainByState(record, task, changes, last)
  );
}

/** Explains why a task was assigned to its node, whatever happened to it since, or why it is pending. */
export function explainPlacement(record: RunRecord, changes: readonly Change<'task'>[]): Draft | undefined {
  const last = changes.at(-1);
  if (last === undefined) return undefined;
  const task = taskOf(last);
  const placed = placementOf(changes);
  if (placed !== undefined) return explainPlaced(record, placed) ?? explainTask(record, changes);
  return task.status.state === TaskState.Pending && last.event.action !== 'remove'
    ? explainPendingTask(record, task)
    : explainTask(record, changes);
}

/** The change that assigned a task or confirmed its node. A task may end without ever being assigned. */
function placementOf(changes: readonly Change<'task'>[]): Change<'task'> | undefined {
  return changes.findLast(
    ({ event }) =>
      event.action === 'update' &&
      event.before.status.state < TaskState.Assigned &&
      event.after.status.state === TaskState.Assigned,
  );
}

function explainByState(
  record: RunRecord,
  task: Task,
  changes: readonly Change<'task'>[],
  last: Change<'task'>,
): Draft {
  const name = record.taskName(task);
  const { state } = task.status;
  if (isTerminal(state)) return explainEnded(record, task, last);
  if (last.event.action === 'remove') {
    return {
      subject: name,
      line: msg('taskDeletedEarly', name),
      chain: chainOf(causesOf(record, last)),
    };
  }
  const lateJoin = explainLateJoin(record, task, last);
  if (lateJoin !== undefined) return lateJoin;
  const delayed = explainDelayedStart(record, task, last);
  if (delayed !== undefined) return delayed;
  if (state === TaskState.New) return explainNew(record, task, last);
  if (state === TaskState.Pending) return explainPendingTask(record, task);
  const unattached = explainUnattached(record, task, last);
  if (unattached !== undefined) return unattached;
  const dependency = explainDependency(record, task);
  if (dependency !== undefined) return dependency;
  const placed = placementOf(changes);
  const placement = placed && explainPlaced(record, placed);
  if (state === TaskState.Running) {
    const explanation =
      explainOnUnavailableNode(record, task) ??
      explainUnreported(record, task) ??
      explainPaused(record, task, last) ??
      explainCrashLoop(record, task) ??
      explainStartingProgram(record, task, last) ??
      placement;
    if (explanation !== undefined) return explanation;
  }
  const node = record.nodeName(task.nodeId);
  return {
    subject: name,
    line: msg(
      'taskInTransition',
      name,
      msg('state', taskStateName(state)),
      node,
      msg('state', taskStateName(task.desiredState)),
    ),
    chain: chainOf(causesOf(record, last)),
    ...(placement?.nodes && { nodes: placement.nodes }),
  };
}

/** Explains why a task is still preparing: its node waits for a peer's reply in joining an overlay. */
function explainLateJoin(record: RunRecord, task: Task, last: Change<'task'>): Draft | undefined {
  const node = record.nodeName(task.nodeId);
  const wait = agentWaitOf(record.swarm, node, task.id);
  if (wait?.kind !== 'overlay join') return undefined;
  const { race } = wait;
  const name = record.taskName(task);
  return {
    subject: name,
    line: msg('waitsForBulkSync', name, node, race.overlay, race.peer),
    chain: chainOf(causesOf(record, last)),
    rule:
      race.cause === 'collision'
        ? sourceRule('R-N27', msg('ruleSyncCollision'))
        : sourceRule('R-N26', msg('ruleUnheardName')),
  };
}

function explainPaused(record: RunRecord, task: Task, last: Change<'task'>): Draft | undefined {
  const [name, host] = [record.taskName(task), record.nodeName(task.nodeId)];
  if (containerOf(record.world, host, task.id)?.paused === undefined) return undefined;
  return { subject: name, line: msg('containerPaused', name, host), chain: chainOf(causesOf(record, last)) };
}

/** Explains a running task whose program does not listen yet. */
function explainStartingProgram(record: RunRecord, task: Task, last: Change<'task'>): Draft | undefined {
  const running = runningContainers(record.world).find((each) => each.task.id === task.id);
  if (running === undefined || hasStarted(running, record.world)) return undefined;
  const name = record.taskName(task);
  const { behaviour } = running.container;
  return {
    subject: name,
    line: msg('sentence', msg('programNeedsTime', name, formatDuration(behaviour.serves?.after ?? 0))),
    chain: chainOf(causesOf(record, last)),
  };
}

/** Explains how a task ended and whether it is replaced. */
function explainEnded(record: RunRecord, task: Task, last: Change<'task'>): Draft {
  const name = record.taskName(task);
  const { err, state } = task.status;
  const ended =
    record
      .historyOf('task', task.id)
      .findLast(
        ({ event }) =>
          event.action === 'update' &&
          !isTerminal(event.before.status.state) &&
          isTerminal(event.after.status.state),
      ) ?? last;
  // Cite the restart policy only for the slot's latest task, because an update replaces a task that the policy gave up.
  const isLatest = findTask(record, name)[0]?.event.id === task.id;
  const refusal = isLatest ? restartRefusalOf(record.swarm, task) : undefined;
  const isExhausted = refusal?.by === 'max attempts';
  const maxAttempts = refusal?.policy.maxAttempts ?? 0;
  const how = msg(
    'taskEnded',
    name,
    msg('state', taskStateName(state)),
    record.nodeName(task.nodeId) || msg('noNode'),
  );
  const why = err === '' ? msg('sentence', how) : msg('because', how, quote(err));
  const advice = adviceAfterEnd(record, task, refusal !== undefined);
  return {
    subject: name,
    line: isExhausted
      ? msg('restartsExhausted', name, maxAttempts)
      : // A long error appears only in the chain.
        fitLine(why, msg('sentence', how)),
    chain: chainOf([
      ...causesOf(record, ended),
      ...stopLinks(record, task, ended),
      ...(isExhausted
        ? [
            linkAt(last, 'restart supervisor', msg('attemptsCounted', maxAttempts, maxAttempts), {
              attempts: maxAttempts,
              most: maxAttempts,
            }),
          ]
        : []),
      ...(refusal?.by === 'condition'
        ? [linkAt(ended, 'restart supervisor', msg('restartCondition', refusal.policy.condition))]
        : []),
    ]),
    rule: sourceRule(
      isExhausted ? 'R-O111' : task.desiredState === TaskState.Ready ? 'R-O113' : 'R-O115',
      msg('ruleRestartPolicy'),
    ),
    ...(advice !== undefined && { youCan: advice }),
  };
}

/** @param isFinal whether the restart policy allows no further task */
function adviceAfterEnd(record: RunRecord, task: Task, isFinal: boolean): readonly PrintedStep[] | undefined {
  const path = missingSourceOf(task);
  return path === undefined
    ? serviceRemedy(record, task.serviceId)
    : missingSourceRemedy(record, task, path, isFinal);
}

/** Says whether a container that Swarm stopped exited within its grace period, or was killed. */
function stopLinks(record: RunRecord, task: Task, ended: Change<'task'>): readonly ChainLink[] {
  const container = containerOf(record.world, record.nodeName(task.nodeId), task.id);
  if (container?.stopping === undefined || task.status.state !== TaskState.Shutdown) return [];
  const id = container.stopping.killed ? 'outlivesGrace' : 'exitsAtSignal';
  const name = record.taskName(task);
  return [linkAt(ended, name, msg(id, name, formatDuration(container.grace)))];
}

/** Explains a task that the restart supervisor keeps from starting. */
function explainDelayedStart(record: RunRecord, task: Task, last: Change<'task'>): Draft | undefined {
  const { delay, oldTaskId } = startWaitsOf(record.swarm, task.id);
  if (delay === undefined && oldTaskId === undefined) return undefined;
  const name = record.taskName(task);
  const created = record.historyOf('task', task.id).find(({ event }) => event.action === 'create');
  const waited = record.world.now - (created?.at ?? last.at);
  const { now } = record.world;
  const oldMachine = record.nodeName(record.state()?.get('task', oldTaskId ?? '')?.nodeId ?? '');
  const ends = previousExits(record, task);
  const lastEnd = ends.at(-1);
  const advice =
    (lastEnd && adviceAfterEnd(record, taskOf(lastEnd), false)) ?? serviceRemedy(record, task.serviceId);
  const reason = delay ? msg('restartDelay', duration(delay.setting)) : msg('startsAfterOldTask');
  const delayLine = ({ timer, setting }: TimedWait): Message => {
    if (ends.length === 0) return msg('waitsForRestartDelay', name, duration(setting));
    const again = msg('restartsIn', duration((record.world.timerDueAt(timer) ?? now) - now));
    return fitLine(
      msg('restarting', name, exitsText(ends), again),
      msg('restarting', name, msg('endedRepeatedly', repeats(ends.length)), again),
    );
  };
  return {
    subject: name,
    line: delay ? delayLine(delay) : msg('waitsForOldTask', name, oldMachine),
    chain: chainOf([
      ...causesOf(record, created ?? last),
      ...windowLinks(task, ends),
      linkAt(created ?? last, 'restart supervisor', reason, { delay: delay?.setting ?? 0, waited }),
    ]),
    rule: sourceRule('R-O112', msg('ruleRestartDelay')),
    ...(advice !== undefined && { youCan: advice }),
  };
}

/**
 * Explains a slot with two containers: an unreachable machine keeps the old one while the replacement runs.
 */
function explainDuplicateContainers(record: RunRecord, task: Task): Draft | undefined {
  const name = record.taskName(task);
  const running =
    task.slot === 0
      ? []
      : runningContainers(record.world).filter(
          (each) => !isInOtherSwarm(record.world, each.machine) && record.taskName(each.task) === name,
        );
  const state = record.state();
  const isMeantToRun = (id: string) =>
    (state?.get('task', id)?.desiredState ?? TaskState.Remove) <= TaskState.Running;
  const old = running.find(({ task: each }) => {
    const node = state?.get('node', each.nodeId);
    return !isMeantToRun(each.id) && node?.status.state === 'down';
  });
  const replacement = running.find(({ task: each }) => isMeantToRun(each.id));
  if (old === undefined || replacement === undefined) return undefined;
  const { machine: host } = old;
  const disruption = lastDisruption(record, host, record.last.seq);
  const runs = record
    .historyOf('task', replacement.task.id)
    .findLast(({ event }) => event.action === 'update' && event.after.status.state === TaskState.Running);
  const created = record
    .historyOf('task', replacement.task.id)
    .find(({ event }) => event.action === 'create');
  const down = record
    .historyOf('node', old.task.nodeId)
    .findLast(({ event }) => event.action === 'update' && event.after.status.state === 'down');
  const advice = reconnectRemedy(record, old.task);
  const lastLinkOf = (change: Change | undefined) => causesOf(record, change).slice(-1);
  return {
    subject: name,
    // The machine may already be reachable again.
    line: msg('runsTwice', name, host, currentOutage(record, host) !== undefined),
    chain: chainOf([
      ...(disruption ? [disruption.link] : causesOf(record, down)),
      ...lastLinkOf(down),
      ...lastLinkOf(created),
      ...lastLinkOf(runs),
      linkAt(record.present, 'agent', msg('staleAssignment', host, name), { containers: running.length }),
    ]),
    ...(disruption && { since: { at: disruption.event.at, what: disruption.what } }),
    rule: docsRule('R-O20', msg('ruleDuplicateContainers')),
    ...(advice !== undefined && { youCan: advice }),
  };
}
