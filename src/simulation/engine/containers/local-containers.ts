// Lists and looks up the containers of one machine.

import type { Container } from '../../agent/container.ts';
import { isRestarting } from '../../agent/lifecycle.ts';
import type { Task } from '../../model/objects.ts';
import { fullTaskName } from '../../model/task-name.ts';
import type * as api from '../api.ts';
import { invalid, RequestFailure } from '../failure.ts';
import { type Engine, volatileStateOf } from '../node.ts';
import { fromMap, toMap } from '../wire/common.ts';

export interface LocalContainer {
  /** Undefined for a standalone container. */
  readonly task: Task | undefined;
  readonly container: Container;
}

/** The machine's containers, newest first. Those that are being removed with their task are left out. */
export function listLocalContainers(engine: Engine): readonly LocalContainer[] {
  const { containers, tasks } = volatileStateOf(engine).daemon;
  return [...containers.values()]
    .filter(({ leaving }) => !leaving)
    .map((container) => ({ task: tasks.get(container.taskId)?.task, container }))
    .reverse()
    .sort((a, b) => b.container.createdAt - a.container.createdAt);
}

/** Whether a container has been removed. */
export function isGone(engine: Engine, container: Container): boolean {
  return volatileStateOf(engine).daemon.containers.get(container.key) !== container;
}

/** The containers with this ID or name, or else with this ID prefix. */
export function matchingContainers(engine: Engine, key: string): readonly LocalContainer[] {
  const name = key.replace(/^\//, '');
  const containers = listLocalContainers(engine);
  const exact = containers.filter(({ container }) => container.id === key || container.config.name === name);
  return exact.length > 0 ? exact : containers.filter(({ container }) => container.id.startsWith(key));
}

/** @throws RequestFailure 404, or 400 if the key is empty or an ambiguous prefix */
export function findContainer(engine: Engine, key: string): LocalContainer {
  if (key === '') throw invalid('invalid name or ID supplied: ""');
  const [match, ...others] = matchingContainers(engine, key);
  if (match === undefined) throw new RequestFailure(404, `No such container: ${key}`);
  if (others.length > 0) throw invalid(`multiple IDs found with provided prefix: ${key}`);
  return match;
}

export function stateOf(container: Container): 'created' | 'running' | 'paused' | 'restarting' | 'exited' {
  const { phase, paused, finishedAt, restartCount } = container;
  if (paused !== undefined) return 'paused';
  if (isRestarting(container)) return 'restarting';
  if (phase !== 'starting') return phase;
  // A container keeps its previous state until its program runs.
  if (finishedAt === 0) return 'created';
  return restartCount > 0 ? 'restarting' : 'exited';
}

/** Docker counts paused and restarting containers as running. */
export function isRunning(container: Container): boolean {
  const state = stateOf(container);
  return state !== 'created' && state !== 'exited';
}

/** The labels of a container. A task's has the `com.docker.swarm.*` labels too. */
export function labelsOf({ task, container }: LocalContainer): api.StringMap {
  if (task === undefined)
    return toMap(fromMap({ ...toMap(container.image.labels), ...toMap(container.config.labels) }));
  const { id, nodeId, serviceId, serviceAnnotations, spec } = task;
  return toMap(
    fromMap({
      ...toMap(container.image.labels),
      ...toMap(spec.container.labels),
      'com.docker.swarm.node.id': nodeId,
      'com.docker.swarm.service.id': serviceId,
      'com.docker.swarm.service.name': serviceAnnotations.name,
      'com.docker.swarm.task': '',
      'com.docker.swarm.task.id': id,
      'com.docker.swarm.task.name': fullTaskName(task),
    }),
  );
}
