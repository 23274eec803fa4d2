// Finds what the user did or configured that made a timer expire. An explanation is a chain of "links", each
// one sentence about an event. A chain never starts at a timer, but at a command, a fault or the behaviour of
// an image. For example, if the heartbeat timeout of worker1 expires, the chain starts at worker1's crash.
// If no such input is found, the chain says that its origin is unknown.

import { second } from '../../../simulation/model/duration.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { senderLine } from '../../observe/cause/sender.ts';
import { msg } from '../catalogue/message.ts';
import type { ChainLink } from '../draft.ts';
import { raftNotes, rootBefore } from '../raft/raft-facts.ts';
import { type ChangeOrigin, type Event, isExternal, type RunRecord } from '../record.ts';
import {
  type Disruption,
  disruptionSince,
  lastDisruption,
  lastRecovery,
  managerBefore,
} from './disruptions.ts';
import { leakLinks } from './leak.ts';
import { changeLink, linkAt, rootLink, timerLink } from './links.ts';
import { isTrigger } from './root.ts';
import { specChange } from './spec-origins.ts';

/** How long before a timeout a fault that has since been repaired may still be its cause. */
const faultWindow = 60 * second;

/** The link of an event, preceded by the user's action if the event is a timer. */
export function originLinks(record: RunRecord, event: Event): readonly ChainLink[] {
  if (isExternal(event)) return [rootLink(record, event)];
  const link = timerLink(record, event);
  return [...timerOrigin(record, event), ...(link ? [link] : [])];
}

/** The links from the user's action up to a timer, without the timer itself. */
export function timerOrigin(record: RunRecord, event: Event): readonly ChainLink[] {
  const { body } = event;
  let links: readonly ChainLink[] = [];
  if (body.kind === 'agent.container') {
    const command = commandBehind(record, event, body);
    if (command !== undefined) return [rootLink(record, command)];
    const task = record.taskOf(body.taskId);
    // The spec explains only what the program does by itself.
    const isOwn = body.what.startsWith('probe') || timerLink(record, event) !== undefined;
    if (task !== undefined && !isOwn) return [unknownOrigin(event)];
    links = task ? specLinks(record, task) : [];
  } else if (body.kind === 'manager.reactor' && body.timer.kind === 'expire') {
    links = body.timer.isLeaked
      ? leakLinks(record, event.to)
      : heartbeatSilence(record, record.nodeName(body.timer.nodeId), event).links;
  } else if (body.kind === 'manager.tick') {
    const elections = raftNotes(record, 'raft.elected');
    // If this Raft tick started an election that was won, look for what silenced the previous leader.
    const wonIndex = elections.findIndex((note) => rootBefore(record, note.seq).seq === event.seq);
    const previousWin = elections[wonIndex - 1];
    const fault = previousWin && faultAround(record, [previousWin.host, event.to], event);
    links = fault ? [fault.link] : [];
  }
  if (links.length > 0) return links;
  const input = inputBefore(record, event.seq);
  if (!isMereAncestor(record, input, event)) return [rootLink(record, input)];
  return [faultBehindPeriodicTimer(record, event) ?? unknownOrigin(event)];
}

function unknownOrigin(event: Event): ChainLink {
  return { ...linkAt(event, 'swarmlab', msg('originUnknown')), facts: { origin: 'unknown' } };
}

/** The command that a container's program reacts to at one of its timers, such as `docker stop` or `docker exec`. */
function commandBehind(
  record: RunRecord,
  timer: Event,
  { taskId, what }: Extract<Event['body'], { readonly kind: 'agent.container' }>,
): Event | undefined {
  const input = inputBefore(record, timer.seq);
  const { body, to, at } = input;
  const isForContainer =
    'taskId' in body ? body.taskId === taskId : body.kind === 'node.stop-daemon' && to === timer.to;
  // A shell runs its trap only when its current command has ended.
  const runsKill = body.kind === 'node.exec' && /\b(?:p?kill|killall)\b/.test(body.exec.argv.join(' '));
  // All later timers of a simulated command descend from the last input that woke it, even from a harmless one.
  const reacts =
    what === 'commands'
      ? at === timer.at || runsKill || record.containers.get(timer.seq)?.signalled
      : what === 'quit' || what === 'killed';
  return isForContainer && reacts ? input : undefined;
}

/** A tick or a heartbeat matters when something has happened to its machine, or to a manager that it talks to. */
function faultBehindPeriodicTimer(record: RunRecord, event: Event): ChainLink | undefined {
  const managers = record
    .changesOf('node')
    .flatMap(({ event: { action, id } }) =>
      action === 'create' && record.nodeBefore(id, event.seq)?.role === 'manager' ? record.nodeName(id) : [],
    );
  const lastWin = raftNotes(record, 'raft.elected').findLast(({ seq }) => record.isBefore(seq, event.seq));
  const isTick = event.body.kind === 'manager.tick';
  // An agent's manager forwards its heartbeats to the leader.
  const peers = isTick ? managers : [managerBefore(record, event.to, event.seq), lastWin?.host];
  const hosts = [event.to, ...peers].filter((host) => host !== undefined);
  // Several elections may fail before one is won, so the trouble began when the last leader stepped down.
  const deposed = raftNotes(record, 'raft.deposed').find(
    ({ host, at }) => isTick && host === lastWin?.host && at > lastWin.at && at < event.at,
  );
  // The fault may have been repaired just then, after it had lasted for long.
  const repairs = hosts
    .flatMap((host) => lastRecovery(record, host, event.seq)?.event ?? [])
    .filter(({ at }) => (deposed ?? event).at - at <= faultWindow);
  const moments = [event, ...repairs.map(({ seq }) => record.eventOf(record.previous(seq)))];
  const [fault] = moments.flatMap((moment) => faultAround(record, hosts, moment) ?? []);
  return fault?.link;
}

