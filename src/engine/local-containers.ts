// Lists and looks up the task containers of one machine.

import type { Container } from '../agent/container.ts';
import type { Task } from '../model/objects.ts';
import { fullTaskName } from '../model/task-name.ts';
import type * as api from './api.ts';
import { RequestFailure } from './failure.ts';
import { type Engine, volatileStateOf } from './node.ts';
import { fromMap, toMap } from './wire/common.ts';

/** A container with its task. */
export interface LocalContainer {
  readonly task: Task;
  readonly container: Container;
}

/** The machine's containers, newest first. */
export function listLocalContainers(engine: Engine): readonly LocalContainer[] {
  const { agent } = volatileStateOf(engine);
  const all = [...(agent?.containers.values() ?? [])].flatMap((container) => {
    const task = agent?.tasks.get(container.taskId)?.task;
    return task === undefined ? [] : [{ task, container }];
  });
  return all.reverse();
}

/**
 * Finds a container by ID, name or ID prefix.
 * @throws RequestFailure 404, or 400 if the prefix is ambiguous
 */
export function findContainer(engine: Engine, key: string): LocalContainer {
  const name = key.replace(/^\//, '');
  const containers = listLocalContainers(engine);
  const exact = containers.filter(
    ({ task, container }) => container.id === key || fullTaskName(task) === name,
  );
  const found = exact.length > 0 ? exact : containers.filter(({ container }) => container.id.startsWith(key));
  const [match, ...others] = found;
  if (match === undefined) throw new RequestFailure(404, `No such container: ${key}`);
  if (others.length > 0) throw new RequestFailure(400, `multiple IDs found with provided prefix: ${key}`);
  return match;
}

export function stateOf({ phase }: Container): 'created' | 'running' | 'exited' {
  return phase === 'starting' ? 'created' : phase;
}

/** The labels of a task's container: those of the spec, plus the `com.docker.swarm.*` labels. */
export function labelsOf(task: Task): api.StringMap {
  const { id, nodeId, serviceId, serviceAnnotations, spec } = task;
  return toMap(
    fromMap({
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
