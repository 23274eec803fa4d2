// The ports on which a container accepts the connections of commands.

import { mainSession } from '../../container/system.ts';
import { serverOf } from '../../model/images/image-config.ts';
import type { Container } from '../container.ts';
import type { AgentState } from '../state.ts';

/** FTP, SSH, mail, DNS, HTTP, LDAP, SMB and syslog. */
const standardPorts: readonly number[] = [
  21, 22, 25, 53, 80, 110, 143, 389, 443, 445, 465, 514, 587, 636, 993, 995,
];
const firstUnprivilegedPort = 1_024;

/** Whether the container's main command is being simulated. No such command opens a port. */
export function runsSimulatedCommand({ commands }: Container): boolean {
  return commands?.table.sessions.has(mainSession) === true;
}

/**
 * Whether a server listens on a port. Its real ports are mostly unknown, so this is false only where a
 * connection would almost certainly be refused.
 */
export function hasPort(state: AgentState, container: Container, port: number): boolean {
  const { config, image, key } = container;
  const published = state.tasks.get(key)?.task.endpoint?.ports ?? config.ports;
  if (published.some(({ targetPort }) => targetPort === port) || image.exposedPorts.includes(`${port}/tcp`))
    return true;
  const usual = defaultPorts(container);
  if (usual !== undefined) return usual.includes(port);
  return port >= firstUnprivilegedPort || standardPorts.includes(port);
}

/** The ports of a well-known server; undefined for another program, or if something may configure them. */
export function defaultPorts({ config, image, files, mounts }: Container): readonly number[] | undefined {
  const isConfigured =
    config.cmd.length + image.cmd.length + config.entrypoint.length + files.length > 0 ||
    mayConfigurePorts(mounts, config.env);
  return isConfigured || image.commandKnown ? undefined : serverOf(image)?.ports;
}

export function mayConfigurePorts(
  mounts: readonly { readonly target: string }[],
  env: readonly string[],
): boolean {
  return (
    mounts.some(({ target }) => /conf|^\/etc\//.test(target)) ||
    env.some((entry) => /^\w*(?:PORT|ADDR)/.test(entry))
  );
}

/** The IDs of commands' requests lie between those of clients, which are positive, and those of dependency calls. */
export const maxCommandRequests = 2 ** 31;

export function isCommandRequest(id: number): boolean {
  return id < 0 && id >= -maxCommandRequests;
}
