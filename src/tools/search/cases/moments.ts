// Records the moments of a run at which a fault may matter: after each Raft commit, container start and stop.

import { watchCommits } from '../../../lab/observe/events/change-feed.ts';
import { ContainerTracker, type RunningContainer } from '../../../lab/observe/running.ts';
import { serviceNames } from '../../../lab/observe/views.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { taskName } from '../../../simulation/model/task-name.ts';
import type { StoreEvent } from '../../../simulation/store/event.ts';

export interface Moment {
  /** Microseconds since faults began. */
  readonly start: number;
  /** What has just happened, such as `web.2 starts on worker1`. */
  readonly after: string;
  /** The machines that have joined since faults began. Absent if none. */
  readonly added?: readonly string[];
}

/** @returns the moments from now on, in a list that grows while the world runs */
export function watchMoments(swarm: Swarm): readonly Moment[] {
  const { world } = swarm;
  const began = world.now;
  const moments: Moment[] = [];
  const initialMachines = new Set(swarm.machines.map(({ name }) => name));
  const add = (after: string): void => {
    const start = world.now - began;
    const added = swarm.machines.flatMap(({ name }) =>
      initialMachines.has(name) || !isReady(swarm, name) ? [] : name,
    );
    if (start > (moments.at(-1)?.start ?? 0))
      moments.push({ start, after, ...(added.length > 0 && { added }) });
  };
  const services = new Set(serviceNames(swarm));
  const running = (): ReadonlyMap<string, RunningContainer> =>
    new Map(
      [...services]
        .flatMap((name) => ContainerTracker.of(swarm).list(name))
        .map((each) => [each.task.id, each]),
    );
  let before = running();
  watchCommits(swarm.world, ({ events }) => {
    for (const event of events)
      if (event.kind === 'service' && event.action !== 'remove') services.add(event.after.spec.name);
    add(`Raft commits ${changeText(events[0])}`);
  });
  swarm.watch({
    handled: () => {
      const current = running();
      for (const [id, { task, machine }] of current)
        if (!before.has(id)) add(`${taskName(task, machine)} starts on ${machine}`);
      for (const [id, { task, machine }] of before)
        if (!current.has(id)) add(`${taskName(task, machine)} stops on ${machine}`);
      before = current;
    },
  });
  return moments;
}

function isReady(swarm: Swarm, machine: string): boolean {
  const nodes = swarm.state()?.list('node') ?? [];
  return nodes.some(
    ({ description, status }) => description?.hostname === machine && status.state === 'ready',
  );
}

function changeText(event: StoreEvent | undefined): string {
  if (event === undefined) return 'an entry';
  const change = { create: 'the creation', update: 'a change', remove: 'the removal' }[event.action];
  if (event.kind === 'task')
    return `${change} of task ${taskName(event.action === 'remove' ? event.before : event.after)}`;
  if (event.kind === 'service')
    return `${change} of service ${(event.action === 'remove' ? event.before : event.after).spec.name}`;
  return `${change} of a ${event.kind}`;
}
