// Judges the link between a proxy and a service: the proxy may have no manager to ask, ignore the service's labels,
// lack its network, or keep stale addresses.

import type { Storage } from '../../../lab/observe/data/storage.ts';
import { second } from '../../../simulation/model/duration.ts';
import { settingsOf } from '../../../simulation/model/images/data-directory.ts';
import { rowOf } from '../../../simulation/model/images/image-profile.ts';
import type { Correction, RouterMistake } from '../../../simulation/model/proxy/types.ts';
import { keepsTaskAddresses } from '../../project/routes/file-routes.ts';
import type { ProxyLink } from '../../project/routes/proxies.ts';
import { certainRefusal } from '../../project/services/refusals.ts';
import type { StackService } from '../../project/services/services.ts';
import { list, type Message, msg } from '../catalogue/message.ts';
import type { AddressObservation } from '../trials/address-observer.ts';
import { acceptedGuess, stopsServingGuess, workersGuess } from './guesses.ts';
import { asksForContinuity, mayRestart } from './outage.ts';
import { allStoppedFirst } from './update.ts';
import type { ServiceTrial, Violation } from './violation.ts';

export const proxyJudges = [needsManager, ignoredLabels, proxyNetwork].map(
  (judge) => (subject: ServiceTrial) => behindAssumedProxy(judge(subject), subject.service, subject.all),
);

/** Adds a guess to a violation if the proxy is only assumed, because the real proxy may read the labels differently. */
export function behindAssumedProxy(
  violation: Violation | undefined,
  service: StackService,
  all: readonly StackService[],
): Violation | undefined {
  const isAssumed = all.find(({ name }) => name === service.routing?.link?.proxy)?.isAssumed;
  if (violation === undefined || !isAssumed || violation.guesses?.length) return violation;
  return {
    ...violation,
    guesses: acceptedGuess(service, violation.name, msg('proxyAsAssumed'), 'our proxy differs'),
  };
}

const serviceLabels = ['deploy', 'labels'];

/** Whether a service has a constraint that may select managers. Any label or hostname may, but a platform does not. */
function isPlaced({ spec }: StackService): boolean {
  return spec.task.placement.constraints.some((each) => !each.includes('node.platform.'));
}

/** The mount of the Docker socket, if the service needs a manager's socket but may run on any machine. */
export function unplacedSocket(service: StackService): Storage | undefined {
  const { profile, spec, storage, proxyFiles } = service;
  const settings = [settingsOf(spec.task.container), ...(proxyFiles?.settings ?? [])].join(' ');
  const { when, unless } = rowOf(profile).needsManager ?? {};
  if (isPlaced(service) || !when?.test(settings) || unless?.test(settings)) return undefined;
  return storage.find(({ source }) => source.endsWith('/docker.sock'));
}

function needsManager({ service, trial, swarm, all }: ServiceTrial): Violation | undefined {
  if (trial.group !== 'deploy' || swarm.workers === 0) return undefined;
  const { name, routing } = service;
  const violation = { name: 'needs-manager', concern: 'answers', guesses: workersGuess(swarm) } as const;
  const socketProxy = all.find((each) => each.name === routing?.socketProxy);
  if (socketProxy !== undefined && !isPlaced(socketProxy))
    return {
      ...violation,
      breaks: msg('blindOnWorker', socketProxy.name),
      why: msg('asksSocketProxy', name, socketProxy.name),
      cause: [],
    };
  const socket = unplacedSocket(service);
  if (socket === undefined) return undefined;
  return {
    ...violation,
    breaks: msg('blindOnWorker', name),
    why: msg('asksSocket'),
    cause: ['volumes', socket.target],
  };
}

function ignoredLabels({ service, trial, all, swarm }: ServiceTrial): Violation | undefined {
  const { proxy = '', labels, isSeenLocally } = service.routing?.link ?? {};
  const doesNotStart = all.some((each) => each.name === proxy && certainRefusal(each) !== undefined);
  if (trial.group !== 'deploy' || doesNotStart) return undefined;
  const ignored = {
    name: 'proxy-ignores-labels',
    concern: 'answers',
    breaks: msg('noRoute', proxy, service.name),
  } as const;
  if (isSeenLocally) {
    const { allowedHosts: own, spec } = service;
    const isLocal = (host: string): boolean =>
      own.includes(host) && (own.length === 1 || spec.mode.kind === 'global');
    if (proxy === service.name || all.find(({ name }) => name === proxy)?.allowedHosts.every(isLocal))
      return undefined;
    const why = msg('labelsSeenLocally');
    return { ...ignored, why, cause: ['labels'], guesses: workersGuess(swarm) };
  }
  const mistake = labels && labelMistake(service, proxy, labels);
  return mistake && { ...ignored, cause: serviceLabels, ...mistake };
}

type Mistake = Pick<Violation, 'why'> & Partial<Pick<Violation, 'cause' | 'guesses'>>;

