// Finds a host name that the services of several stacks answer to.

import type { Ambiguity, Dependency } from '../../project/services/dependencies.ts';
import { isStore } from '../../project/services/images.ts';
import { clusterOf, isLongRunning, type StackService } from '../../project/services/services.ts';
import { list, type Message, msg } from '../catalogue/message.ts';
import { acceptedGuess } from './guesses.ts';
import type { Subject, Violation } from './violation.ts';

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

export function ambiguousName({ service, trial, all }: Subject): Violation | undefined {
  const [found] = trial.group === 'deploy' ? ambiguousNames(service, all) : [];
  if (found === undefined) return undefined;
  const { meant, host, cause, network, services } = found;
  const isSameNetwork = services.includes(meant.name);
  const isCertain =
    isSameNetwork && isStore(meant.profile) && cause[0] !== 'depends_on' && !service.hasGuessedNetwork;
  return {
    name: 'ambiguous-name',
    promise: 'answers',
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
