// Turns events and committed changes into the links of an explanation's chain of causes. Each link is one
// sentence in the present tense that starts with the actor and uses the run's actual numbers.

import {
  daemonJsonText,
  parseDaemonJson,
  replacedBy,
} from '../../../simulation/cluster/daemon/daemon-json.ts';
import { shortImage } from '../../../simulation/docker/output/tasks.ts';
import { isFault, recordOf } from '../../../simulation/faults/records.ts';
import { formatDuration, minute, second } from '../../../simulation/model/duration.ts';
import { ParseFailure } from '../../../simulation/model/failure.ts';
import { defaultMtu } from '../../../simulation/model/networking/traffic.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { isTerminal, TaskState, taskStateName } from '../../../simulation/model/state.ts';
import type { Fault, LinkSettings } from '../../../simulation/sim/fault.ts';
import { localNetwork } from '../../../simulation/sim/network.ts';
import { changedSettings } from '../../observe/cause/settings.ts';
import { isSameSlot } from '../../observe/same-slot.ts';
import { type Message, msg } from '../catalogue/message.ts';
import type { ChainLink } from '../draft.ts';
import type { Facts, Root } from '../explanation.ts';
import { duration, list, quote } from '../phrases.ts';
import type { Change, Event, Note, RunRecord } from '../record.ts';
import { finishedJobRemark } from '../tasks/finished-jobs.ts';
import { meshPortRemark } from '../tasks/mesh-port.ts';
import { describeCommand, injectedClause, type Statement } from './command-text.ts';
import { commandOutcome } from './container-commands.ts';

/** A link at the time of a change or an event. */
export function linkAt(
  { at, seq }: Pick<Event, 'at' | 'seq'>,
  actor: string,
  sentence: Message,
  facts: Facts = {},
): ChainLink {
  return { at, actor, sentence, facts, event: seq };
}

/** The link for a command or a fault. */
export function rootLink(record: RunRecord, event: Event): ChainLink {
  const { seq } = event;
  const link = (root: Root, actor: string, sentence: Message, facts: Facts = {}): ChainLink => ({
    ...linkAt(event, actor, sentence, facts),
    root,
  });
  if (event.kind === 'fault') {
    const { body: fault } = event;
    const actor = 'host' in fault ? fault.host : 'network';
    if (fault.kind === 'add') return link('command', actor, msg('hostAdded', actor));
    if (record.registryOutages.has(seq))
      return link('fault', actor, msg('injectedFault', msg('registryDown')));
    if (fault.kind === 'configure') return link('command', actor, msg('imagesReconfigured', actor));
    if (replacedBy(fault) === 'swarm folder') return link('command', actor, msg('swarmFolderChanged', actor));
    const problem = fault.kind === 'stop' && fault.exited && refusedDaemonJson(record, fault.host, seq);
    if (problem) return link('command', actor, msg('daemonJsonRefused', actor, problem));
    if (fault.kind === 'stop' && fault.exited && hitStartLimit(record, fault.host, seq))
      return link('command', actor, msg('startLimitHit', actor));
    if (fault.kind === 'stop' && wasKilled(record, fault.host, seq)) {
      return link('fault', actor, msg('killedDaemonReplaced', actor));
    }
    if (isFault(fault))
      return recordOf(fault).isMaintenance?.(fault)
        ? link('command', actor, msg('sentence', faultSummary(fault)))
        : link('fault', actor, msg('injectedFault', faultSummary(fault)));
  }
  return link('command', ...describeCommand(record, event));
}

/** Whether systemd refuses the start that should follow the daemon's exit at event `seq`. */
function hitStartLimit(record: RunRecord, host: string, seq: number): boolean {
  const request = record.lastEvent(seq, ({ body, to }) => body.kind === 'node.stop-daemon' && to === host);
  return request?.body.kind === 'node.stop-daemon' && request.body.leaves === 'start limit';
}

