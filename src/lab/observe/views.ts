// Small plain-data views of nodes, tasks and containers, in docker's terms, for scripts.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { isInOtherSwarm } from '../../simulation/cluster/swarm-under-test.ts';
import type { NodeMemory } from '../../simulation/cluster/types.ts';
import { shortImage } from '../../simulation/docker/output/tasks.ts';
import type { Node, Task } from '../../simulation/model/objects.ts';
import type { TaskStateName } from '../../simulation/model/state.ts';
import {
  type Availability,
  type NodeState,
  taskStateName,
  type UpdateState,
} from '../../simulation/model/state.ts';
import { taskName } from '../../simulation/model/task-name.ts';
import { mountText } from './mounts.ts';

export const nodeStates: readonly NodeState[] = ['ready', 'down', 'unknown', 'disconnected'];
export const availabilities: readonly Availability[] = ['active', 'pause', 'drain'];
export const updateStates: readonly UpdateState[] = [
  'updating',
  'paused',
  'completed',
  'rollback_started',
  'rollback_paused',
  'rollback_completed',
];

/** Gives the current swarm, which another may replace. A session is one. */
export interface SwarmSource {
  readonly swarm: Swarm;
}

/** A task as `docker service ps` shows it. */
export interface TaskView {
  /** `web.1`; for global services `web.<node ID>`. */
  readonly name: string;
  readonly id: string;
  readonly slot: number;
  /** Host name of its node; empty while it has none. */
  readonly node: string;
  readonly image: string;
  readonly desired: TaskStateName;
  readonly state: TaskStateName;
  readonly message: string;
  readonly error: string;
}

/** A running container, as seen from inside. */
export interface ContainerView {
  /** The task's ID. */
  readonly taskId: string;
  /** The machine it is on. */
  readonly node: string;
  readonly hostname: string;
  /** `KEY=value`, with templates expanded. */
  readonly env: readonly string[];
  /** In the syntax of `--mount`, with templates expanded. */
  readonly mounts: readonly string[];
  /** The contents of its secrets and configs, by path. */
  readonly files: ReadonlyMap<string, string>;
}

/** A node as `docker node ls` shows it. */
export interface NodeView {
  readonly name: string;
  readonly id: string;
  readonly status: NodeState;
  readonly availability: Availability;
  /** Empty for a worker. */
  readonly manager: '' | 'Leader' | 'Reachable' | 'Unreachable';
  readonly labels: ReadonlyMap<string, string>;
}

/** @param node undefined if the task has none yet, or it was removed */
export function taskView(task: Task, node: Node | undefined): TaskView {
  return {
    name: taskName(task),
    id: task.id,
    slot: task.slot,
    node: node?.description?.hostname ?? task.nodeId,
    image: shortImage(task.spec.container.image),
    desired: taskStateName(task.desiredState),
    state: taskStateName(task.status.state),
    message: task.status.message,
    error: task.status.err,
  };
}

/** The hostname of a node, or its ID until it has described itself. */
export function nodeName({ description, id }: Node): string {
  return description?.hostname ?? id;
}

export function nodeView(node: Node, manager: NodeView['manager']): NodeView {
  return {
    name: nodeName(node),
    id: node.id,
    status: node.status.state,
    availability: node.spec.availability,
    manager,
    labels: withJson(new Map(node.spec.labels)),
  };
}

/** Lets `JSON.stringify` write a Map as an object. It would otherwise drop the entries. */
export function withJson(map: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  return Object.defineProperty(map, 'toJSON', { value: () => Object.fromEntries(map) });
}

/** The running task containers of a machine, sorted by task name, regardless of what the managers know. */
export function containersOn(
  swarm: Swarm,
  host: string,
): readonly { readonly name: string; readonly taskId: string }[] {
  const agent: NodeMemory['agent'] = swarm.memoryOf(host)?.agent;
  const found: { name: string; taskId: string }[] = [];
  for (const { phase, taskId } of agent?.containers.values() ?? []) {
    const task = agent?.tasks.get(taskId)?.task;
    if (phase === 'running' && taskId !== '')
      found.push({ name: task === undefined ? taskId : taskName(task), taskId });
  }
  return found.sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** The running container of a task, by task name. If several machines have one, the first is used. */
export function runningContainer(swarm: Swarm, task: string): ContainerView | undefined {
  for (const { name: node } of swarm.machines) {
    if (isInOtherSwarm(swarm.world, node)) continue;
    const found = containersOn(swarm, node).find(({ name }) => name === task);
    const container = swarm.memoryOf(node)?.agent?.containers.get(found?.taskId ?? '');
    if (container === undefined) continue;
    const { taskId, hostname, env, config, files } = container;
    return {
      taskId,
      node,
      hostname,
      env,
      mounts: config.mounts.map(mountText),
      files: new Map(files.map(({ path, content }) => [path, content])),
    };
  }
  return undefined;
}

/** The names of all services, in the order of the store. Empty while no manager has a state. */
export function serviceNames(swarm: Swarm): string[] {
  return (swarm.state()?.list('service') ?? []).map(({ spec }) => spec.name);
}
