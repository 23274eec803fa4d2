// Finds a route to a port on which a well-known image does not listen. Simulated programs answer on any port, so no
// trial shows it.

import { mayConfigurePorts } from '../../../simulation/agent/commands/listening.ts';
import type { StackService } from '../../project/services/services.ts';
import { list, msg } from '../catalogue/message.ts';
import { acceptedGuess } from './guesses.ts';
import type { ServiceTrial, Violation } from './violation.ts';

/** The port that its labels name, if all of them miss the server's ports, and nothing may configure those. */
export function closedPort({ profile, spec, hasEnvFile, routing }: StackService): number | undefined {
  const { command, args, configs, secrets, mounts, env } = spec.task.container;
  const usual = profile.build?.ports ?? [];
  const isConfigured =
    hasEnvFile ||
    profile.isRebuilt ||
    profile.stated.base !== undefined ||
    command.length + args.length + configs.length + secrets.length > 0 ||
    mayConfigurePorts(mounts, env);
  const wanted =
    routing?.link?.labels?.exposure.pools.map(({ port }) => port).filter((port) => port > 0) ?? [];
  const isRouted = routing?.link?.addresses.some(({ isOwn }) => !isOwn);
  return isConfigured || !isRouted || usual.length === 0 || wanted.some((port) => usual.includes(port))
    ? undefined
    : wanted[0];
}

export function wrongPort({ service, trial }: ServiceTrial): Violation | undefined {
  const port = trial.group === 'deploy' ? closedPort(service) : undefined;
  if (port === undefined) return undefined;
  const why = msg('usualPorts', service.image, list((service.profile.build?.ports ?? []).map(String)));
  return {
    name: 'address-fails',
    concern: 'answers',
    breaks: msg('nothingListens', service.name, port),
    why,
    cause: ['deploy', 'labels'],
    guesses: acceptedGuess(service, 'address-fails', why, 'it listens there too'),
  };
}