/** Why the engine that stops in this event has refused its daemon.json. Undefined if it had started. */
function refusedDaemonJson(record: RunRecord, host: string, seq: number): string | undefined {
  const start = record.lastEvent(seq, ({ body }) => body.kind === 'restart' && body.host === host);
  if (start === undefined || start.at !== record.eventOf(seq).at) return undefined;
  const { body } =
    record.lastEvent(
      start.seq,
      ({ body }) => body.kind === 'write-files' && body.host === host && replacedBy(body) === 'daemon.json',
    ) ?? {};
  const settings = body?.kind === 'write-files' && parseDaemonJson(daemonJsonText(body.files[0]?.[1] ?? []));
  return settings instanceof ParseFailure ? settings.message : undefined;
}

/** The link for a timer of a container or of the dispatcher; undefined if the timer has decided nothing. */
export function timerLink(record: RunRecord, event: Event): ChainLink | undefined {
  const { at, seq, body, cause } = event;
  if (body.kind === 'agent.container') {
    const sentence = commandOutcome(record, seq) ?? imageBehaviour(record, event, body.taskId, body.what);
    const facts = body.what === 'ended' ? { ran: at - record.eventOf(cause).at } : {};
    return sentence && { ...linkAt(event, record.taskNameOf(body.taskId), sentence, facts), root: 'image' };
  }
  if (body.kind !== 'manager.reactor' || body.timer.kind !== 'expire') return undefined;
  const name = record.nodeName(body.timer.nodeId);
  if (body.timer.isLeaked) return linkAt(event, 'dispatcher', msg('leakedTimerFires', name));
  const silent = at - record.eventOf(cause).at;
  return linkAt(event, 'dispatcher', msg('heartbeatTimeout', name, duration(silent)), { silent });
}

/** A fault as a clause, or a command in quotes. */
export function inputName(record: RunRecord, cause: Event): Message | undefined {
  if (record.registryOutages.has(cause.seq)) return msg('registryDown');
  if (isFault(cause.body)) return faultSummary(cause.body);
  const { command } = rootLink(record, cause).facts;
  return command === undefined ? injectedClause(record, cause) : quote(`${command}`);
}

/** Whether the daemon that has exited in event `seq` had been killed. */
function wasKilled(record: RunRecord, host: string, seq: number): boolean {
  const last = record.lastEvent(seq, ({ to, body }) =>
    body.kind === 'node.stop-daemon'
      ? to === host && body.signal === 'KILL'
      : body.kind === 'restart' && body.host === host,
  );
  return last?.kind === 'command';
}

/** What a container's image does at one of its timers; undefined for a health check that the image passes. */
function imageBehaviour(
  record: RunRecord,
  { seq, to }: Event,
  taskId: string,
  what: string,
): Message | undefined {
  const { behaviour, lacks, refusal } = record.containers.get(seq) ?? {};
  const { run, health } = behaviour ?? {};
  const name = record.taskNameOf(taskId);
  const image = shortImage(record.imageOf(taskId));
  if (refusal !== undefined) return msg('sentence', msg('whyImageExits', image, refusal));
  if (what === 'memory-limit') return msg('memoryLimitReached', name, image);
  if (what === 'machine-memory') return msg('machineOutOfMemory', name, image, to);
  if (what === 'ended' && run?.kind === 'out-of-memory') {
    return msg('imageOutOfMemory', name, duration(run.after), image);
  }
  if (what === 'ended' && run?.kind === 'exit') {
    return msg('imageExits', name, image, run.code, duration(run.after));
  }
  if (what === 'lacks') return msg('imageLacksDependency', name, lacks ?? '', image);
  if (lacks !== undefined) return msg('imageUnhealthyWhileWaiting', name, image, lacks);
  if (health?.kind === 'never') return msg('imageNeverHealthy', name, image);
  if (health?.until !== undefined && what === 'probe-timeout') {
    return msg('imageHangs', name, image, duration(health.until));
  }
  if (health !== undefined && health.after > 0 && what === 'probe') {
    return msg('imageHealthyLate', name, image, duration(health.after));
  }
  return undefined;
}

/** A fault as a clause. A partition that isolates one machine names only that machine. */
export function faultSummary(fault: Fault): Message {
  if (fault.kind === 'link') {
    const settings = linkSettings(fault.settings);
    if (settings.length > 0) return msg('withDetail', msg('fault', fault), msg('commaSeparated', settings));
  }
  if (fault.kind === 'leave-device') return msg('vxlanLeftBehind', fault.host, fault.device);
  if (fault.kind !== 'partition') return msg('fault', fault);
  const alone = fault.groups.find((group) => group.length === 1);
  if (alone !== undefined && fault.groups.length === 2) return msg('isolated', list(alone));
  return msg(
    'networkSplit',
    fault.groups.map((group) => list(group)),
  );
}

