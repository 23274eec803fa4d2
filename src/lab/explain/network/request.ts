// Explains the last request that failed, or the last request if none did. The cause is the network, the
// service, or an expired idle connection.

import type { Container } from '../../../simulation/agent/container.ts';
import { pause } from '../../../simulation/agent/lifecycle.ts';
import type { Target } from '../../../simulation/cluster/traffic/requests.ts';
import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import { minute, second } from '../../../simulation/model/duration.ts';
import type { Service } from '../../../simulation/model/objects.ts';
import type { TaskSpec } from '../../../simulation/model/spec.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { currentOutage } from '../causes/availability.ts';
import { causesOf } from '../causes/causes.ts';
import { addressOf } from '../causes/command-text.ts';
import { rootLink } from '../causes/links.ts';
import { specLinks } from '../causes/origins.ts';
import type { Diagnosis, Step } from '../diagnosis.ts';
import { chainOf } from '../explanation.ts';
import { duration, fitLine } from '../phrases.ts';
import { containerOf, type RunRecord } from '../record.ts';
import { convergedRule, explainService } from '../services/service.ts';
import { explainStandalone, findStandalone } from '../tasks/container.ts';
import { explainAborted } from './aborted.ts';
import { type BrokenHop, brokenHopOf } from './broken-hop.ts';
import { nameRule, networkGap, serviceNamed } from './dependencies.ts';
import { explainErrorResponse } from './error-response.ts';
import { diagnoseNetworkFault, isSuccess, sendTestRequests } from './network-faults.ts';
import { explainByPastCauses } from './past-causes.ts';
import { type Request, requestsOf } from './recorded-requests.ts';
import { explainHostMode, explainRefusal } from './refusal.ts';

/** A connection to a virtual IP expires after this long without a packet (R-N7). */
const idleLimit = 900 * second;
/** How many test requests are sent for a diagnosis. */
const trials = 8;

/** Returns undefined if no request has finished. */
export function explainRequest(record: RunRecord): Diagnosis | undefined {
  const requests = requestsOf(record);
  const request = requests.findLast((each) => hasFailed(record, each)) ?? requests.at(-1);
  if (request === undefined) return undefined;
  return explainIdle(record, request) ?? explainByRetrying(record, request);
}

