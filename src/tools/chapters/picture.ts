// The state of a swarm at the end of a chapter, as a table with a column for each machine.

import { groupsOf } from '../../lab/base/groups.ts';
import { count } from '../../lab/base/wording.ts';
import { committedState } from '../../lab/observe/raft/committed-state.ts';
import { isUnschedulable } from '../../lab/observe/view-model/shortage.ts';
import { containersOn } from '../../lab/observe/views.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { compareNatural } from '../../simulation/docker/output/format.ts';
import { shortImage } from '../../simulation/docker/output/tasks.ts';
import type { Node, Task } from '../../simulation/model/objects.ts';

export interface Picture {
  /** `notes` has words such as `leader` and `off`, and the labels. */
  readonly machines: readonly { readonly name: string; readonly notes: readonly string[] }[];
  /** How many further machines the swarm has. */
  readonly omitted: number;
  readonly services: readonly ServiceRow[];
}

interface ServiceRow {
  readonly name: string;
  /** For each machine, the image of each container that really runs there. */
  readonly images: readonly (readonly string[])[];
  /** Says why tasks have no node. Empty if all have one. */
  readonly pending: string;
}

const maxMachines = 12;

export function pictureOf(swarm: Swarm): Picture {
  const names = swarm.machines.slice(0, maxMachines).map(({ name }) => name);
  const state = committedState(swarm);
  const nodeOn = (machine: string): Node | undefined =>
    state?.list('node').findLast(({ description }) => description?.hostname === machine);
  // `ContainerTracker` would keep this state as the result of a fault that is only about to take effect.
  const running = names.map((machine) =>
    containersOn(swarm, machine).flatMap(
      ({ taskId }) => swarm.memoryOf(machine)?.agent?.tasks.get(taskId)?.task ?? [],
    ),
  );
  const services = (state?.list('service') ?? []).map(({ id, spec: { name } }) => {
    const images = running.map((tasks) =>
      tasks
        .filter(({ serviceId }) => serviceId === id)
        .map(({ spec }) => shortImage(spec.container.image))
        .sort(compareNatural),
    );
    return {
      name,
      images,
      pending: pendingText(state?.tasksOfService(id).filter((task) => isUnschedulable(state, task)) ?? []),
    };
  });
  return {
    machines: names.map((name) => ({ name, notes: notesOn(swarm, name, nodeOn(name)) })),
    omitted: swarm.machines.length - names.length,
    services,
  };
}

function notesOn(swarm: Swarm, name: string, node: Node | undefined): readonly string[] {
  const { world } = swarm;
  const labels = node?.spec.labels.map((label) => label.join('=')) ?? [];
  if (!world.isUp(name)) return [world.hasExited(name) ? 'Docker stopped' : 'off', ...labels];
  const others = swarm.machines.filter((other) => other.name !== name);
  const notes = [
    swarm.managerOf(name)?.raft.role === 'leader' && 'leader',
    world.isPaused(name) && 'frozen',
    others.length > 0 && others.every((other) => world.isCut(name, other.name)) && 'cut off',
    swarm.memoryOf(name)?.identity === undefined && 'not joined',
    node?.status.state === 'down' && 'down',
    node !== undefined && node.spec.availability !== 'active' && node.spec.availability,
  ];
  return [...notes.filter((note) => note !== false), ...labels];
}

function pendingText(pending: readonly Task[]): string {
  return pending[0] === undefined ? '' : `${count(pending.length, 'task')} pending: ${pending[0].status.err}`;
}

/** The containers of one cell, such as `[web:1] 3x[web:2]`. */
export function containersText(images: readonly string[]): string {
  return groupsOf(images, (image) => image)
    .map((alike) => `${alike.length > 1 ? `${alike.length}x` : ''}[${alike[0]}]`)
    .join(' ');
}
