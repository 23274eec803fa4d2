// Finds the ports of a service on which its well-known image does not listen.

import { mayConfigurePorts } from '../../../simulation/agent/commands/listening.ts';
import { type ClosedPort, startSettings } from '../../../simulation/model/images/refusals.ts';
import type { StackService } from './services.ts';

/** Undefined for an unknown image, or if something may configure its ports. */
export function usualPorts(service: StackService): readonly number[] | undefined {
  const { profile, spec, hasEnvFile, hasLocalImage } = service;
  const { argv, env, mounts } = startSettings(spec.task.container);
  const isConfigured =
    hasEnvFile ||
    hasLocalImage ||
    profile.isRebuilt ||
    profile.stated.base !== undefined ||
    profile.stated.alwaysWorks ||
    spec.task.container.command.length + argv.length > 0 ||
    mayConfigurePorts(mounts, env);
  return isConfigured ? undefined : profile.build?.ports;
}

/** The port to which its test requests go, if it refuses them all. */
export function closedProbePort(service: StackService): ClosedPort | undefined {
  const { probe } = service;
  const isTcp = probe?.kind !== 'published port' || probe.port.protocol === 'tcp';
  const port = probe?.kind === 'published port' ? probe.port.targetPort : probe?.port;
  const open = port !== undefined && isTcp ? usualPorts(service) : undefined;
  return port === undefined || open === undefined || open.includes(port) ? undefined : { port, open };
}
