// The requests of a run: those of clients (`curl` on a machine, `lab load`), and those of commands in containers.

import { probeSession } from '../../../simulation/agent/commands/state.ts';
import {
  firstRetransmission,
  type RequestOutcome,
  type Target,
} from '../../../simulation/cluster/traffic/requests.ts';
import { mainSession } from '../../../simulation/container/system.ts';
import { type RequestOutage, StreamOutages } from '../../observe/outages/stream-outages.ts';
import { msg } from '../catalogue/message.ts';
import type { ChainLink } from '../draft.ts';
import { linkAt, rootLink } from '../origins/links.ts';
import { specLinks } from '../origins/origins.ts';
import type { Note, RunRecord } from '../record.ts';
import type { RequestSource } from './network-faults.ts';
import { isShared, lookupLink, resolvedName } from './service-names.ts';

export interface Request extends RequestSource {
  /** The last note that was recorded about the request. */
  readonly ended: Note;
  /** As in `RequestOutcome`. `unreachable`: the sending container has no route to the target. */
  readonly ending:
    | { readonly kind: 'response'; readonly status: number; readonly by: { readonly name: string } }
    | { readonly kind: Exclude<RequestOutcome['kind'], 'response'> | 'unreachable' };
  /** The request's duration in microseconds; undefined if the client has not seen it end. */
  readonly time: number | undefined;
  /** The client's timeout in microseconds; absent for a command in a container. */
  readonly timeout?: number;
  /** The links from the user's command to the request. */
  readonly origin: () => readonly ChainLink[];
  /** For a keep-alive request: the stream whose requests share its connection. */
  readonly keptStream?: number;
}

/** Oldest first. Health checks are left out: they would hide the requests that a user has made. */
export function requestsOf(record: RunRecord): readonly Request[] {
  const starts = new Map(
    record.events.flatMap((event) =>
      event.body.kind === 'requests.start'
        ? [[event.body.stream, { start: event, command: event.body }]]
        : [],
    ),
  );
  const finished = new Set(
    record.notes.flatMap(({ note }) =>
      note.kind === 'container.connection' && note.outcome ? (note.id ?? []) : [],
    ),
  );
  return record.notes.flatMap((ended): readonly Request[] => {
    const { note, host } = ended;
    if (note.kind === 'container.connection') {
      // A client that has had no answer may still be waiting, or have been interrupted.
      const isSilent = !finished.has(note.id ?? 0) && record.world.now - ended.at >= firstRetransmission;
      const counts = note.session !== probeSession && (note.outcome !== undefined || isSilent);
      return counts ? [commandRequest(record, ended, note)] : [];
    }
    const found = note.kind === 'request.ended' ? starts.get(note.stream) : undefined;
    if (note.kind !== 'request.ended' || found === undefined) return [];
    const { start, command } = found;
    const origin = () => [rootLink(record, start)];
    const { ending, time, stream } = note;
    return [
      {
        ended,
        ending,
        time,
        host,
        target: command.target,
        timeout: command.timeout,
        origin,
        ...(command.keepAlive && { keptStream: stream }),
      },
    ];
  });
}

/** The last outage of the request's stream. Undefined if the stream sent only one request, or had no failure. */
export function outageOfStream({ notes }: RunRecord, { ended }: Request): RequestOutage | undefined {
  if (ended.note.kind !== 'request.ended') return undefined;
  const { stream } = ended.note;
  const outages = new StreamOutages();
  let sent = 0;
  for (const { note, host, at } of notes) {
    if (note.kind !== 'request.sent' && note.kind !== 'request.ended') continue;
    if (note.stream !== stream || host !== ended.host) continue;
    outages.add(note, at);
    if (note.kind === 'request.sent') sent += 1;
  }
  return sent > 1 ? outages.all.at(-1) : undefined;
}

type ConnectionNote = Extract<Note['note'], { readonly kind: 'container.connection' }>;

function commandRequest(record: RunRecord, ended: Note, note: ConnectionNote): Request {
  const { container, session, program, name, address, port, outcome, time } = note;
  const machine = record.world.addresses.hostBehind(address);
  const target: Target =
    machine === undefined
      ? { kind: 'container', taskId: container, to: name, port }
      : { kind: 'port', host: machine, port, protocol: 'tcp' };
  const origin = (): readonly ChainLink[] => {
    const client = record.taskNameOf(container);
    const sent = linkAt(ended, client, msg('containerConnects', client, program, name, port));
    const found = resolvedName(record, name, address, ended.seq);
    return [
      ...commandLinks(record, container, session),
      ...(found && isShared(found) ? [lookupLink(ended, found)] : []),
      ...(outcome === undefined ? [sent] : []),
    ];
  };
  const waited = outcome === undefined ? undefined : time;
  return { ended, ending: endingOf(outcome), time: waited, host: ended.host, target, origin };
}

/** Links to the command that started a process: its `docker exec`, or else the command that created the container. */
function commandLinks(record: RunRecord, container: string, session: string): readonly ChainLink[] {
  const task = record.taskOf(container);
  if (session === mainSession && task !== undefined) return specLinks(record, task).slice(0, 1);
  const event =
    session === mainSession
      ? record.standalone.get(container)?.transitions[0]?.event
      : record.events.find(({ body }) => body.kind === 'node.exec' && body.exec.id === session);
  return event === undefined ? [] : [rootLink(record, event)];
}

function endingOf(outcome: ConnectionNote['outcome']): Request['ending'] {
  if (outcome === undefined) return { kind: 'silent' };
  switch (outcome.kind) {
    case 'timeout':
      return { kind: 'silent' };
    case 'unresolved':
      return { kind: 'unknown' };
    case 'response':
      return { kind: 'response', status: outcome.status, by: { name: outcome.by ?? '' } };
    default:
      return { kind: outcome.kind };
  }
}
