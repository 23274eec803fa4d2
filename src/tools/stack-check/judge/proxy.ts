// Violations between a proxy and a service: labels that it does not read, networks that it is not on, stale addresses.

import { second } from '../../../simulation/model/duration.ts';
import type { Correction } from '../../../simulation/model/proxy/types.ts';
import type { StackService } from '../../project/services/services.ts';
import { list, type Message, msg } from '../catalogue/message.ts';
import type { AddressObservation } from '../trials/address-observer.ts';
import { acceptedGuess, workersGuess } from './guesses.ts';
import { asksForContinuity, mayRestart } from './outage.ts';
import { allStoppedFirst } from './update.ts';
import type { Subject, Violation } from './violation.ts';

const serviceLabels = ['deploy', 'labels'];

export function ignoredLabels({ service, trial, all, swarm }: Subject): Violation | undefined {
  const { proxy = '', labels, isSeenLocally } = service.routing?.link ?? {};
  if (trial.group !== 'deploy') return undefined;
  const ignored = {
    name: 'proxy-ignores-labels',
    promise: 'answers',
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
  if (labels === undefined) return undefined;
  const { isOnContainers, mistake, unknownLabel, corrections } = labels.exposure;
  if (isOnContainers)
    return {
      ...ignored,
      why: msg('labelsOnContainers'),
      cause: ['labels'],
    };
  if (mistake === 'unknown label')
    return {
      ...ignored,
      why: msg('unknownLabel', unknownLabel ?? ''),
      cause: serviceLabels,
      guesses: acceptedGuess(service, ignored.name, msg('noNewerTraefik'), 'Traefik knows it'),
    };
  if (mistake !== undefined) return { ...ignored, why: msg(mistakes[mistake]), cause: serviceLabels };
  const [correction] = corrections;
  return (
    correction && {
      ...ignored,
      why: lackText(correction),
      cause: serviceLabels,
      guesses:
        correction.reason === 'list in a rule'
          ? []
          : acceptedGuess(service, ignored.name, msg('labelsMeantFor', proxy), 'another proxy serves it'),
    }
  );
}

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
  'no port': 'noPortLabel',
  'both prefixes': 'bothPrefixes',
  'no provider': 'noProvider',
} as const;

export function proxyNetwork({ service, trial }: Subject): Violation | undefined {
  const { name, routing } = service;
  const link = routing?.link;
  if (trial.group !== 'deploy' || link === undefined || link.addresses.every(({ isOwn }) => isOwn))
    return undefined;
  const { proxy, sharedNetworks, labels, byName } = link;
  const unreachable = {
    name: 'proxy-cannot-reach',
    promise: 'answers',
    breaks: msg('cannotReach', proxy, name),
  } as const;
  const guessed = (finding: Violation['name']) =>
    byName === undefined
      ? []
      : acceptedGuess(service, finding, msg('usesSwarmNetwork', proxy), 'it is reached in another way');
  if (sharedNetworks.length === 0)
    return {
      ...unreachable,
      why: msg('noSharedNetwork'),
      cause: ['networks'],
      guesses: guessed(unreachable.name),
    };
  if (labels === undefined || byName !== undefined) return undefined;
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
    promise: 'answers',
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

/** An update that has an outage anyway is judged for that. */
export function staleAddresses(
  service: StackService,
  addresses: readonly AddressObservation[],
): Violation | undefined {
  const { name, routing, spec, profile } = service;
  const { proxy = '', labels } = routing?.link ?? {};
  const [worst] = addresses.filter((each) => each.service === name).sort((a, b) => b.staleFor - a.staleFor);
  if (labels === undefined || !worst?.staleFor) return undefined;
  if (!asksForContinuity(service) || mayRestart(service) || allStoppedFirst(service)) return undefined;
  const mayOutlastPoll =
    (spec.task.container.stopGracePeriod ?? 10 * second) >= labels.interval &&
    profile.stated.stopsIn === undefined;
  return {
    name: 'stale-addresses',
    promise: 'change',
    breaks: msg('failsInUpdate', worst.address, worst.staleFor, name),
    why: msg('staleAddresses', proxy, labels.interval / second),
    cause: serviceLabels,
    guesses: mayOutlastPoll
      ? acceptedGuess(
          service,
          'stale-addresses',
          msg('stopsServing', name),
          'it keeps serving until the next poll',
        )
      : [],
  };
}
