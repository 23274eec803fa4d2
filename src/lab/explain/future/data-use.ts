// Watches where the containers of each service keep their data, for the judge of a change (harm.ts).

import type { Container } from '../../../simulation/agent/container.ts';
import type { SwarmTypes, SwarmWorld } from '../../../simulation/cluster/types.ts';
import { unmountedData } from '../../../simulation/model/images/known-images.ts';
import type { Mount } from '../../../simulation/model/spec.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { taskName } from '../../../simulation/model/task-name.ts';
import type { SimEvent } from '../../../simulation/sim/event.ts';
import { servicePrograms } from '../../observe/programs.ts';
import { type RunningContainer, runningContainersOn } from '../../observe/running.ts';
import { holdsLocalData } from '../placement/local-data.ts';
import { containerOf, stateOf } from '../recording.ts';

/** What a run has done with the data at one path in the containers of one service. */
export interface DataUse {
  readonly service: string;
  readonly path: string;
  /** The volume or folder. Empty if the data ends with its container. */
  readonly source: string;
  /** The machines that have had the data. Empty if all machines share it. */
  readonly machines: Set<string>;
  /** The tasks that have started without the data of their slot, as the old machine and the new one. */
  readonly moves: Map<string, string>;
  /** The most replicas that the service has wanted. Infinite if it has a task for each machine. */
  replicas: number;
  /** The most separate copies that were in use at one time. */
  copies: number;
  /** The most containers that have used one copy at one time. */
  writers: number;
}

/** A task that runs or has run. */
export type DataUser = Pick<RunningContainer, 'task' | 'machine'> & { readonly container?: Container };

/** Whether a mount of a task holds data. An anonymous volume has no source. */
export type DataTest = (user: DataUser, mount: Mount) => boolean;

/** `copy` is equal for two containers that see the same files. */
type Access = Pick<DataUse, 'service' | 'path' | 'source'> & {
  readonly copy: string;
  readonly isShared: boolean;
};

export class DataWatcher {
  readonly #world: SwarmWorld;
  readonly #holdsData: DataTest;
  readonly #uses = new Map<string, DataUse>();
  /** By service and path: the copies so far, and the machine on which each slot last had one. */
  readonly #past = new Map<string, { readonly copies: Set<string>; readonly homes: Map<string, string> }>();
  readonly #accesses = new WeakMap<Container, readonly Access[]>();

  /** @param earlier the tasks that ran before the present state of the world, oldest first */
  constructor(world: SwarmWorld, holdsData: DataTest, earlier: readonly DataUser[] = []) {
    this.#world = world;
    this.#holdsData = holdsData;
    for (const user of [...earlier, ...this.#running()]) this.#noteStart(user);
    for (const { moves } of this.#uses.values()) moves.clear();
    this.#count();
    world.watch({ handled: (event) => this.#handled(event) });
  }

  get uses(): readonly DataUse[] {
    return [...this.#uses.values()];
  }

  #handled({ to, body }: SimEvent<SwarmTypes>): void {
    const container = body.kind === 'agent.container' ? containerOf(this.#world, to, body.taskId) : undefined;
    if (container?.phase !== 'running' || this.#accesses.has(container)) return;
    const started = runningContainersOn(this.#world, to).find((each) => each.container === container);
    if (started !== undefined && this.#noteStart(started)) this.#count();
  }

  #running(): readonly RunningContainer[] {
    return this.#world.hostNames().flatMap((host) => runningContainersOn(this.#world, host));
  }

  /** @returns whether the task has data */
  #noteStart(user: DataUser): boolean {
    const { task, machine, container } = user;
    const accesses = this.#accessesOf(user);
    if (container !== undefined) this.#accesses.set(container, accesses);
    for (const { copy, isShared, ...data } of accesses) {
      const key = keyOf(data);
      const counts = { replicas: 0, copies: 0, writers: 0 };
      const use = this.#uses.get(key) ?? { ...data, machines: new Set(), moves: new Map(), ...counts };
      const past = this.#past.get(key) ?? { copies: new Set(), homes: new Map() };
      this.#uses.set(key, use);
      this.#past.set(key, past);
      const home = past.homes.get(taskName(task, machine));
      if (home !== undefined && !past.copies.has(copy)) use.moves.set(home, machine);
      past.copies.add(copy);
      past.homes.set(taskName(task, machine), machine);
      if (!isShared) use.machines.add(machine);
      const mode = stateOf(this.#world)?.get('service', task.serviceId)?.spec.mode;
      if (mode !== undefined)
        use.replicas = Math.max(use.replicas, 'replicas' in mode ? mode.replicas : Number.POSITIVE_INFINITY);
    }
    return accesses.length > 0;
  }

  #count(): void {
    const state = stateOf(this.#world);
    const all = this.#running().flatMap(({ container, task }) => {
      // A machine that returns starts the next task while it stops the old one. Any service that stays with its data has that.
      const isGivenUp = (state?.get('task', task.id)?.desiredState ?? TaskState.Shutdown) > TaskState.Running;
      return (this.#accesses.get(container) ?? []).filter(({ isShared }) => isShared || !isGivenUp);
    });
    for (const [key, use] of this.#uses) {
      const copies = new Set(all.flatMap((each) => (keyOf(each) === key ? each.copy : [])));
      const writers = [...copies].map((copy) => all.filter((each) => each.copy === copy).length);
      use.copies = Math.max(use.copies, copies.size);
      use.writers = Math.max(use.writers, ...writers);
    }
  }

  #accessesOf(user: DataUser): readonly Access[] {
    const { task, machine, container } = user;
    const { image, command, args, env, mounts: declared } = task.spec.container;
    const service = task.serviceAnnotations.name;
    // A container has the volumes of its image too, and its templates are expanded.
    const mounts = (container?.mounts ?? declared).map((mount) =>
      declared.some(({ target, source }) => target === mount.target && source !== '')
        ? mount
        : { ...mount, source: '' },
    );
    const named = mounts.flatMap(({ source, target }) => (source === '' ? [] : target));
    const { data = [], sharedData = [] } = servicePrograms(this.#world).get(service) ?? {};
    const mountAt = (path: string): Mount | undefined =>
      mounts
        .filter(({ target }) => `${path}/`.startsWith(`${target.replace(/\/$/, '')}/`))
        .sort((a, b) => b.target.length - a.target.length)[0];
    const paths = [
      ...data,
      ...sharedData,
      ...mounts.flatMap((mount) => (this.#holdsData(user, mount) ? mount.target : [])),
      unmountedData(image, [...command, ...args, ...env], named) ?? [],
    ].flat();
    const memory = this.#world.hasHost(machine) ? this.#world.stateOf(machine) : undefined;
    return [...new Set(paths.map((path) => mountAt(path)?.target ?? path))].map((path) => {
      const mount = mountAt(path);
      if (!mount?.source) return { service, path, source: '', copy: `${task.id} ${path}`, isShared: false };
      const isShared =
        sharedData.some((each) => mountAt(each) === mount) ||
        !holdsLocalData(memory?.role === 'node' ? memory : undefined, mount);
      const { source } = mount;
      return { service, path, source, copy: isShared ? source : `${machine} ${source}`, isShared };
    });
  }
}

export function keyOf({ service, path }: Pick<DataUse, 'service' | 'path'>): string {
  return `${service} ${path}`;
}
