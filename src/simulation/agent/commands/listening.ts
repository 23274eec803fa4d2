// The ports on which a container accepts the connections of commands.

import { echoPort } from '../../container/host.ts';
import { mainSession } from '../../container/system.ts';
import { serverOf } from '../../model/images/image-config.ts';
import { openPorts } from '../../model/images/open-ports.ts';
import type { ClosedPort } from '../../model/images/refusals.ts';
import type { PublishedPort } from '../../model/networking/traffic.ts';
import type { Container } from '../container.ts';
import type { AgentState } from '../state.ts';

/** FTP, SSH, mail, DNS, HTTP, LDAP, SMB and syslog. */
const standardPorts: readonly number[] = [
  21, 22, 25, 53, 80, 110, 143, 389, 443, 445, 465, 514, 587, 636, 993, 995,
];
const firstUnprivilegedPort = 1_024;

/** Whether the container's main command is being simulated. A simulated command opens no port. */
export function runsSimulatedCommand({ commands }: Container): boolean {
  return commands?.table.sessions.has(mainSession) === true;
}

/** The port on which a service is called if the caller names none, as in `--needs db`. */
const unnamedPort = 80;

/**
 * Whether a server accepts the connection of a command. Its real ports are mostly unknown, so this is false only where a
 * connection would almost certainly be refused.
 */
export function hasPort(state: AgentState, container: Container, port: number): boolean {
  if (isClosedPort(state, container, port)) return false;
  if (port >= firstUnprivilegedPort || standardPorts.includes(port)) return true;
  const isPublished = publishedPorts(state, container).some(({ targetPort }) => targetPort === port);
  return isPublished || container.image.exposedPorts.includes(`${port}/tcp`);
}

/** Whether a server accepts the request of a client or of another program. */
export function servesPort(state: AgentState, container: Container, port: number): boolean {
  if (!container.isOriginal) return true;
  if (port === unnamedPort && !publishedPorts(state, container).some(({ targetPort }) => targetPort === port))
    return true;
  return !isClosedPort(state, container, port);
}

/** Whether a well-known server is known not to listen on a port. The image table lists no UDP ports. */
export function isClosedPort(state: AgentState, container: Container, port: number): boolean {
  if (!container.isOriginal || container.image.exposedPorts.includes(`${port}/tcp`)) return false;
  return (
    knownPorts(container)?.includes(port) === false &&
    !publishedPorts(state, container).some((each) => each.targetPort === port && each.protocol !== 'tcp')
  );
}

/**
 * The first target port of a well-known server, if it listens on none of its published targets. One closed target is
 * not reported, because a further port, such as 443 beside 80, is often published before it is configured.
 */
export function wrongTargetPort(state: AgentState, container: Container): ClosedPort | undefined {
  if (!container.isOriginal) return undefined;
  const targets = publishedPorts(state, container).map(({ targetPort }) => targetPort);
  return targets.every((port) => isClosedPort(state, container, port))
    ? closedPortOf(container, targets[0])
    : undefined;
}

/** Describes a closed port for an explanation. Undefined for a ping, or if the server's ports are unknown. */
export function closedPortOf(container: Container, port: number | undefined): ClosedPort | undefined {
  const open = knownPorts(container);
  return open === undefined || port === undefined || port === echoPort ? undefined : { port, open };
}

function publishedPorts({ tasks }: AgentState, { key, config }: Container): readonly PublishedPort[] {
  return tasks.get(key)?.task.endpoint?.ports ?? config.ports;
}

/** The ports of a well-known server; undefined for another program, or if something may configure them. */
function knownPorts(container: Container): readonly number[] | undefined {
  const { isOriginal, config, image, behaviour, files, mounts, layer } = container;
  if (!isOriginal || behaviour.proxy !== undefined) return undefined;
  const written = [...(layer?.get('/')?.keys() ?? [])].map((path) => `/${path}`);
  const paths = [...mounts.map(({ target }) => target), ...files.map(({ path }) => path), ...written];
  return openPorts(serverOf(image), {
    argv: [...config.entrypoint, ...config.cmd],
    env: config.env,
    mounts: paths,
  });
}

/** The request IDs of commands lie between the positive IDs of clients and the IDs of dependency calls. */
export const maxCommandRequests = 2 ** 31;

export function isCommandRequest(id: number): boolean {
  return id < 0 && id >= -maxCommandRequests;
}
