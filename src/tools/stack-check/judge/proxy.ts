// Violations between a proxy and a service: labels that it does not read, networks that it is not on, stale addresses.

import { listOf } from '../../../lab/base/wording.ts';
import { second } from '../../../simulation/model/duration.ts';
import type { Correction } from '../../../simulation/model/proxy/types.ts';
import type { StackService } from '../../project/services/services.ts';
import { seconds } from '../report/format.ts';
import type { AddressObservation } from '../trials/address-observer.ts';
import { acceptedGuess, workersGuess } from './guesses.ts';
import { asksForContinuity, mayRestart } from './outage.ts';
import { allStoppedFirst } from './update.ts';
import type { Subject, Violation } from './violation.ts';

const serviceLabels = ['deploy', 'labels'];

export function ignoredLabels({ service, trial, all, swarm }: Subject): Violation | undefined {
  const { proxy, labels, isSeenLocally } = service.routing?.link ?? {};
  if (trial.group !== 'deploy') return undefined;
  const ignored = {
    name: 'proxy-ignores-labels',
    promise: 'answers',
    breaks: `${proxy} has no route to ${service.name}`,
  } as const;
  if (isSeenLocally) {
    const { allowedHosts: own, spec } = service;
    const isLocal = (host: string): boolean =>
      own.includes(host) && (own.length === 1 || spec.mode.kind === 'global');
    if (proxy === service.name || all.find(({ name }) => name === proxy)?.allowedHosts.every(isLocal))
      return undefined;
    const why = 'the labels are on its containers, which the proxy sees only on its own machine';
    return { ...ignored, why, cause: ['labels'], guesses: workersGuess(swarm) };
  }
  if (labels === undefined) return undefined;
  const { isOnContainers, mistake, unknownLabel, corrections } = labels.exposure;
  if (isOnContainers)
    return {
      ...ignored,
      why: 'the labels are on its containers, and in a swarm the proxy reads those under deploy',
      cause: ['labels'],
    };
  if (mistake === 'unknown label')
    return {
      ...ignored,
      why: `Traefik skips a service with a label that it does not know: ${unknownLabel}`,
      cause: serviceLabels,
      guesses: acceptedGuess(service, ignored.name, 'no newer Traefik has that label', 'Traefik knows it'),
    };
  if (mistake !== undefined) return { ...ignored, why: mistakes[mistake], cause: serviceLabels };
  const [correction] = corrections;
  return (
    correction && {
      ...ignored,
      why: lackText(correction),
      cause: serviceLabels,
      guesses:
        correction.reason === 'list in a rule'
          ? []
          : acceptedGuess(
              service,
              ignored.name,
              `its labels are meant for ${proxy}`,
              'another proxy serves it',
            ),
    }
  );
}

function lackText({ key, value, reason }: Correction): string {
  switch (reason) {
    case 'not enabled':
      return `exposedByDefault is off, so Traefik skips a service without the label ${key}=${value}`;
    case 'constraint':
      return `the constraints of Traefik skip a service without the label ${key}=${value}`;
    case 'entry point':
      return `${key} names no entry point that Traefik has`;
    case 'list in a rule':
      return `Traefik 3 rejects ${key}, which has several hosts or paths in one matcher`;
  }
}

const mistakes = {
  'no port':
    'in a swarm, Traefik skips a service without the label traefik.http.services.NAME.loadbalancer.server.port',
  'both prefixes': 'Traefik skips a service that has both traefik.docker.* and traefik.swarm.* labels',
  'no provider':
    'Traefik reads the labels of services only with --providers.swarm, or in version 2 with --providers.docker.swarmMode',
};

export function proxyNetwork({ service, trial }: Subject): Violation | undefined {
  const { name, routing } = service;
  const link = routing?.link;
  if (trial.group !== 'deploy' || link === undefined || link.addresses.every(({ isOwn }) => isOwn))
    return undefined;
  const { proxy, sharedNetworks, labels, byName } = link;
  const unreachable = {
    name: 'proxy-cannot-reach',
    promise: 'answers',
    breaks: `${proxy} cannot reach ${name}`,
  } as const;
  const guessed = (finding: Violation['name']) =>
    byName === undefined
      ? []
      : acceptedGuess(
          service,
          finding,
          `${proxy} sends its requests over a network of the swarm`,
          'it is reached in another way',
        );
  if (sharedNetworks.length === 0)
    return {
      ...unreachable,
      why: 'the two share no network',
      cause: ['networks'],
      guesses: guessed(unreachable.name),
    };
  if (labels === undefined || byName !== undefined) return undefined;
  const { candidates, exposure } = labels;
  const wrong = candidates.filter((each) => !sharedNetworks.includes(each));
  const named = listOf(exposure.networks);
  if (wrong.length === candidates.length)
    return {
      ...unreachable,
      why: `it is told to use the network ${named}, which the two do not share`,
      cause: serviceLabels,
    };
  if (wrong.length === 0) return undefined;
  const choice =
    exposure.networks.length === 0 ? 'no label that it reads names one' : `none of them is called ${named}`;
  return {
    name: 'proxy-wrong-network',
    promise: 'answers',
    breaks: `${proxy} may pick the wrong network for ${name}`,
    why: `${name} is on ${listOf(candidates)}, and ${choice}. Each poll picks one at random, and requests over ${listOf(wrong)} time out`,
    cause: serviceLabels,
  };
}

/** An update that has an outage anyway is judged for that. */
export function staleAddresses(
  service: StackService,
  addresses: readonly AddressObservation[],
): Violation | undefined {
  const { name, routing, spec, profile } = service;
  const { proxy, labels } = routing?.link ?? {};
  const [worst] = addresses.filter((each) => each.service === name).sort((a, b) => b.staleFor - a.staleFor);
  if (labels === undefined || !worst?.staleFor) return undefined;
  if (!asksForContinuity(service) || mayRestart(service) || allStoppedFirst(service)) return undefined;
  const mayOutlastPoll =
    (spec.task.container.stopGracePeriod ?? 10 * second) >= labels.interval &&
    profile.stated.stopsIn === undefined;
  return {
    name: 'stale-addresses',
    promise: 'change',
    breaks: `${worst.address} fails requests for ${seconds(worst.staleFor)} during an update of ${name}`,
    why: `${proxy} sends requests to the addresses of tasks, which it polls every ${seconds(labels.interval / second)}, so it still uses those of stopped tasks`,
    cause: serviceLabels,
    guesses: mayOutlastPoll
      ? acceptedGuess(
          service,
          'stale-addresses',
          `${name} accepts no request after its stop signal`,
          'it keeps serving until the next poll',
        )
      : [],
  };
}
