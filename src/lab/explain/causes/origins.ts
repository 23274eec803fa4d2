// Finds what the user did or configured that led to a timer. A timer is never the root of a chain: it expires
// because of a command, a fault or the behaviour of an image.

import { second } from '../../../simulation/model/duration.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { senderLine } from '../../observe/cause/sender.ts';
import { msg } from '../catalogue/message.ts';
import type { ChainLink } from '../diagnosis.ts';
import { raftNotes, rootBefore } from '../raft/raft-facts.ts';
import type { ChangeOrigin, Event, RunRecord } from '../record.ts';
import { type Disruption, disruptionSince, lastDisruption, managerBefore } from './disruptions.ts';
import { changeLink, rootLink } from './links.ts';

/** How long before a timeout a fault that has since been repaired may still be its cause. */
const faultWindow = 60 * second;

/** The link of an event, preceded by the user's action if the event is a timer. */
export function originLinks(record: RunRecord, event: Event): readonly ChainLink[] {
  return [...(event.cause === 0 ? [] : timerOrigin(record, event)), rootLink(record, event)];
}

/** The links from the user's action up to a timer, without the timer itself. */
export function timerOrigin(record: RunRecord, event: Event): readonly ChainLink[] {
  const { body } = event;
  let found: readonly ChainLink[] = [];
  if (body.kind === 'agent.container') {
    const task = record.taskOf(body.taskId);
    const hang = record.lastEvent(
      event.seq,
      ({ body: other }) => other.kind === 'node.hang' && other.taskId === body.taskId,
    );
    found = hang ? [rootLink(record, hang)] : task ? specLinks(record, task) : [];
  } else if (body.kind === 'manager.reactor' && body.timer.kind === 'expire') {
    found = heartbeatSilence(record, record.nodeName(body.timer.nodeId), event).links;
  } else if (body.kind === 'manager.tick') {
    const elections = raftNotes(record, 'raft.elected');
    const won = elections.findIndex((note) => rootBefore(record, note.seq).seq === event.seq);
    const previous = elections[won - 1];
    const fault = previous && faultAround(record, [previous.host, event.to], event);
    found = fault ? [fault.link] : [];
  }
  return found.length > 0 ? found : [rootLink(record, inputBefore(record, event.seq))];
}

/** The command or fault from which an event descends. */
export function inputBefore(record: RunRecord, seq: number): Event {
  let event = record.eventOf(seq);
  while (event.cause > 0) event = record.eventOf(event.cause);
  return event;
}

/** The command that gave a task its spec, and the creation of the task. */
export function specLinks(record: RunRecord, task: Task): readonly ChainLink[] {
  const created = record.changesOf('task').find(({ event }) => event.id === task.id);
  if (created === undefined) return [];
  const commands = record
    .changesOf('service')
    .filter(
      ({ event, origin, index }) =>
        event.id === task.serviceId && origin?.job.reactor === 'control' && index < created.index,
    );
  const command =
    commands.findLast(
      ({ event }) =>
        event.action !== 'remove' &&
        equalData(event.after.spec.task, task.spec) &&
        (event.action === 'create' || !equalData(event.before.spec.task, task.spec)),
    ) ?? commands.at(-1);
  const creation = changeLink(record, created);
  if (command?.origin === undefined || creation === undefined) return [];
  return [rootLink(record, inputBefore(record, command.origin.requested)), creation];
}

/**
 * The fault that most likely caused a timeout between `hosts`: one that still disconnects a host, else one
 * that did so shortly before, else one that degrades a link, clock or disk. Earlier hosts take precedence.
 */
export function faultAround(
  record: RunRecord,
  hosts: readonly string[],
  { seq, at }: Event,
): Pick<Disruption, 'event' | 'link'> | undefined {
  for (const host of hosts) {
    const found = lastDisruption(record, host, seq) ?? disruptionSince(record, host, seq, at - faultWindow);
    if (found !== undefined) return found;
  }
  const isOnLink = ({ kind, body }: Event): boolean =>
    kind === 'fault' &&
    body.kind === 'link' &&
    [...body.from, ...body.to].some((host) => hosts.includes(host));
  const link = record.lastEvent(seq, isOnLink);
  // Heavy loss silences a machine, whatever has happened to a clock or a disk since.
  const loss = link?.body.kind === 'link' ? link.body.settings.loss : undefined;
  const event =
    loss !== undefined && 2 * loss.num >= loss.den
      ? link
      : record.lastEvent(seq, (each) => {
          const { body } = each;
          return (
            isOnLink(each) ||
            ((body.kind === 'clock' || body.kind === 'slow-disk') && hosts.includes(body.host))
          );
        });
  return event && { event, link: rootLink(record, event) };
}

/** Why the dispatcher received no heartbeat from `host` until the timer `expired`. */
export function heartbeatSilence(
  record: RunRecord,
  host: string,
  expired: Event,
): { readonly links: readonly ChainLink[]; readonly isHealthy: boolean } {
  const begun = record.eventOf(expired.cause);
  const own = lastDisruption(record, host, expired.seq) ?? lastDisruption(record, host, begun.seq);
  const repaired = own ?? disruptionSince(record, host, expired.seq, begun.at);
  if (repaired !== undefined) return { links: [repaired.link], isHealthy: false };
  const elections = raftNotes(record, 'raft.elected').filter(({ seq }) => record.isBefore(seq, expired.seq));
  const isNewLeader = begun.at - (elections.at(-1)?.at ?? 0) < faultWindow;
  const previousLeader = isNewLeader ? elections.at(-2)?.host : undefined;
  const hosts = [previousLeader, managerBefore(record, host, begun.seq), expired.to, host];
  const fault = faultAround(
    record,
    hosts.filter((each) => each !== undefined),
    expired,
  );
  if (fault === undefined) return { links: [], isHealthy: true };
  const retries = record.events.filter(
    ({ to, body, at }) =>
      to === host && body.kind === 'agent.connect' && at >= fault.event.at && at <= expired.at,
  );
  const last = retries.at(-1);
  if (last === undefined) return { links: [fault.link], isHealthy: true };
  const reconnects: ChainLink = {
    at: last.at,
    actor: 'agent',
    sentence: msg('agentReconnects', host, retries.length),
    facts: { attempts: retries.length },
    event: last.seq,
  };
  return { links: [fault.link, reconnects], isHealthy: true };
}

/** The command that led to a Raft proposal, as the user typed it. */
export function writtenCommand(record: RunRecord, origin: ChangeOrigin | undefined): string | undefined {
  const sender = origin && record.senderOf(inputBefore(record, origin.requested));
  return sender && senderLine(sender);
}