/** A 404 is an answer, unless it comes from a proxy without a route. */
function hasFailed(record: RunRecord, request: Request): boolean {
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
function explainIdle(record: RunRecord, request: Request): Diagnosis | undefined {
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
    chain: chainOf(ownLinks(request)),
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

/** The links from the user's command to the end of the request. */
function ownLinks(request: Request): readonly Step[] {
  const { ended, host, target, time, origin } = request;
  if (time === undefined) return origin();
  const sentence = msg('requestEnded', addressOf(target), outcomeText(request), duration(time, 2));
  return [...origin(), { at: ended.at, actor: 'request', sentence, facts: { from: host }, event: ended.seq }];
}

/** Diagnoses a failed request by sending it again in a copy of the world. */
function explainByRetrying(record: RunRecord, request: Request): Diagnosis {
  const { ending, target } = request;
  const outcome = msg('requestOutcome', addressOf(target), outcomeText(request));
  const base = { subject: 'request', chain: chainOf(ownLinks(request)) };
  if (!hasFailed(record, request)) return { ...base, line: msg('sentence', outcome) };
  const broken = brokenHopOf(record, request);
  if (broken !== undefined) return explainHop(record, request, broken, outcome);
  const service = serviceOf(record, target);
  const found =
    explainRefusal(record, request, outcome) ??
    explainAborted(record, request, outcome) ??
    explainHostMode(record, request, service, outcome) ??
    explainErrorResponse(record, request, outcome);
  if (found !== undefined) return { ...base, ...found, chain: chainOf([...found.chain, ...base.chain]) };
  const outage =
    target.kind === 'port' && !record.world.isUp(target.host) && currentOutage(record, target.host);
  if (outage && outage.cause !== undefined && record.isBefore(outage.cause.event.seq, request.ended.seq)) {
    const line = msg('because', outcome, msg('about', target.host, outage.text));
    return { ...base, line, chain: chainOf([outage.cause.link, ...base.chain]) };
  }
  const unknownName = explainUnknownName(record, request, service, outcome);
  if (unknownName !== undefined)
    return { ...base, ...unknownName, chain: chainOf([...unknownName.chain, ...base.chain]) };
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
  const replayed = worldWithClient(record, request);
  const fault = diagnoseNetworkFault(record, [request], trials, replayed, ending.kind === 'unknown');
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
  const canRetry = replayed === record.world;
  const retried = canRetry ? sendTestRequests(record, [request], trials) : undefined;
  const isAnswered = retried?.failed === 0 && retried.errors === 0;
  // A service with nothing wrong does not explain a failed request.
  const why = service && !isAnswered ? explainService(record, service) : undefined;
  if (why === undefined || why.rule?.reference === convergedRule) {
    const past = explainByPastCauses(record, request, outcome, isAnswered);
    if (past !== undefined) return { ...base, ...past, chain: chainOf([...past.chain, ...base.chain]) };
    return {
      ...base,
      line: isAnswered
        ? msg('wouldSucceedNow', outcome)
        : msg(canRetry ? 'wouldFailAgain' : 'sentence', outcome),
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

/** Names the hop, and adds what is wrong with the service or the network there. */
function explainHop(record: RunRecord, request: Request, broken: BrokenHop, outcome: Message): Diagnosis {
  const { hop, reason, links, rule } = broken;
  const service = serviceNamed(record, hop.service);
  const state = service && explainService(record, service);
  const why = state?.rule?.reference === convergedRule ? undefined : state;
  const fault =
    hop.problem === 'no answer'
      ? diagnoseNetworkFault(record, [request], trials, worldWithClient(record, request))
      : undefined;
  const changes = service && hop.problem === 'stale address' ? changesBefore(record, service, request) : [];
  const own = ownLinks(request);
  const past = why || fault ? undefined : explainByPastCauses(record, request, outcome, false);
  const causes = why?.chain ??
    fault?.causes.map((cause) => rootLink(record, cause)) ?? [...(past?.chain ?? []), ...changes];
  return {
    ...(why ?? (fault && { rule: fault.rule, youCan: fault.youCan })),
    ...(rule && { rule }),
    ...(past?.ifOnly && { ifOnly: past.ifOnly }),
    subject: 'request',
    line: fitLine(msg('because', outcome, reason), msg('sentence', reason)),
    chain: chainOf([...causes, ...own.slice(0, -1), ...links, ...own.slice(-1)]),
  };
}

/**
 * A world from which a request can be sent again: the present one or, if its container has ended since, a copy of
 * the past in which that container is paused, so that it stays.
 */
function worldWithClient(record: RunRecord, { host, target, ended }: Request): SwarmWorld {
  if (target.kind === 'port' || containerOf(record.world, host, target.taskId)?.phase === 'running')
    return record.world;
  const past = record.worldAfter(record.previous(ended.seq));
  const client = containerOf(past, host, target.taskId);
  if (client !== undefined) pause(client);
  return past;
}

/** A name that does not resolve because nothing has it, or because a standalone container is involved. */
function explainUnknownName(
  record: RunRecord,
  { ending, target }: Request,
  service: Service | undefined,
  outcome: Message,
): Pick<Diagnosis, 'line' | 'chain' | 'rule'> | undefined {
  if (ending.kind !== 'unknown' || target.kind !== 'container') return undefined;
  const because = (reason: Message, chain: readonly Step[] = []) => ({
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
  const own = client ? idsOf(client) : targetsOf(record.taskOf(target.taskId)?.spec);
  const theirs = server ? idsOf(server.container) : targetsOf(service?.spec.task);
  return own.some((id) => theirs.includes(id)) ? undefined : because(msg('shareNoNamedNetwork'));
}

/** Whether a name is or was that of a task's container, a hostname, an alias, or that of a removed service. */
function isAnyName(record: RunRecord, dnsName: string): boolean {
  const [name = ''] = dnsName
    .toLowerCase()
    .replace(/^tasks\./, '')
    .split('.');
  const ofTasks = record.changesOf('task').flatMap(({ event }) => {
    if (event.action === 'remove') return [];
    const { serviceAnnotations, spec, status } = event.after;
    return [
      serviceAnnotations.name,
      spec.container.hostname,
      status.container?.id.slice(0, 12),
      ...spec.networks.flatMap(({ aliases }) => aliases),
    ];
  });
  const ofContainers = record.standalone.all.flatMap(({ container: { config, hostname, networks } }) => [
    config.name,
    hostname,
    ...networks.flatMap(({ aliases }) => aliases),
  ]);
  return [...ofTasks, ...ofContainers].some((each) => each?.toLowerCase() === name || each?.includes('{{'));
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
