// The service endpoints of a node's containers. A container has its addresses from when it runs until it exits.
// It gets its names and its place in the load balancers when its task is running (R-N31).

import { joinedNetworks } from '../../model/networking/network.ts';
import type { ServiceEndpoint } from '../../model/networking/traffic.ts';
import type { Task } from '../../model/objects.ts';
import { TaskState } from '../../model/state.ts';
import { fullTaskName, taskName } from '../../model/task-name.ts';
import { type ContainerNetwork, isOnMachine } from '../config.ts';
import type { Container } from '../container.ts';
import type { AgentState } from '../state.ts';

/** Whether any local container, running or not, is attached to a swarm network. */
export function hasNetworkedContainer(state: AgentState): boolean {
  if (!state.everNetworked) return false;
  for (const { networked } of state.containers.values()) if (networked) return true;
  return false;
}

/**
 * This node's endpoints, in the order in which their tasks were assigned.
 * @param known the previous endpoints; those of unchanged containers are reused
 */
export function localEndpoints(
  state: AgentState,
  known: readonly ServiceEndpoint[],
): readonly ServiceEndpoint[] {
  const remaining = known.filter(({ taskId }) => state.tasks.has(taskId));
  const endpoints: ServiceEndpoint[] = [];
  let at = 0;
  for (const { task } of state.tasks.values()) {
    const first = at;
    while (remaining[at]?.taskId === task.id) at += 1;
    const container = containerOfTask(state, task);
    if (container === undefined || !hasAddresses(task, container)) continue;
    const isKnown = at > first && isCurrent(remaining[first], task, container);
    endpoints.push(...(isKnown ? remaining.slice(first, at) : endpointsOf(task, container)));
  }
  return endpoints;
}

/**
 * Whether these are this node's current endpoints. Called at every event, so it allocates nothing.
 */
export function endpointsAreCurrent(state: AgentState, endpoints: readonly ServiceEndpoint[]): boolean {
  let at = 0;
  for (const { task } of state.tasks.values()) {
    const container = containerOfTask(state, task);
    if (container === undefined || !hasAddresses(task, container)) continue;
    if (endpoints[at]?.taskId !== task.id) return false;
    for (; endpoints[at]?.taskId === task.id; at += 1)
      if (!isCurrent(endpoints[at], task, container)) return false;
  }
  return at === endpoints.length;
}

/** An endpoint changes only together with `disabled`, or with the name of a standalone container. */
function isCurrent(endpoint: ServiceEndpoint | undefined, task: Task, container: Container): boolean {
  return (
    endpoint?.disabled === isDisabled(task, container) &&
    (task.spec.attachment === undefined || endpoint.taskName === container.config.name)
  );
}

function hasAddresses(task: Task, { networked, phase }: Container): boolean {
  const isStarting = task.status.state === TaskState.Starting && task.spec.attachment === undefined;
  return networked && phase === 'running' && (isStarting || isInService(task));
}

/** A task joins its service once it is running, which with a health check means healthy (R-O8). */
function isInService({ status: { state } }: Task): boolean {
  return state === TaskState.Running;
}

/** An endpoint is disabled again before its container gets the stop signal, so that peers drain it (R-O7, R-N6). */
function isDisabled(task: Task, { stopping }: Container): boolean {
  return !isInService(task) || stopping !== undefined;
}

/** The container that a task runs or, for a network attachment, holds the address of. */
export function containerOfTask({ containers }: AgentState, { id, spec }: Task): Container | undefined {
  return containers.get(spec.attachment ?? id);
}

/** A standalone container's endpoint on a network, if it has an address there. It belongs to no service. */
function standaloneEndpoint(
  { key, id, config, hostname }: Container,
  { networkId, name = '', addresses, aliases, attachmentId }: ContainerNetwork,
): readonly ServiceEndpoint[] {
  return addresses.map((address) => ({
    taskId: attachmentId ?? key,
    taskName: config.name,
    serviceId: '',
    serviceName: '',
    networkId,
    networkName: name,
    address: withoutPrefix(address),
    names: [config.name, ...aliases, id.slice(0, 12), hostname],
    disabled: false,
    virtualIp: '',
    aliases: [],
    ports: [],
  }));
}

/** The endpoints on a local network, which no other node knows. */
export function endpointsOnLocalNetwork(
  { containers }: AgentState,
  networkId: string,
): readonly ServiceEndpoint[] {
  const found: ServiceEndpoint[] = [];
  for (const container of containers.values()) {
    for (const network of container.networks) {
      if (isOnMachine(network) && network.networkId === networkId)
        found.push(...standaloneEndpoint(container, network));
    }
  }
  return found;
}

function endpointsOf(task: Task, container: Container): readonly ServiceEndpoint[] {
  if (task.spec.attachment !== undefined) {
    const attached = container.networks.filter((each) => each.attachmentId === task.id && !isOnMachine(each));
    return attached.flatMap((network) => standaloneEndpoint(container, network));
  }
  if (!isInService(task)) return addressesOnly(task);
  const { endpoint, serviceAnnotations } = task;
  return joinedNetworks(task).flatMap(({ networkId, name = '', addresses, aliases }) => {
    const [address] = addresses;
    if (address === undefined) return [];
    const virtualIp = endpoint?.virtualIps.find((vip) => vip.networkId === networkId)?.addr ?? '';
    const ports = networkId === ingressOf(task) ? (endpoint?.ports ?? []) : [];
    return [
      {
        taskId: task.id,
        taskName: taskName(task),
        serviceId: task.serviceId,
        serviceName: serviceAnnotations.name,
        networkId,
        networkName: name,
        address: withoutPrefix(address),
        names: [fullTaskName(task), container.id.slice(0, 12), container.hostname],
        disabled: isDisabled(task, container),
        virtualIp: withoutPrefix(virtualIp),
        aliases,
        ports: ports
          .filter(({ publishMode }) => publishMode === 'ingress')
          .map(({ protocol, publishedPort, targetPort }) => ({ protocol, publishedPort, targetPort })),
      },
    ];
  });
}

/** The endpoints of a task that is not healthy yet. They belong to no service, so no name or balancer leads to them. */
function addressesOnly(task: Task): readonly ServiceEndpoint[] {
  return joinedNetworks(task).flatMap(({ networkId, name = '', addresses }) =>
    addresses.slice(0, 1).map((address) => ({
      taskId: task.id,
      taskName: taskName(task),
      serviceId: '',
      serviceName: '',
      networkId,
      networkName: name,
      address: withoutPrefix(address),
      names: [],
      disabled: true,
      virtualIp: '',
      aliases: [],
      ports: [],
    })),
  );
}

/** The ingress network: a task that publishes ports there is attached to it first (R-A8). */
export function ingressOf({ endpoint, networks }: Pick<Task, 'endpoint' | 'networks'>): string | undefined {
  const publishes = endpoint?.ports.some(({ publishMode }) => publishMode === 'ingress');
  return publishes ? networks[0]?.networkId : undefined;
}

/** Strips the prefix length: `10.0.1.5/24` becomes `10.0.1.5`. */
export function withoutPrefix(address: string): string {
  const slash = address.indexOf('/');
  return slash === -1 ? address : address.slice(0, slash);
}
