// Finds a route to a port on which a program does not listen. Simulated programs answer on any port, so no
// trial shows it.

import { tcpPortsOf } from '../../../lab/observe/addresses.ts';
import { mayConfigurePorts } from '../../../simulation/agent/commands/listening.ts';
import type { StackService } from '../../project/services/services.ts';
import { list, msg } from '../catalogue/message.ts';
import { acceptedGuess } from './guesses.ts';
import type { ServiceTrial, Violation } from './violation.ts';

/** The port that its labels name, and those on which it listens instead. */
export function closedPort(
  service: StackService,
): { readonly port: number; readonly open: readonly number[] } | undefined {
  const { addresses = [], labels } = service.routing?.link ?? {};
  const wanted = labels?.exposure.pools.map(({ port }) => port).filter((port) => port > 0) ?? [];
  const [port] = wanted;
  if (port === undefined || addresses.every(({ isOwn }) => isOwn)) return undefined;
  const published = tcpPortsOf(service.spec);
  // With `8080:3000`, the file itself says that a label for 8080 misses the program.
  const isOuterPort = published.some(({ publishedPort }) => publishedPort === port);
  const open = usualPorts(service) ?? (isOuterPort ? published.map(({ targetPort }) => targetPort) : []);
  return open.length === 0 || wanted.some((each) => open.includes(each)) ? undefined : { port, open };
}

/** Undefined for an unknown image, or if something may configure its ports. */
function usualPorts({ profile, spec, hasEnvFile }: StackService): readonly number[] | undefined {
  const { command, args, configs, secrets, mounts, env } = spec.task.container;
  const isConfigured =
    hasEnvFile ||
    profile.isRebuilt ||
    profile.stated.base !== undefined ||
    command.length + args.length + configs.length + secrets.length > 0 ||
    mayConfigurePorts(
      mounts.map(({ target }) => target),
      env,
    );
  return isConfigured ? undefined : profile.build?.ports;
}

export function wrongPort({ service, trial }: ServiceTrial): Violation | undefined {
  const closed = trial.group === 'deploy' ? closedPort(service) : undefined;
  if (closed === undefined) return undefined;
  const why = msg('usualPorts', service.image, list(closed.open.map(String)));
  return {
    name: 'address-fails',
    concern: 'answers',
    breaks: msg('nothingListens', service.name, closed.port),
    why,
    cause: ['deploy', 'labels'],
    guesses: acceptedGuess(service, 'address-fails', why, 'it listens there too'),
  };
}