/**
 * A periodic timer descends from the input that first started it, such as a join, whatever has made it matter
 * now. That input counts as a cause only if it is recent, and did not set up the swarm.
 */
function isMereAncestor(record: RunRecord, input: Event, timer: Event): boolean {
  if (!isTrigger(timer) || isExternal(timer) || timer.body.kind === 'agent.container') return false;
  const isSetup =
    input.body.kind === 'node.join' || input.body.kind === 'add' || input === record.foundings[0];
  return isSetup || timer.at - input.at > faultWindow;
}

/** The command or fault from which an event descends. */
export function inputBefore(record: RunRecord, seq: number): Event {
  let event = record.eventOf(seq);
  while (!isExternal(event)) event = record.eventOf(event.cause);
  return event;
}

/** The command that gave a task its spec, and the creation of the task. */
export function specLinks(record: RunRecord, task: Task): readonly ChainLink[] {
  const [created] = record.historyOf('task', task.id);
  if (created === undefined) return [];
  const last = record.historyOf('task', task.id).at(-1)?.event;
  const command = specChange(
    record,
    task.serviceId,
    task.spec,
    last?.action === 'remove' ? last.before.status : last?.after.status,
    created.index,
  );
  const creation = changeLink(record, created);
  if (command?.origin === undefined || creation === undefined) return [];
  return [rootLink(record, inputBefore(record, command.origin.requested)), creation];
}

/**
 * The fault that most likely caused a timeout between `hosts`: one that still disconnects a host, else one
 * that did so shortly before, else one that degrades the network, a clock or a disk. Earlier hosts take
 * precedence.
 */
export function faultAround(
  record: RunRecord,
  hosts: readonly string[],
  { seq, at }: Event,
): Pick<Disruption, 'event' | 'link'> | undefined {
  for (const host of hosts) {
    const disruption =
      lastDisruption(record, host, seq) ?? disruptionSince(record, host, seq, at - faultWindow);
    if (disruption !== undefined) return disruption;
  }
  const degradesNetwork = ({ kind, body }: Event): boolean =>
    kind === 'fault' &&
    body.kind === 'link' &&
    [...body.from, ...body.to].some((host) => hosts.includes(host));
  const networkFault = record.lastEvent(seq, degradesNetwork);
  // Heavy loss silences a machine, whatever has happened to a clock or a disk since.
  const loss = networkFault?.body.kind === 'link' ? networkFault.body.settings.loss : undefined;
  const losesHalfOrMore = loss !== undefined && 2 * loss.num >= loss.den;
  const event = losesHalfOrMore
    ? networkFault
    : record.lastEvent(seq, (each) => {
        const { body } = each;
        return (
          degradesNetwork(each) ||
          ((body.kind === 'clock' || body.kind === 'slow-disk') && hosts.includes(body.host))
        );
      });
  return event && { event, link: rootLink(record, event) };
}

/**
 * Why the dispatcher received no heartbeat from `host` until the timer `expired`. `isHealthy` means that
 * nothing disconnected `host` itself while the timer ran, so the cause lies elsewhere, such as at a manager.
 */
export function heartbeatSilence(
  record: RunRecord,
  host: string,
  expired: Event,
): { readonly links: readonly ChainLink[]; readonly isHealthy: boolean } {
  const timerStart = record.eventOf(expired.cause);
  const disruption =
    lastDisruption(record, host, expired.seq) ??
    lastDisruption(record, host, timerStart.seq) ??
    disruptionSince(record, host, expired.seq, timerStart.at);
  if (disruption !== undefined) return { links: [disruption.link], isHealthy: false };
  const elections = raftNotes(record, 'raft.elected').filter(({ seq }) => record.isBefore(seq, expired.seq));
  const isNewLeader = timerStart.at - (elections.at(-1)?.at ?? 0) < faultWindow;
  const previousLeader = isNewLeader ? elections.at(-2)?.host : undefined;
  const suspects = [previousLeader, managerBefore(record, host, timerStart.seq), expired.to, host];
  const fault = faultAround(
    record,
    suspects.filter((each) => each !== undefined),
    expired,
  );
  if (fault === undefined) return { links: [], isHealthy: true };
  const retries = record.events.filter(
    ({ to, body, at }) =>
      to === host && body.kind === 'agent.connect' && at >= fault.event.at && at <= expired.at,
  );
  const lastRetry = retries.at(-1);
  if (lastRetry === undefined) return { links: [fault.link], isHealthy: true };
  const reconnects: ChainLink = linkAt(lastRetry, 'agent', msg('agentReconnects', host, retries.length), {
    attempts: retries.length,
  });
  return { links: [fault.link, reconnects], isHealthy: true };
}

/** The command that led to a Raft proposal, as the user typed it. */
export function writtenCommand(record: RunRecord, origin: ChangeOrigin | undefined): string | undefined {
  const sender = origin && record.senderOf(inputBefore(record, origin.requested));
  return sender && senderLine(sender);
}
