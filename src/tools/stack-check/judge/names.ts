// Judges the host names that a service connects to: a name may not resolve, or several stacks may answer to it.

import { shareNetwork } from '../../../lab/observe/addresses.ts';
import { isStore } from '../../../lab/observe/data/storage.ts';
import { stackOf } from '../../../simulation/model/images/service-profile.ts';
import {
  type Ambiguity,
  type Dependency,
  hostNamesOf,
  referencesOf,
} from '../../project/services/dependencies.ts';
import { clusterOf, isLongRunning, type StackService } from '../../project/services/services.ts';
import { list, type Message, msg } from '../catalogue/message.ts';
import { acceptedGuess } from './guesses.ts';
import type { ServiceTrial, Violation } from './violation.ts';

export const nameJudges = [unreachableDependency, ignoredContainerName, ambiguousName];

function unreachableDependency({ service, trial, all }: ServiceTrial): Violation | undefined {
  if (trial.group !== 'deploy') return undefined;
  // `depends_on` may only state an order, unless nothing at all can reach the other service.
  const isIsolated = ({ name, spec, port }: StackService): boolean =>
    port === undefined && all.every((other) => other.name === name || !shareNetwork(spec, other.spec));
  const unreachable = service.dependencies.find(
    ({ service: name, cause, sharesNetwork }) =>
      !sharesNetwork &&
      (cause[0] !== 'depends_on' ||
        all.some((other) => other.name === name && isStore(other.profile) && isIsolated(other))),
  );
  if (unreachable === undefined) return undefined;
  const { service: other, cause } = unreachable;
  return {
    name: 'no-shared-network',
    concern: 'answers',
    breaks: msg('cannotReach', service.name, other),
    why: msg('doesNotResolve', placeOf(cause), other),
    guesses: acceptedGuess(
      service,
      'no-shared-network',
      msg('connectsByName', service.name, other),
      `it does not connect to ${other}`,
    ),
    cause,
  };
}

/** The variable, or else the key of the stack file. */
function placeOf([key = '', variable = '']: Dependency['cause']): string {
  return key === 'environment' ? variable : key;
}

interface UsedName extends Pick<Dependency, 'host' | 'cause'> {
  readonly meant: StackService;
}

/** The first host name in a service's settings that is a `container_name`, which only Docker Compose resolves. */
function usedContainerName(service: StackService, all: readonly StackService[]): UsedName | undefined {
  // The hostname of a container resolves too (R-N11).
  const answersTo = (other: StackService, host: string): boolean =>
    hostNamesOf(other).has(host) || other.spec.task.container.hostname === host;
  for (const { host, cause } of referencesOf(service.spec)) {
    const meant = all.find((other) => other.name !== service.name && other.containerName === host);
    // A name with a dot may be in the public DNS.
    if (meant === undefined || host.includes('.')) continue;
    if (!all.some((other) => answersTo(other, host))) return { meant, host, cause };
  }
  return undefined;
}

function ignoredContainerName({ service, trial, all }: ServiceTrial): Violation | undefined {
  const found = trial.group === 'deploy' ? usedContainerName(service, all) : undefined;
  if (found === undefined) return undefined;
  const { meant, host, cause } = found;
  return {
    name: 'container-name',
    concern: 'answers',
    breaks: msg('cannotReach', service.name, meant.name),
    why: msg('onlyContainerName', placeOf(cause), host, meant.name),
    guesses: acceptedGuess(
      service,
      'container-name',
      msg('connectsByName', service.name, meant.name),
      `it does not connect to ${host}`,
    ),
    cause,
  };
}

export function containerNameAdvice(
  service: StackService,
  all: readonly StackService[],
): Message | undefined {
  const found = usedContainerName(service, all);
  if (found === undefined) return undefined;
  const { meant, host } = found;
  const isSameStack = stackOf(meant.spec) === stackOf(service.spec);
  return msg('useServiceName', host, isSameStack ? meant.key : meant.fullName);
}

type AmbiguousName = UsedName & Ambiguity;

/** Lists the names of databases first. */
function ambiguousNames(
  { dependencies }: StackService,
  all: readonly StackService[],
): readonly AmbiguousName[] {
  const found = dependencies.flatMap(({ service, host, cause, ambiguity }) => {
    const meant = all.find(({ name }) => name === service);
    if (meant === undefined || ambiguity === undefined) return [];
    // `depends_on` may only state an order.
    if (cause[0] === 'depends_on' && !isStore(meant.profile)) return [];
    const members = clusterOf(meant, all);
    const isStranger = (other: StackService): boolean =>
      ambiguity.services.includes(other.name) && isLongRunning(other) && !members.includes(other);
    return all.some(isStranger) ? { meant, host, cause, ...ambiguity } : [];
  });
  return found.toSorted((a, b) => Number(isStore(b.meant.profile)) - Number(isStore(a.meant.profile)));
}

function ambiguousName({ service, trial, all }: ServiceTrial): Violation | undefined {
  const [found] = trial.group === 'deploy' ? ambiguousNames(service, all) : [];
  if (found === undefined) return undefined;
  const { meant, host, cause, network, services } = found;
  const isSameNetwork = services.includes(meant.name);
  const isCertain =
    isSameNetwork && isStore(meant.profile) && cause[0] !== 'depends_on' && !service.hasGuessedNetwork;
  return {
    name: 'ambiguous-name',
    concern: 'answers',
    breaks: msg('reachesWrongService', service.name, host),
    why: msg('sharedName', host, network, list(services, 6), isSameNetwork),
    guesses: isCertain
      ? []
      : acceptedGuess(
          service,
          'ambiguous-name',
          msg('connectsByName', service.name, meant.name),
          `it does not connect to ${host}`,
        ),
    cause,
  };
}

export function nameAdvice(service: StackService, all: readonly StackService[]): Message | undefined {
  const [found] = ambiguousNames(service, all);
  return found && msg('useFullName', found.host, found.meant.fullName);
}
