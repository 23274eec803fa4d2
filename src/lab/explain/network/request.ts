// Explains the last request that failed, or the last request if none did. The cause is the network, the
// service, or an expired idle connection. Below, `past` is the run up to the end of the request, `trouble` is
// what was wrong with the service then, and `lasting` is that trouble if it still has the same causes now. A
// request ends as `silent` if it gets no response, and as `unknown` if its DNS lookup fails.

import type { Container } from '../../../simulation/agent/container.ts';
import type { Target } from '../../../simulation/cluster/traffic/requests.ts';
import { minute, second } from '../../../simulation/model/duration.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import type { Service } from '../../../simulation/model/objects.ts';
import type { TaskSpec } from '../../../simulation/model/spec.ts';
import { serviceAnswering } from '../../observe/cause/needs.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { type ChainLink, type Draft, sourceRule } from '../draft.ts';
import { chainOf, isUserCause, maxLinks } from '../explanation.ts';
import { currentOutage } from '../origins/availability.ts';
import { causesOf } from '../origins/causes.ts';
import { addressOf } from '../origins/command-text.ts';
import { linkAt } from '../origins/links.ts';
import { specLinks } from '../origins/origins.ts';
import { duration, fitLine } from '../phrases.ts';
import { containerOf, type RunRecord } from '../record.ts';
import { withNeeds } from '../services/needs.ts';
import { explainStandalone, findStandalone } from '../tasks/container.ts';
import { taskOf } from '../tasks/task.ts';
import { explainAborted } from './aborted.ts';
import { type BrokenHop, brokenHopOf } from './broken-hop.ts';
import { isAnyName, nameRule, networkGap } from './dependencies.ts';
import { explainErrorResponse } from './error-response.ts';
import { explainForeignAddress } from './foreign-address.ts';
import { explainHostsEntry } from './hosts-entry.ts';
import { Incident } from './incident.ts';
import { isSuccess, sendTestRequests } from './network-faults.ts';
import { pastCausesOf } from './past-causes.ts';
import { publication, publisherOf } from './ports.ts';
import { outageOfStream, type Request, requestsOf } from './recorded-requests.ts';
import { explainHostMode, explainRefusal } from './refusal.ts';

/** A connection to a virtual IP expires after this long without a packet (R-N7). */
const idleLimit = 900 * second;

/** Returns undefined if no request has finished. */
export function explainRequest(record: RunRecord): Draft | undefined {
  const requests = requestsOf(record);
  const request = requests.findLast((each) => hasFailed(record, each)) ?? requests.at(-1);
  if (request === undefined) return undefined;
  const draft = explainIdle(record, request) ?? explainOutcome(record, request);
  const requestOutage = hasFailed(record, request) ? outageOfStream(record, request) : undefined;
  return { ...draft, ...(requestOutage && { requestOutage }) };
}

/** Whether a request failed. A 404 counts as a failure only if it comes from a proxy without a route. */
export function hasFailed(record: RunRecord, request: Request): boolean {
  const { ending } = request;
  const isNotFound = ending.kind === 'response' && ending.status === 404;
  return isNotFound ? brokenHopOf(record, request) !== undefined : !isSuccess(ending);
}

