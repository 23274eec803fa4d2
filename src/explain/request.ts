// Explains the last request that failed, or the last request if none did. The cause is the network, the
// service, or an expired idle connection.

import type { RequestOutcome, RequestsCommand, Target } from '../cluster/requests.ts';
import { minute, second } from '../model/duration.ts';
import type { Service } from '../model/objects.ts';
import { type Message, msg } from './catalogue/message.ts';
import { causesOf } from './causes.ts';
import { addressOf } from './command-text.ts';
import { nameRule, networkGap, serviceNamed } from './dependencies.ts';
import type { Diagnosis, Step } from './diagnosis.ts';
import { chainOf } from './explanation.ts';
import { rootLink } from './links.ts';
import { diagnoseNetworkFault, type RequestSource, sendTestRequests } from './network-faults.ts';
import { specLinks } from './origins.ts';
import { duration, fitLine } from './phrases.ts';
import type { Event, Note, RunRecord } from './record.ts';
import { convergedRule, explainService } from './service.ts';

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
export function explainRequest(record: RunRecord): Diagnosis | undefined {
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
function outcomeText({ ending }: Request): Message {
  switch (ending.kind) {
    case 'silent':
      return msg('requestTimedOut');
    case 'refused':
      return msg('requestRefused');
    case 'closed':
      return msg('requestAborted');
    case 'unknown':
      return msg('requestUnresolved');
    default:
      return msg('requestAnswered', ending.by.name, ending.status);
  }
}

/** Explains a request that timed out because its connection had expired while idle. */
function explainIdle(record: RunRecord, request: Request): Diagnosis | undefined {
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
    line: msg('idleConnection', addressOf(target), idle),
    chain: chainOf([rootLink(record, start), endLink(request)]),
    rule: {
      text: msg('ruleIdleConnection'),
      tag: 'src',
      reference: 'R-N7',
    },
    next: msg('clientReconnects'),
    ...(keepaliveHelps && {
      youCan: [{ text: msg('sendKeepalives', every / minute) }],
    }),
  };
}

function endLink(request: Request): Step {
  const { ended, host, target, time } = request;
  const sentence = msg('requestEnded', addressOf(target), outcomeText(request), duration(time, 2));
  return { at: ended.at, actor: 'request', sentence, facts: { from: host }, event: ended.seq };
}

/** Diagnoses a failed request by sending it again in a copy of the world. */
function explainByRetrying(record: RunRecord, request: Request): Diagnosis {
  const { start, ending, target } = request;
  const outcome = msg('requestOutcome', addressOf(target), outcomeText(request));
  const base = { subject: 'request', chain: chainOf([rootLink(record, start), endLink(request)]) };
  if (isSuccess(ending)) return { ...base, line: msg('sentence', outcome) };
  const service = serviceOf(record, target);
  const client = target.kind === 'container' ? record.taskOf(target.taskId) : undefined;
  const gap =
    client && service && ending.kind === 'unknown' ? networkGap(record, client, service) : undefined;
  if (client !== undefined && gap !== undefined) {
    return {
      ...base,
      line: msg('because', outcome, msg('shareNoNetwork')),
      chain: chainOf([...specLinks(record, client).slice(0, 1), ...base.chain, gap.link]),
      rule: nameRule,
      ...(gap.youCan !== undefined && { youCan: gap.youCan }),
    };
  }
  const fault = diagnoseNetworkFault(record, [request], trials);
  if (fault !== undefined) {
    const { causes, text, rule, youCan } = fault;
    return {
      ...base,
      line: fitLine(msg('because', outcome, text), msg('sentence', outcome)),
      chain: chainOf([...causes.map((cause) => rootLink(record, cause)), ...base.chain]),
      rule,
      next: msg('managersSeeNoFault'),
      youCan,
    };
  }
  const isAnswered = sendTestRequests(record, [request], trials).failed === 0;
  // A service with nothing wrong does not explain a failed request.
  const why = service && !isAnswered ? explainService(record, service) : undefined;
  if (why === undefined || why.rule?.reference === convergedRule) {
    return {
      ...base,
      line: isAnswered ? msg('wouldSucceedNow', outcome) : msg('wouldFailAgain', outcome),
      chain: chainOf([
        ...(service === undefined ? [] : changesBefore(record, service, request)),
        ...base.chain,
      ]),
    };
  }
  return {
    ...why,
    subject: 'request',
    line: fitLine(msg('lead', outcome, why.line), msg('sentence', outcome)),
  };
}

/** The causes of the last change to the service's tasks before the request ended. */
function changesBefore(record: RunRecord, { id }: Service, { ended }: Request): readonly Step[] {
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
  if (target.kind === 'container') return serviceNamed(record, target.to);
  return record
    .state()
    ?.list('service')
    .find(({ endpoint }) => endpoint?.ports.some(({ publishedPort }) => publishedPort === target.port));
}