function labelMistake(
  service: StackService,
  proxy: string,
  labels: NonNullable<ProxyLink['labels']>,
): Mistake | undefined {
  const { refusal, routerMistake, exposure, product } = labels;
  const {
    isOnContainers,
    mistake,
    unknownLabel = '',
    corrections: [correction],
  } = exposure;
  const guess = (text: Message, otherwise: string) =>
    acceptedGuess(service, 'proxy-ignores-labels', text, otherwise);
  if (refusal?.api === 'none') return { why: msg('noSocket', proxy) };
  if (refusal !== undefined) return { why: msg('oldApi', proxy, refusal.api, refusal.engine) };
  if (isOnContainers) return { why: msg('labelsOnContainers'), cause: ['labels'] };
  if (mistake === 'unknown label')
    return {
      why: msg('unknownLabel', unknownLabel),
      guesses: guess(msg('noNewerTraefik'), 'Traefik knows it'),
    };
  if (mistake === 'invalid template') return { why: msg('invalidTemplate', unknownLabel) };
  if (mistake === 'other version')
    return {
      why: msg('labelsOfOtherVersion', proxy, product === 'traefik-1'),
      guesses: guess(msg('labelsMeantFor', proxy), 'another proxy serves it'),
    };
  if (mistake === 'no port' && product === 'traefik-1') return { why: msg('noPortLabel', 'traefik.port') };
  if (mistake === 'no port')
    return { why: msg('noPortLabel', 'traefik.http.services.NAME.loadbalancer.server.port') };
  if (mistake !== undefined) return { why: msg(mistakes[mistake]) };
  if (correction?.reason === 'list in a rule') return { why: lackText(correction) };
  if (correction !== undefined)
    return {
      why: lackText(correction),
      guesses: guess(msg('labelsMeantFor', proxy), 'another proxy serves it'),
    };
  if (routerMistake === undefined) return undefined;
  const { kind, name } = routerMistake;
  const [, provider] = name.split('@');
  if (provider !== undefined) return { why: msg('providerIsOff', name, provider) };
  const why = msg(routerMistakes[kind], name);
  if (kind !== 'no middleware' && kind !== 'no service') return { why };
  return { why, guesses: guess(msg('definedNowhereElse', name), 'another stack defines it') };
}

const routerMistakes = {
  'invalid rule': 'invalidRule',
  'several services': 'severalPools',
  'no middleware': 'noMiddleware',
  'no service': 'noPool',
  conflict: 'middlewareConflict',
  'shared service': 'sharedPool',
} as const satisfies Record<RouterMistake['kind'], string>;

function lackText({ key, value, reason }: Correction): Message {
  switch (reason) {
    case 'not enabled':
      return msg('notEnabled', `${key}=${value}`);
    case 'constraint':
      return msg('proxyConstraint', `${key}=${value}`);
    case 'entry point':
      return msg('noEntryPoint', key);
    case 'list in a rule':
      return msg('listInRule', key);
  }
}

const mistakes = {
  'both prefixes': 'bothPrefixes',
  'no provider': 'noProvider',
} as const;

function proxyNetwork({ service, trial }: ServiceTrial): Violation | undefined {
  const { name, routing } = service;
  const link = routing?.link;
  if (trial.group !== 'deploy' || link === undefined || link.addresses.every(({ isOwn }) => isOwn))
    return undefined;
  const { proxy, sharedNetworks, labels, byName } = link;
  const unreachable = {
    name: 'proxy-cannot-reach',
    concern: 'answers',
    breaks: msg('cannotReach', proxy, name),
  } as const;
  const guessed = (finding: Violation['name']) =>
    byName === undefined && !labels?.exposure.routers.some(({ isByName }) => isByName)
      ? []
      : acceptedGuess(service, finding, msg('usesSwarmNetwork', proxy), 'it is reached in another way');
  if (sharedNetworks.length === 0)
    return {
      ...unreachable,
      why: msg('noSharedNetwork'),
      cause: ['networks'],
      guesses: guessed(unreachable.name),
    };
  if (labels === undefined || labels.exposure.routers.every(({ isByName }) => isByName)) return undefined;
  if (labels.exposure.mistake === 'other version') return undefined;
  const { candidates, exposure } = labels;
  const wrong = candidates.filter((each) => !sharedNetworks.includes(each));
  const named = list(exposure.networks);
  if (wrong.length === candidates.length)
    return {
      ...unreachable,
      why: msg('toldOtherNetwork', named),
      cause: serviceLabels,
    };
  if (wrong.length === 0) return undefined;
  return {
    name: 'proxy-wrong-network',
    concern: 'answers',
    breaks: msg('wrongNetwork', proxy, name),
    why: msg(
      'randomNetwork',
      name,
      list(candidates),
      exposure.networks.length === 0 ? '' : named,
      list(wrong),
    ),
    cause: serviceLabels,
  };
}

/** Finds an address that stays down after an update, because its proxy resolved the tasks' IPs only at startup. */
export function staticUpstream(
  service: StackService,
  addresses: readonly AddressObservation[],
  all: readonly StackService[],
): Violation | undefined {
  const { name } = service;
  const isKept = (entry: string): boolean =>
    keepsTaskAddresses(all.find((each) => each.name === entry)?.routing?.resolvesOnce ?? [], service);
  const down = addresses.find((each) => each.service === name && each.staysDown && isKept(each.entry));
  if (down === undefined) return undefined;
  return {
    name: 'stale-addresses',
    concern: 'change',
    breaks: msg('downAfterUpdate', down.address, name),
    why: msg('resolvedOnce', down.entry, name),
    cause: ['deploy', 'endpoint_mode'],
  };
}

/** Finds requests that a proxy sends to stopped tasks. Skips an update that has an outage anyway. */
export function staleAddresses(
  service: StackService,
  addresses: readonly AddressObservation[],
): Violation | undefined {
  const { name, routing } = service;
  const { proxy = '', labels } = routing?.link ?? {};
  const [worst] = addresses.filter((each) => each.service === name).sort((a, b) => b.staleFor - a.staleFor);
  if (labels === undefined || !worst?.staleFor) return undefined;
  if (!asksForContinuity(service) || mayRestart(service) || allStoppedFirst(service)) return undefined;
  return {
    name: 'stale-addresses',
    concern: 'change',
    breaks: msg('failsInUpdate', worst.address, worst.failsFor, name, worst.staleFor),
    why: msg('staleAddresses', proxy, labels.interval / second),
    cause: serviceLabels,
    guesses: stopsServingGuess(service, labels.interval),
  };
}