/** The outcome as a clause, such as `was refused`. */
function outcomeText({ ending, time }: Request): Message {
  switch (ending.kind) {
    case 'silent':
      return msg(time === undefined ? 'requestUnanswered' : 'requestTimedOut');
    case 'unreachable':
      return msg('requestUnroutable');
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
function explainIdle(record: RunRecord, request: Request): Draft | undefined {
  const { keptStream, ended, ending, host, target, time = 0 } = request;
  if (keptStream === undefined || ending.kind !== 'silent') return undefined;
  const sent = ended.at - time;
  const before = record.notes.findLast(
    ({ at, note }) => note.kind === 'request.sent' && note.stream === keptStream && at < sent,
  );
  if (before === undefined || sent - before.at < idleLimit) return undefined;
  const idle = Math.floor((sent - before.at) / minute);
  const every = idleLimit - minute;
  const keepaliveHelps =
    sendTestRequests(record, [{ host, target }], 2, { every, keepAlive: true }).failed === 0;
  return {
    subject: 'request',
    line: msg('idleConnection', addressOf(target), idle),
    chain: chainOf(requestLinks(request)),
    rule: sourceRule('R-N7', msg('ruleIdleConnection')),
    ...(keepaliveHelps && {
      youCan: [{ text: msg('sendKeepalives', every / minute) }],
    }),
  };
}

/** The links from the user's command to the end of the request. */
function requestLinks(request: Request): readonly ChainLink[] {
  const { ended, host, target, time, origin } = request;
  if (time === undefined) return origin();
  const sentence = msg('requestEnded', addressOf(target), outcomeText(request), duration(time, 2));
  return [...origin(), linkAt(ended, 'request', sentence, { from: host })];
}

/** Finds the cause in the run as it was when the request ended. Only the advice comes from the present. */
function explainOutcome(record: RunRecord, request: Request): Draft {
  const { ending, target } = request;
  const outcome = msg('requestOutcome', addressOf(target), outcomeText(request));
  const base = { subject: 'request', chain: chainOf(requestLinks(request)) };
  if (!hasFailed(record, request)) return { ...base, line: msg('sentence', outcome) };
  const incident = new Incident(record, request);
  const { past } = incident;
  const broken = brokenHopOf(past, request);
  if (broken !== undefined) return explainHop(incident, broken, outcome);
  const service = serviceOf(past, target);
  const found =
    explainHostsEntry(past, request, outcome) ??
    explainForeignAddress(past, request, outcome) ??
    explainRefusal(past, request, outcome) ??
    explainAborted(incident, outcome) ??
    explainHostMode(past, request, service, outcome) ??
    explainErrorResponse(past, request, outcome) ??
    explainOutage(incident, outcome) ??
    explainUnknownName(past, request, service, outcome) ??
    // Blame an unpublished port only if no service publishes it now either.
    (serviceOf(record, target) ? undefined : explainClosedPort(past, request, service, outcome));
  if (found !== undefined) {
    const draft = { ...base, ...found, chain: chainOf([...found.chain, ...base.chain]) };
    const lacksNeed = found.chain.some(({ sentence }) => sentence.id === 'imageWaitsForDependency');
    return service && lacksNeed ? withNeeds(past, service, outcome, draft) : draft;
  }
  const client = target.kind === 'container' ? past.taskOf(target.taskId) : undefined;
  const noSharedNetwork =
    client && service && ending.kind === 'unknown' ? networkGap(past, client, service) : undefined;
  if (client !== undefined && noSharedNetwork !== undefined) {
    const areSpecsUnchanged = [client.serviceId, service?.id ?? ''].every((id) => incident.hasSameSpec(id));
    return {
      ...base,
      line: msg('because', outcome, msg('shareNoNetwork')),
      chain: chainOf([...specLinks(past, client).slice(0, 1), ...base.chain, noSharedNetwork.link]),
      rule: nameRule,
      ...(areSpecsUnchanged && noSharedNetwork.youCan !== undefined && { youCan: noSharedNetwork.youCan }),
    };
  }
  const fault = incident.networkFault();
  if (fault !== undefined) {
    const { text, chain, ...notes } = fault;
    return {
      ...base,
      ...notes,
      line: fitLine(msg('because', outcome, text), msg('sentence', outcome)),
      chain: chainOf([...chain, ...base.chain]),
    };
  }
  return explainByService(incident, service, outcome);
}

/** Explains a connection that a node refused because no service publishes the port. Undefined in any other case. */
function explainClosedPort(
  record: RunRecord,
  { ending, target }: Request,
  service: Service | undefined,
  outcome: Message,
): Pick<Draft, 'line' | 'chain'> | undefined {
  if (
    ending.kind !== 'refused' ||
    target.kind !== 'port' ||
    service !== undefined ||
    record.nodeId(target.host) === undefined
  )
    return undefined;
  const { clause, chain } = publication(record, target.port, 'tcp');
  return { line: fitLine(msg('because', outcome, clause), msg('sentence', clause)), chain };
}

/** Explains a request to a machine that was down. Undefined unless it is still down for the same reason. */
function explainOutage(
  { record, request: { target, ended } }: Incident,
  outcome: Message,
): Pick<Draft, 'line' | 'chain'> | undefined {
  if (target.kind !== 'port' || record.world.isUp(target.host)) return undefined;
  const outage = currentOutage(record, target.host);
  if (outage?.cause === undefined || !record.isBefore(outage.cause.event.seq, ended.seq)) return undefined;
  return {
    line: msg('because', outcome, msg('about', target.host, outage.text)),
    chain: [outage.cause.link],
  };
}

/** Explains a failure by the service's problem if that persists, and otherwise by replaying the run. */
function explainByService(incident: Incident, service: Service | undefined, outcome: Message): Draft {
  const { past, request } = incident;
  const retry = incident.retry();
  const trouble = service && incident.troubleOf(service);
  const lasting = service && trouble && retry !== 'succeeds' ? incident.lasting(service, trouble) : undefined;
  if (lasting !== undefined) {
    const line = fitLine(msg('lead', outcome, lasting.line), msg('sentence', outcome));
    const details = [...(line.id === 'lead' ? [] : [lasting.line]), ...(lasting.details ?? [])];
    return { ...lasting, subject: 'request', line, ...(details.length > 0 && { details }) };
  }
  const { line, chain, ...notes } = pastCausesOf(past, request, trouble?.chain);
  // For a timeout, cite the service's problem only if it shares a cause that the replays found: a task that
  // is missing elsewhere does not make a request time out.
  const isRelated =
    chain.length === 0 ||
    request.ending.kind !== 'silent' ||
    trouble?.chain.some((link) => chain.some(({ event }) => event === link.event));
  const related = isRelated ? trouble : undefined;
  const verdict =
    retry === undefined ? 'sentence' : retry === 'succeeds' ? 'wouldSucceedNow' : 'wouldFailAgain';
  return {
    subject: 'request',
    line: line(outcome, retry === 'succeeds') ?? msg(verdict, outcome),
    chain: chainAround(chain, related?.chain ?? [], requestLinks(request)),
    ...(related?.rule && { rule: related.rule }),
    ...notes,
  };
}

/** Builds a chain from the causes and the end of the request, plus as many of the latest details as fit. */
function chainAround(
  causes: readonly ChainLink[],
  details: readonly ChainLink[],
  ofRequest: readonly ChainLink[],
): readonly ChainLink[] {
  const [first] = causes;
  if (first === undefined) return chainOf([...details, ...ofRequest]);
  const isNew = (link: ChainLink, i: number) =>
    link.at >= first.at &&
    causes.every(({ event }) => event !== link.event) &&
    details.slice(i + 1).every(({ sentence }) => !equalData(sentence, link.sentence));
  const others = details.filter(isNew).toReversed();
  const ranked = [
    ...ofRequest.slice(-1),
    ...causes.toReversed(),
    ...others.filter(isUserCause),
    ...others,
    ...ofRequest.toReversed(),
  ];
  const kept = new Set([...new Set(ranked)].slice(0, maxLinks));
  return chainOf([...causes, ...details, ...ofRequest].filter((link) => kept.has(link)));
}

/** Names the hop at which the request failed, and adds what was wrong with the service or network there. */
function explainHop(incident: Incident, { hop, reason, link, rule }: BrokenHop, outcome: Message): Draft {
  const { past, request } = incident;
  const service = serviceAnswering(past.state(), hop.service);
  const trouble = service && incident.troubleOf(service);
  const lasting = service && trouble && incident.lasting(service, trouble);
  // Prefer lasting trouble, then a firewall or MTU that lost the request. If there is neither, replay.
  const fault = lasting === undefined && hop.problem === 'no answer' ? incident.networkFault() : undefined;
  const replays = lasting || fault ? undefined : pastCausesOf(past, request, trouble?.chain);
  const changes = service && hop.problem === 'stale address' ? changesBefore(past, service, request) : [];
  const ofRequest = requestLinks(request);
  const route = ofRequest.toSpliced(-1, 0, link);
  const cited = rule ?? lasting?.rule ?? fault?.rule ?? replays?.rule;
  return {
    ...lasting,
    ...(lasting && { details: [lasting.line, ...(lasting.details ?? [])] }),
    ...(fault?.youCan && { youCan: fault.youCan }),
    ...(cited && { rule: cited }),
    ...(replays?.ifOnly && { ifOnly: replays.ifOnly }),
    subject: 'request',
    line: fitLine(msg('because', outcome, reason), msg('sentence', reason)),
    chain: chainAround(replays?.chain ?? [], (lasting ?? fault ?? trouble)?.chain ?? changes, route),
  };
}

/** Explains a failed DNS lookup if nothing has the name, or if a standalone container is involved. */
function explainUnknownName(
  record: RunRecord,
  { ending, target }: Request,
  service: Service | undefined,
  outcome: Message,
): Pick<Draft, 'line' | 'chain' | 'rule'> | undefined {
  if (ending.kind !== 'unknown' || target.kind !== 'container') return undefined;
  const because = (reason: Message, chain: readonly ChainLink[] = []) => ({
    line: fitLine(msg('because', outcome, reason), msg('sentence', outcome)),
    chain,
    rule: nameRule,
  });
  const server = service === undefined ? findStandalone(record, target.to) : undefined;
  if (service === undefined && server === undefined) {
    return isAnyName(record, target.to) ? undefined : because(msg('nothingHasName'));
  }
  if (
    server !== undefined &&
    containerOf(record.world, server.host, server.container.key)?.phase !== 'running'
  ) {
    return because(msg('targetDoesNotRun', target.to), explainStandalone(record, server).chain);
  }
  const client = record.standalone.get(target.taskId)?.container;
  if (client === undefined && server === undefined) return undefined;
  const targetsOf = (spec: TaskSpec | undefined) => (spec?.networks ?? []).map((network) => network.target);
  const idsOf = ({ networks }: Container) =>
    networks.filter(({ name }) => name !== 'bridge').map(({ networkId }) => networkId);
  const clientNetworks = client ? idsOf(client) : targetsOf(record.taskOf(target.taskId)?.spec);
  const serverNetworks = server ? idsOf(server.container) : targetsOf(service?.spec.task);
  return clientNetworks.some((id) => serverNetworks.includes(id))
    ? undefined
    : because(msg('shareNoNamedNetwork'));
}

/** The causes of the last change to the service's tasks before the request ended. */
function changesBefore(record: RunRecord, { id }: Service, { ended }: Request): readonly ChainLink[] {
  const last = record
    .changesOf('task')
    .findLast((change) => record.isBefore(change.seq, ended.seq) && taskOf(change).serviceId === id);
  return causesOf(record, last);
}

function serviceOf(record: RunRecord, target: Target): Service | undefined {
  if (target.kind === 'container') return serviceAnswering(record.state(), target.to);
  return publisherOf(record, target.port, 'tcp');
}