/** The settings that make a link worse than a local network. */
function linkSettings(settings: Partial<LinkSettings>): readonly Message[] {
  const normal = localNetwork();
  const { mtu = defaultMtu } = settings;
  return [
    ...(['latency', 'jitter'] as const).flatMap((name) => {
      const time = settings[name] ?? 0;
      return time > normal[name] ? msg('linkSetting', name, formatDuration(time)) : [];
    }),
    ...(['loss', 'duplicate', 'reorder'] as const).flatMap((name) => {
      const { num = 0, den = 1 } = settings[name] ?? {};
      return num > 0 ? msg('linkSetting', name, `${(100 * num) / den}%`) : [];
    }),
    ...(mtu < defaultMtu ? [msg('linkSetting', 'mtu', `${mtu}`)] : []),
  ];
}

/** The link for a committed change; undefined if the change is not worth reporting. */
export function changeLink(record: RunRecord, change: Change): ChainLink | undefined {
  const statement = changeText(record, change);
  return statement && linkAt(change, ...statement);
}

function changeText(record: RunRecord, change: Change): Statement | undefined {
  const { event, origin, host } = change;
  const reactor = origin?.job.reactor;
  switch (event.kind) {
    case 'task':
      if (event.action === 'remove') {
        // The orchestrator deletes dead slots itself (R-O38).
        const actor = reactor === 'replicated' || reactor === 'global' ? 'orchestrator' : 'task reaper';
        return [actor, msg('taskDeleted', msg('actor', actor), record.taskName(event.before))];
      }
      return taskText(record, event.action === 'create' ? undefined : event.before, event.after, change);
    case 'node': {
      if (event.action === 'remove')
        return ['manager', msg('nodeRemovedBy', host, record.nodeName(event.id))];
      const { after } = event;
      const name = record.nodeName(event.id);
      if (event.action === 'create')
        return [
          'manager',
          msg(hasOldEntry(record, change) ? 'nodeAdmittedAgain' : 'nodeAdmitted', host, name),
        ];
      const { before } = event;
      if (before.status.state !== after.status.state) {
        return ['dispatcher', msg('nodeMarked', name, msg('state', after.status.state))];
      }
      if (reactor === 'control') return ['control API', msg('nodeUpdated', name)];
      return undefined;
    }
    case 'service': {
      if (event.action === 'remove') {
        return ['control API', msg('serviceRemoved', event.before.spec.name)];
      }
      const { spec, updateStatus } = event.after;
      if (event.action === 'create') {
        return ['control API', msg('serviceCreated', spec.name)];
      }
      if (updateStatus !== undefined && event.before.updateStatus?.state !== updateStatus.state) {
        const { state, message } = updateStatus;
        if (reactor === 'control') return ['control API', msg('rollbackRequested', spec.name)];
        return ['updater', msg('updateStatusWritten', state, spec.name, quote(message))];
      }
      if (reactor !== 'control') return undefined;
      const changed = changedSettings(event.before.spec, spec);
      return [
        'control API',
        msg('serviceSpecWritten', spec.name, changed.length > 0 ? list(changed) : ''),
        { changed: changed.join(' ') },
      ];
    }
    default:
      return undefined;
  }
}

/** Whether a node that joins has the name of one that is still listed. A swarm's first node has none. */
function hasOldEntry(record: RunRecord, { event: { id }, host, seq }: Change): boolean {
  if (record.nodeName(id) === host) return false;
  return record
    .changesOf('node')
    .some(
      ({ event }) =>
        event.action === 'create' &&
        event.id !== id &&
        record.nodeName(event.id) === record.nodeName(id) &&
        record.nodeBefore(event.id, seq) !== undefined,
    );
}

