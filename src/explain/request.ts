// Explains the last request that failed, or the last request if none did. The cause is the network, the
// service, or an expired idle connection.

import type { RequestOutcome, RequestsCommand, Target } from '../cluster/requests.ts';
import { minute, second } from '../model/duration.ts';
import type { Service } from '../model/objects.ts';
import { causesOf } from './causes.ts';
import { addressOf } from './command-text.ts';
import { chainOf, type Explanation, type ExplanationLink, fitLine, seconds } from './explanation.ts';
import { rootLink } from './links.ts';
import { diagnoseNetworkFault, type RequestSource, sendTestRequests } from './network-faults.ts';
import type { Event, Note, RunRecord } from './record.ts';
import { explainService } from './service.ts';

/** A connection to a virtual IP expires after this long without a packet (R-N7). */
const idleLimit = 900 * second;
/** How many test requests are sent for a diagnosis. */
const trials = 8;

interface Request extends RequestSource {
  readonly ended: Note;
  readonly ending: RequestOutcome;
  readonly time: number;
  /** The command that sent the request. */
  readonly start: Event;
  readonly command: Extract<RequestsCommand, { readonly kind: 'requests.start' }>;
}

/** Returns undefined if no request has finished. */
export function explainRequest(record: RunRecord): Explanation | undefined {
  const requests = requestsOf(record);
  const request = requests.findLast(({ ending }) => !isSuccess(ending)) ?? requests.at(-1);
  if (request === undefined) return undefined;
  return explainIdle(record, request) ?? explainByRetrying(record, request);
}

function requestsOf(record: RunRecord): readonly Request[] {
  const starts = new Map(
    record.events.flatMap((event) =>
      event.body.kind === 'requests.start'
        ? [[event.body.stream, { start: event, command: event.body }]]
        : [],
    ),
  );
  return record.notes.flatMap((ended) => {
    const { note, host } = ended;
    const found = note.kind === 'request.ended' ? starts.get(note.stream) : undefined;
    if (note.kind !== 'request.ended' || found === undefined) return [];
    const { ending, time } = note;
    return [{ ended, ending, time, host, target: found.command.target, ...found }];
  });
}

function isSuccess(ending: RequestOutcome): boolean {
  return ending.kind === 'response' && ending.status < 500;
}

/** The outcome as a clause, such as `was refused`. */
function outcomeText({ ending }: Request): string {
  switch (ending.kind) {
    case 'silent':
      return 'timed out';
    case 'refused':
      return 'was refused';
    case 'closed':
      return 'was cut off, for its container ended';
    case 'unknown':
      return 'found nothing of that name';
    default:
      return `was answered by ${ending.by.name} with status ${ending.status}`;
  }
}

/** Explains a request that timed out because its connection had expired while idle. */
function explainIdle(record: RunRecord, request: Request): Explanation | undefined {
  const { command, ended, ending, host, start, target, time } = request;
  if (!command.keepAlive || ending.kind !== 'silent') return undefined;
  const sent = ended.at - time;
  const before = record.notes.findLast(
    ({ at, note }) => note.kind === 'request.sent' && note.stream === command.stream && at < sent,
  );
  if (before === undefined || sent - before.at < idleLimit) return undefined;
  const idle = Math.floor((sent - before.at) / minute);
  const every = idleLimit - minute;
  const keepaliveHelps =
    sendTestRequests(record, [{ host, target }], 2, { every, keepAlive: true }).failed === 0;
  return {
    subject: 'request',
    line: `The request to ${addressOf(target)} timed out: its connection had been idle for ${idle} minutes.`,
    chain: chainOf([rootLink(record, start), endLink(request)]),
    rule: {
      text: 'A connection to a virtual IP is forgotten after 900 s without a packet, and nobody is told.',
      tag: 'src',
      reference: 'R-N7',
    },
    next: 'The client opens another connection for its next request.',
    ...(keepaliveHelps && {
      youCan: `Send something on it every ${every / minute} minutes, as keepalives of TCP do.`,
    }),
  };
}

function endLink(request: Request): ExplanationLink {
  const { ended, host, target, time } = request;
  const sentence = `The request to ${addressOf(target)} ${outcomeText(request)} after ${seconds(time, 2)}.`;
  return { at: ended.at, actor: 'request', sentence, facts: { from: host }, event: ended.seq };
}

/** Diagnoses a failed request by sending it again in a copy of the world. */
function explainByRetrying(record: RunRecord, request: Request): Explanation {
  const { start, ending, target } = request;
  const outcome = `The request to ${addressOf(target)} ${outcomeText(request)}`;
  const base = { subject: 'request', chain: chainOf([rootLink(record, start), endLink(request)]) };
  if (isSuccess(ending)) return { ...base, line: `${outcome}.` };
  const fault = diagnoseNetworkFault(record, [request], trials);
  if (fault !== undefined) {
    const { cause, text, rule, youCan } = fault;
    return {
      ...base,
      line: fitLine(`${outcome}: ${text}.`, `${outcome}.`),
      chain: chainOf([rootLink(record, cause), ...base.chain]),
      rule,
      next: 'Nothing: the managers see no fault, for they use other ports.',
      youCan,
    };
  }
  const service = serviceOf(record, target);
  const isAnswered = sendTestRequests(record, [request], trials).failed === 0;
  if (service === undefined || isAnswered) {
    return {
      ...base,
      line: isAnswered ? `${outcome}; sent now, it would be answered.` : `${outcome}, and would be again.`,
      chain: chainOf([
        ...(service === undefined ? [] : changesBefore(record, service, request)),
        ...base.chain,
      ]),
    };
  }
  const why = explainService(record, service);
  return { ...why, subject: 'request', line: fitLine(`${outcome}: ${why.line}`, `${outcome}.`) };
}

/** The causes of the last change to the service's tasks before the request ended. */
function changesBefore(record: RunRecord, { id }: Service, { ended }: Request): readonly ExplanationLink[] {
  const last = record
    .changesOf('task')
    .findLast(
      ({ event, seq }) =>
        record.isBefore(seq, ended.seq) &&
        (event.action === 'remove' ? event.before : event.after).serviceId === id,
    );
  return last === undefined ? [] : causesOf(record, last);
}

function serviceOf(record: RunRecord, target: Target): Service | undefined {
  const state = record.state();
  if (target.kind === 'container') return state?.findByName('service', target.to.replace(/^tasks\./, ''));
  return state
    ?.list('service')
    .find(({ endpoint }) => endpoint?.ports.some(({ publishedPort }) => publishedPort === target.port));
}
