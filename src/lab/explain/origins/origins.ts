// Finds what the user did or configured that made a timer expire. An explanation is a chain of "links", each
// one sentence about an event. A chain never starts at a timer, but at a command, a fault or the behaviour of
// an image. For example, if the heartbeat timeout of worker1 expires, the chain starts at worker1's crash.
// If no such input is found, the chain says that its origin is unknown.

import { second } from '../../../simulation/model/duration.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { senderLine } from '../../observe/cause/sender.ts';
import { msg } from '../catalogue/message.ts';
import type { ChainLink } from '../draft.ts';
import {
  campaignsOf,
  firstOfTerm,
  isCampaign,
  type RaftNote,
  raftNotes,
  rootBefore,
} from '../raft/raft-facts.ts';
import { type ChangeOrigin, type Event, isExternal, type RunRecord } from '../record.ts';
import { type Disruption, disruptionSince, lastDisruption, managerBefore } from './disruptions.ts';
import { leakLinks } from './leak.ts';
import { changeLink, linkAt, rootLink, timerLink } from './links.ts';
import { isTrigger } from './root.ts';
import { specChange } from './spec-origins.ts';
import { faultThatDeposed, faultThatSilenced } from './timeouts.ts';

/** How long after an input the periodic timers that it has started count as its effect. */
const recentInput = 60 * second;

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
  } else if (body.kind === 'manager.tick' || body.kind === 'agent.heartbeat') {
    const fault = (body.kind === 'manager.tick' ? faultBehindTick : faultBehindHeartbeat)(record, event);
    links = fault ? [rootLink(record, fault)] : [];
  }
  if (links.length > 0) return links;
  const input = inputBefore(record, event.seq);
  return [isMereAncestor(record, input, event) ? unknownOrigin(event) : rootLink(record, input)];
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

/** Finds the fault that ended an agent's session while its heartbeat timer ran; undefined if there is none. */
function faultBehindHeartbeat(record: RunRecord, timer: Event): Event | undefined {
  const host = timer.to;
  const disruption =
    disruptionDuring(record, host, timer) ??
    disruptionDuring(record, managerBefore(record, host, timer.seq) ?? host, timer);
  if (disruption !== undefined) return disruption.event;
  const expired = record
    .eventsBetween(timer.cause, timer.seq)
    .findLast(
      ({ body }) =>
        body.kind === 'manager.reactor' &&
        body.timer.kind === 'expire' &&
        record.nodeName(body.timer.nodeId) === host,
    );
  if (expired !== undefined) return faultThatSilenced(record, host, expired);
  const leader = raftNotes(record, 'raft.elected').findLast(({ seq }) => record.isBefore(seq, timer.cause));
  return leader && hasLostTerm(record, leader, timer) ? faultThatDeposed(record, leader, timer) : undefined;
}

/** Finds the fault behind a Raft tick that ends a leader's term, follows that end, or starts a campaign. */
function faultBehindTick(record: RunRecord, tick: Event): Event | undefined {
  const leader = raftNotes(record, 'raft.elected').findLast(({ seq }) => record.isBefore(seq, tick.seq));
  const fault = leader && hasLostTerm(record, leader, tick) && faultThatDeposed(record, leader, tick);
  return fault || faultBehindCampaign(record, tick);
}

/**
 * Finds the fault that made a manager start an election on this tick. The fault may have been repaired long before,
 * because the manager keeps campaigning until its connections recover and it hears from a leader (R-R232).
 */
function faultBehindCampaign(record: RunRecord, tick: Event): Event | undefined {
  if (!isCampaign(record, tick)) return undefined;
  const contact = record.lastEvent(
    tick.seq,
    ({ kind, to, body }) =>
      kind === 'message' &&
      to === tick.to &&
      body.kind === 'raft' &&
      (body.message.kind === 'heartbeat' || body.message.kind === 'heartbeat-response'),
  );
  if (contact === undefined) return undefined;
  const during = (host: string) => disruptionDuring(record, host, tick, contact);
  const disruption = during(tick.to) ?? during(contact.from);
  if (disruption !== undefined) return disruption.event;
  // Another manager's campaign may have deposed the leader that this manager last heard from.
  const deposed = raftNotes(record, 'raft.deposed').find(
    ({ host, seq }) =>
      host === contact.from && record.isBefore(contact.seq, seq) && record.isBefore(seq, tick.seq),
  );
  const rival = deposed && firstOfTerm(record, deposed.term);
  if (deposed === undefined || rival === undefined || rival === deposed.host) return undefined;
  const campaign = campaignsOf(record, rival, 0, deposed.seq).at(-1);
  return campaign && faultBehindCampaign(record, record.eventOf(campaign.seq));
}

/** Whether a leader has stepped down or has a successor, before a timer or as its effect. */
function hasLostTerm(record: RunRecord, leader: RaftNote, timer: Event): boolean {
  return [...raftNotes(record, 'raft.elected'), ...raftNotes(record, 'raft.deposed')].some(
    ({ seq }) =>
      record.isBefore(leader.seq, seq) &&
      (record.isBefore(seq, timer.seq) || rootBefore(record, seq).seq === timer.seq),
  );
}

/** The fault or command that kept a machine disconnected at some time between `start` and the expiry of a timer. */
function disruptionDuring(
  record: RunRecord,
  host: string,
  timer: Event,
  start = record.eventOf(timer.cause),
): Disruption | undefined {
  return (
    lastDisruption(record, host, timer.seq) ??
    lastDisruption(record, host, start.seq) ??
    disruptionSince(record, host, timer.seq, start.at)
  );
}

/**
 * Whether `input` has only started a periodic timer, and is not the reason why the timer matters now. Such a timer
 * descends from the input that first started it, such as a join. That input counts as a cause only if it is recent, and
 * did not set up the swarm.
 */
function isMereAncestor(record: RunRecord, input: Event, timer: Event): boolean {
  if (!isTrigger(timer) || isExternal(timer) || timer.body.kind === 'agent.container') return false;
  const isSetup =
    input.body.kind === 'node.join' || input.body.kind === 'add' || input === record.foundings[0];
  return isSetup || timer.at - input.at > recentInput;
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
 * Why the dispatcher received no heartbeat from `host` until the timer `expired`. `isHealthy` means that
 * nothing disconnected `host` itself while the timer ran, so the cause lies elsewhere, such as at a manager.
 */
export function heartbeatSilence(
  record: RunRecord,
  host: string,
  expired: Event,
): { readonly links: readonly ChainLink[]; readonly isHealthy: boolean } {
  const disruption = disruptionDuring(record, host, expired);
  if (disruption !== undefined) return { links: [disruption.link], isHealthy: false };
  const fault = faultThatSilenced(record, host, expired);
  if (fault === undefined) return { links: [], isHealthy: true };
  const retries = record.events.filter(
    ({ to, body, at }) => to === host && body.kind === 'agent.connect' && at >= fault.at && at <= expired.at,
  );
  const lastRetry = retries.at(-1);
  if (lastRetry === undefined) return { links: [rootLink(record, fault)], isHealthy: true };
  const reconnects: ChainLink = linkAt(lastRetry, 'agent', msg('agentReconnects', host, retries.length), {
    attempts: retries.length,
  });
  return { links: [rootLink(record, fault), reconnects], isHealthy: true };
}

/** The command that led to a Raft proposal, as the user typed it. */
export function writtenCommand(record: RunRecord, origin: ChangeOrigin | undefined): string | undefined {
  const sender = origin && record.senderOf(inputBefore(record, origin.requested));
  return sender && senderLine(sender);
}
