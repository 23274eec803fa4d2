// What the containers of a node are to others: endpoints of their services, from the moment they serve until they have ended.

import type { Task } from '../../model/objects.ts';
import { TaskState } from '../../model/state.ts';
import type { ServiceEndpoint } from '../../model/traffic.ts';
import type { Container } from '../container.ts';
import type { AgentState } from '../state.ts';

/** Whether a container here, running or not, is attached to a network of the swarm. */
export function takesPart(state: AgentState): boolean {
  for (const { networked } of state.containers.values()) if (networked) return true;
  return false;
}

/** In the order in which their tasks came to the node. @param known as they were; those of unchanged containers are used again */
export function ownEndpoints(
  state: AgentState,
  known: readonly ServiceEndpoint[],
): readonly ServiceEndpoint[] {
  const left = known.filter(({ taskId }) => state.tasks.has(taskId));
  const endpoints: ServiceEndpoint[] = [];
  let at = 0;
  for (const { task } of state.tasks.values()) {
    const first = at;
    while (left[at]?.taskId === task.id) at += 1;
    const container = state.containers.get(task.id);
    if (container === undefined || !isBound(task, container)) continue;
    const isKnown = at > first && left[first]?.disabled === isDisabled(container);
    endpoints.push(...(isKnown ? left.slice(first, at) : endpointsOf(task, container)));
  }
  return endpoints;
}

/** Whether these are this node's endpoints as they are now. Asked at every event: no lists are made. What a task is to others never changes. */
export function areOwn(state: AgentState, endpoints: readonly ServiceEndpoint[]): boolean {
  let at = 0;
  for (const { task } of state.tasks.values()) {
    const container = state.containers.get(task.id);
    if (container === undefined || !isBound(task, container)) continue;
    const disabled = isDisabled(container);
    if (endpoints[at]?.taskId !== task.id) return false;
    for (; endpoints[at]?.taskId === task.id; at += 1) if (endpoints[at]?.disabled !== disabled) return false;
  }
  return at === endpoints.length;
}

/** Bound when the task runs: with a health check only once that has passed (R-O8). Gone when the container ends. */
function isBound(task: Task, { networked, phase }: Container): boolean {
  return networked && phase === 'running' && task.status.state === TaskState.Running;
}

/** Before its task is told to stop others turn away, in the time that it still has (R-O7, R-N6). */
function isDisabled({ stopping }: Container): boolean {
  return stopping !== undefined;
}

function endpointsOf(task: Task, container: Container): readonly ServiceEndpoint[] {
  const { endpoint, serviceAnnotations } = task;
  return task.networks.flatMap(({ networkId, name = '', addresses, aliases }) => {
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
        names: [`${taskName(task)}.${task.id}`, container.id.slice(0, 12), container.hostname],
        disabled: isDisabled(container),
        virtualIp: withoutPrefix(virtualIp),
        aliases,
        ports: ports
          .filter(({ publishMode }) => publishMode === 'ingress')
          .map(({ protocol, publishedPort, targetPort }) => ({ protocol, publishedPort, targetPort })),
      },
    ];
  });
}

/** The ingress network: a task that publishes ports there is attached to it first (R-A8). */
export function ingressOf({ endpoint, networks }: Task): string | undefined {
  const publishes = endpoint?.ports.some(({ publishMode }) => publishMode === 'ingress');
  return publishes ? networks[0]?.networkId : undefined;
}

/** As users read it (R-O11). */
export function taskName(task: Task): string {
  return `${task.serviceAnnotations.name}.${task.slot === 0 ? task.nodeId : task.slot}`;
}

/** `10.0.1.5` of `10.0.1.5/24`. */
export function withoutPrefix(address: string): string {
  return address.replace(/\/.*$/, '');
}
