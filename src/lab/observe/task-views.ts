// Builds the lists of tasks that queries return. An invariant asks after every event, and few events change the answer.
// So a sorted list is kept for as long as its immutable source, and each caller gets a copy that it may modify.

import { shortImage } from '../../simulation/docker/output/tasks.ts';
import type { Node, Task } from '../../simulation/model/objects.ts';
import { taskName } from '../../simulation/model/task-name.ts';
import type { Reader } from '../../simulation/store/reader.ts';
import type { RunningContainer } from './running.ts';
import { type TaskView, taskView } from './views.ts';

export type AliveTask = Pick<TaskView, 'name' | 'id' | 'slot' | 'node' | 'image'>;

function memoized<Key extends object, Value>(compute: (key: Key) => Value): (key: Key) => Value {
  const values = new WeakMap<Key, Value>();
  return (key) => {
    const known = values.get(key);
    if (known !== undefined) return known;
    const value = compute(key);
    values.set(key, value);
    return value;
  };
}

/** A view has the name of its node, so each list of nodes has its own views. */
const listedWith = memoized((nodes: readonly Node[]) => {
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const viewOf = memoized((task: Task) => taskView(task, byId.get(task.nodeId)));
  return memoized((tasks: readonly Task[]) =>
    tasks.toSorted((a, b) => a.slot - b.slot || b.meta.createdAt - a.meta.createdAt).map(viewOf),
  );
});

/** The managers' tasks of a service, by slot and the newest first. */
export function listedTasks(state: Reader, serviceId: string): TaskView[] {
  return listedWith(state.list('node'))(state.tasksOfService(serviceId)).map(
    // A literal is several times faster than a spread.
    ({ name, id, slot, node, image, desired, state, message, error }) => ({
      name,
      id,
      slot,
      node,
      image,
      desired,
      state,
      message,
      error,
    }),
  );
}

const aliveView = memoized(({ task, machine }: RunningContainer): AliveTask => {
  const image = shortImage(task.spec.container.image);
  return { name: taskName(task), id: task.id, slot: task.slot, node: machine, image };
});

const allViews = memoized((containers: readonly RunningContainer[]) =>
  containers.map(aliveView).sort((a, b) => a.slot - b.slot),
);

const healthyViews = memoized((containers: readonly RunningContainer[]) =>
  allViews(containers.filter(({ isHealthy }) => isHealthy)),
);

/** The tasks of these containers, by slot. */
export function aliveTasks(containers: readonly RunningContainer[], which: 'all' | 'healthy'): AliveTask[] {
  const views = which === 'all' ? allViews(containers) : healthyViews(containers);
  return views.map(({ name, id, slot, node, image }) => ({ name, id, slot, node, image }));
}
