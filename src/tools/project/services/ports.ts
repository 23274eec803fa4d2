// Finds the ports of a service on which its well-known image does not listen.

import { openPorts } from '../../../simulation/model/images/open-ports.ts';
import { type ClosedPort, startSettings } from '../../../simulation/model/images/refusals.ts';
import type { StackService } from './services.ts';

/** The ports on which a service's image listens. Undefined for an unknown image, or if something may configure them. */
export function usualPorts(service: StackService): readonly number[] | undefined {
  const { profile, spec, hasEnvFile, hasLocalImage } = service;
  const { container } = spec.task;
  const { base, alwaysWorks } = profile.stated;
  if (hasEnvFile || hasLocalImage || base !== undefined || alwaysWorks) return undefined;
  return openPorts(profile.build, {
    ...startSettings(container),
    argv: [...container.command, ...container.args],
  });
}

/** The port to which a service's test requests go, if its image does not listen on that port. */
export function closedProbePort(service: StackService): ClosedPort | undefined {
  const { probe } = service;
  const isTcp = probe?.kind !== 'published port' || probe.port.protocol === 'tcp';
  const port = probe?.kind === 'published port' ? probe.port.targetPort : probe?.port;
  const open = port !== undefined && isTcp ? usualPorts(service) : undefined;
  return port === undefined || open === undefined || open.includes(port) ? undefined : { port, open };
}
