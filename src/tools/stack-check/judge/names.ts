// Violations of the host names that a service connects to: a name does not resolve, or several stacks answer to it.

import { shareNetwork } from '../../../lab/observe/addresses.ts';
import type { Ambiguity, Dependency } from '../../project/services/dependencies.ts';
import { isStore } from '../../project/services/images.ts';
import { clusterOf, isLongRunning, type StackService } from '../../project/services/services.ts';
import { list, type Message, msg } from '../catalogue/message.ts';
import { acceptedGuess } from './guesses.ts';
import type { Subject, Violation } from './violation.ts';

export const nameJudges = [unreachableDependency, ambiguousName];

function unreachableDependency({ service, trial, all }: Subject): Violation | undefined {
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
  const place = cause[0] === 'environment' ? cause[1] : cause[0];
  return {
    name: 'no-shared-network',
    concern: 'answers',
    breaks: msg('cannotReach', service.name, other),
    why: msg('doesNotResolve', place ?? '', other),
    guesses: acceptedGuess(
      service,
      'no-shared-network',
      msg('connectsByName', service.name, other),
      `it does not connect to ${other}`,
    ),
    cause,
  };
}

interface AmbiguousName extends Pick<Dependency, 'host' | 'cause'>, Ambiguity {
  readonly meant: StackService;
}

/** Those of databases first. */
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

function ambiguousName({ service, trial, all }: Subject): Violation | undefined {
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