function taskText(
  record: RunRecord,
  before: Task | undefined,
  after: Task,
  change: Change,
): Statement | undefined {
  const { origin, seq } = change;
  const reactor = origin?.job.reactor;
  const name = record.taskName(after);
  const node = record.nodeName(after.nodeId);
  const { state, err, message } = after.status;
  if (before === undefined) {
    return ['orchestrator', msg('taskCreated', name, shortImage(after.spec.container.image))];
  }
  if (before.desiredState !== after.desiredState && !isTerminal(state)) {
    // A job's task has the desired state complete.
    if (after.desiredState <= TaskState.Complete) {
      // The permission means nothing to a task that has no node.
      const latest = record.state()?.get('task', after.id) ?? after;
      if (state <= TaskState.Pending && (err !== '' || latest.status.state <= TaskState.Pending))
        return undefined;
      return [
        'restart supervisor',
        msg(endsWaitForOldTask(record, change) ? 'startsBesideOldTask' : 'taskMayStart', name),
      ];
    }
    return ['orchestrator', msg('taskStopRequested', name, node || msg('noNode'))];
  }
  if (before.status.state === state) {
    if (state !== TaskState.Pending || err === '') return undefined;
    return ['scheduler', msg('noSuitableNode', name, quote(err))];
  }
  switch (state) {
    case TaskState.Assigned:
      return ['scheduler', msg('taskAssigned', name, node)];
    case TaskState.Running:
      return ['agent', msg('taskRuns', node, name)];
    case TaskState.Complete:
    case TaskState.Shutdown:
    case TaskState.Failed:
    case TaskState.Rejected: {
      const [, enforcer] = /^task rejected by (.*)$/.exec(message) ?? [];
      if (enforcer !== undefined) {
        const rejected = msg('taskRejectedBy', msg('actor', enforcer), name, quote(err));
        const remark = reactor === 'enforcer' ? finishedJobRemark(record, before, change) : [];
        return [enforcer, remark.length === 0 ? rejected : msg('sentences', [rejected, ...remark])];
      }
      // No agent has the task, so the scheduler marks it as shut down (R-O9).
      if (node === '') return ['scheduler', msg('unassignedTaskShutDown', name)];
      const reported = msg(
        'taskReported',
        node,
        name,
        msg('state', taskStateName(state)),
        err === '' ? '' : quote(err),
      );
      return [
        'agent',
        msg('sentences', [
          reported,
          ...pullFailure(record, after, seq),
          ...meshPortRemark(record, after, seq),
        ]),
      ];
    }
    case TaskState.Orphaned:
      return reactor === 'control' ? ['control API', msg('taskOrphanedByRemoval', name)] : undefined;
    default:
      return undefined;
  }
}

/** Whether a change lets a task start because the old task of its slot has not stopped in time (R-O82). */
export function endsWaitForOldTask(record: RunRecord, change: Change): boolean {
  const { event, at, seq } = change;
  if (event.kind !== 'task' || event.action !== 'update') return false;
  const { before, after } = event;
  if (
    before.desiredState !== TaskState.Ready ||
    after.desiredState !== TaskState.Running ||
    after.nodeId === ''
  )
    return false;
  const last = record.lastChange(
    change,
    ({ event: other }) =>
      other.kind === 'task' &&
      other.action === 'update' &&
      other.id !== after.id &&
      isSameSlot(other.after, after),
  );
  if (last?.event.kind !== 'task' || last.event.action !== 'update') return false;
  const { status, nodeId } = last.event.after;
  // The wait begins a moment before the request to stop is committed.
  const hasWaited = at - last.at >= minute - second;
  return (
    hasWaited &&
    status.state === TaskState.Running &&
    record.nodeBefore(nodeId, seq)?.status.state === 'ready'
  );
}

/** Why the image pull failed, which the node does not report to the managers. */
function pullFailure(record: RunRecord, { nodeId, spec, status }: Task, seq: number): readonly Message[] {
  if (!status.err.startsWith('No such image: ')) return [];
  const failed = record.notes.findLast(
    (each) => each.host === record.nodeName(nodeId) && record.isBefore(each.seq, seq) && isPullOf(each, spec),
  );
  return failed?.note.kind === 'image.not-pulled' ? [msg('pullFailed', quote(failed.note.reason))] : [];
}

function isPullOf({ note }: Note, { container }: Task['spec']): boolean {
  return note.kind === 'image.not-pulled' && note.image === container.image;
}
