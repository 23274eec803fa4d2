// Tracks the "home" of each slot's data, and which tasks have started without that data. The home is where the slot's
// first task had the data, until the user copies it.

import { SwarmView } from '../../../simulation/cluster/swarm-view.ts';
import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import type { ServiceSpec } from '../../../simulation/model/spec.ts';
import { taskName } from '../../../simulation/model/task-name.ts';
import { addToGroup } from '../../base/groups.ts';
import { allowedMachinesOf } from '../allowed-machines.ts';
import { type Disks, isGone } from './disks.ts';
import type { DataAccess } from './observer.ts';

/** A task has started without the data of its slot. */
export interface DataLoss {
  /** The access of the task that first had the data. */
  readonly home: DataAccess;
  readonly task: Task;
  readonly machine: string;
  readonly at: number;
  /** The volume had been removed or emptied, or its disk erased. */
  readonly wasGone: boolean;
  /** What the task finds instead. `newer data`: the files of an earlier task that had also started without the data. */
  readonly finds: 'nothing' | 'newer data' | 'data of another replica';
}

/** A task that lacks the data of `home`. */
export type DataLack = Pick<DataLoss, 'home' | 'task' | 'machine' | 'finds'>;

/** Plain data. */
export interface HomesHistory {
  readonly accesses: DataAccess[];
  /** The first access for each slot and path. It defines where the data is. */
  readonly homes: DataAccess[];
  readonly losses: DataLoss[];
}

export class Homes {
  readonly #world: SwarmWorld;
  readonly #disks: () => Disks;
  #history: HomesHistory = { accesses: [], homes: [], losses: [] };
  readonly #ofSlot = new Map<string, DataAccess[]>();
  readonly #ofService = new Map<string, DataAccess[]>();
  /** By task ID. */
  readonly #accesses = new Map<string, DataAccess[]>();
  /** By task ID. */
  readonly #losses = new Map<string, DataLoss[]>();
  readonly #accessesOfSlot = new Map<string, DataAccess[]>();
  /** The `ownUseOf` key of every access. */
  readonly #uses = new Set<string>();
  /** The `useOf` key and the `copy` of every home. */
  readonly #homeUses = new Set<string>();

  constructor(world: SwarmWorld, disks: () => Disks) {
    this.#world = world;
    this.#disks = disks;
  }

  get history(): HomesHistory {
    return this.#history;
  }

  /** @param keeps selects the services whose history continues */
  continueFrom({ accesses, homes, losses }: HomesHistory, keeps = (_service: string) => true): void {
    this.#history = { accesses: [], homes: homes.filter(({ service }) => keeps(service)), losses: [] };
    for (const index of [this.#accesses, this.#losses, this.#accessesOfSlot, this.#uses]) index.clear();
    this.#indexHomes();
    for (const access of accesses) if (keeps(access.service)) this.#addAccess(access);
    for (const loss of losses) if (keeps(loss.home.service)) this.#addLoss(loss);
  }

  /**
   * Forgets the losses and homes of a removed service whose name a new service takes. Only data that the new service
   * mounts again stays in its home, if it still exists and was never lost. A stack that is removed and deployed again
   * therefore loses its data if it starts on another machine.
   */
  noteNewService({ name, task }: ServiceSpec): void {
    const { accesses, homes, losses } = this.#history;
    const lostSlots = new Set(losses.map(({ home }) => home.slot));
    const isTakenOver = (home: DataAccess): boolean => {
      const declared = home.task.spec.container.mounts.find(({ target }) => target === home.mount?.target);
      const isMounted = task.container.mounts.some(({ source }) => source === declared?.source);
      return isMounted && !lostSlots.has(home.slot) && this.#disks().fateOf(home) === 'kept';
    };
    this.continueFrom({
      accesses,
      homes: homes.filter((home) => home.service !== name || isTakenOver(home)),
      losses: losses.filter(({ home }) => home.service !== name),
    });
  }

  /** Where the slots of a service have their data. */
  of(service: string): readonly DataAccess[] {
    return this.#ofService.get(service) ?? [];
  }

  accessesOf(taskId: string): readonly DataAccess[] {
    return this.#accesses.get(taskId) ?? [];
  }

  lastOf(slot: string): DataAccess | undefined {
    return this.#accessesOfSlot.get(slot)?.at(-1);
  }

  /** The access with which a slot got its data back after a loss. Undefined if there is none, or the data is gone. */
  returnAfter({ home, task, at }: DataLoss): DataAccess | undefined {
    const current = this.#ofSlot.get(home.slot)?.find(({ path }) => path === home.path);
    if (current === undefined || this.#disks().fateOf(current) !== 'kept') return undefined;
    return this.#accessesOfSlot
      .get(home.slot)
      ?.find((each) => each.copy === current.copy && (each.at > at || each.task.id === task.id));
  }

  /** The data that a task has started without. */
  lossesOf({ id }: Task): readonly DataLoss[] {
    return this.#losses.get(id) ?? [];
  }

  /** False if `lacksOf` is empty for every task. */
  get mayLack(): boolean {
    return this.#losses.size > 0 || this.#disks().history.erasures.size > 0;
  }

  /** The homes whose files were lost from a volume or folder that is still there. */
  get emptied(): readonly DataAccess[] {
    const disks = this.#disks();
    if (disks.history.erasures.size === 0) return [];
    return this.#history.homes.filter((home) => disks.erasureOf(home) !== undefined);
  }

  /** The data that a running task lacks now. Its volume may have been emptied or restored since its start. */
  lacksOf(task: Task): readonly DataLack[] {
    const own = this.accessesOf(task.id);
    const isInUse = (home: DataAccess): boolean =>
      accessesForHome(home, own).some(({ copy }) => copy === home.copy);
    const erased = (this.#ofSlot.get(own[0]?.slot ?? '') ?? []).filter(
      (home) => isInUse(home) && this.#disks().erasureOf(home) !== undefined,
    );
    return [
      ...this.lossesOf(task).filter(({ home }) => !isInUse(home)),
      ...erased.map((home): DataLack => ({ home, task, machine: own[0]?.machine ?? '', finds: 'nothing' })),
    ];
  }

  /** @param own the accesses of the task. There are none if an update has removed its mounts. */
  noteStart(task: Task, machine: string, own: readonly DataAccess[]): void {
    if (this.#losses.has(task.id)) return;
    const disks = this.#disks();
    const inSlot = [...(this.#ofSlot.get(taskName(task, machine)) ?? [])];
    for (const home of inSlot.length > 0 ? inSlot : this.#homesLeft(task)) {
      const searched = accessesForHome(home, own);
      const isInUse = searched.some(({ copy }) => copy === home.copy);
      if (isInUse && disks.erasureOf(home) === undefined) continue;
      const restored = searched.find((each) => !this.#homeUses.has(each.copy) && disks.isCopy(each, home));
      if (restored === undefined) {
        const finds = this.#findsInstead(home, own, isInUse);
        this.#addLoss({
          home,
          task,
          machine,
          at: this.#world.now,
          wasGone: isGone(disks.fateOf(home)),
          finds,
        });
      } else {
        const { homes } = this.#history;
        homes.splice(homes.indexOf(home), 1, restored);
        this.#indexHomes();
      }
    }
    for (const access of own) {
      if (!inSlot.some(({ path, copy }) => path === access.path || copy === access.copy)) {
        this.#history.homes.push(access);
        this.#indexHome(access);
      }
      this.#addAccess(access);
    }
  }

  #findsInstead(home: DataAccess, own: readonly DataAccess[], isErased: boolean): DataLoss['finds'] {
    if (isErased) {
      const last = this.lastOf(home.slot) ?? home;
      return last.copy === home.copy && this.#disks().erasureOf(last) === undefined
        ? 'newer data'
        : 'nothing';
    }
    const found = own.find(({ path }) => path === home.path);
    if (found === undefined || found.source === '') return 'nothing';
    if (this.#homeUses.has(useOf(found))) return 'data of another replica';
    return this.#uses.has(ownUseOf(found)) ? 'newer data' : 'nothing';
  }

  /** The homes that a global service left by moving to new slots: its constraints now exclude all its old machines. */
  #homesLeft({ serviceAnnotations: { name }, serviceId, meta }: Task): readonly DataAccess[] {
    const swarm = SwarmView.of(this.#world);
    if (swarm.state()?.get('service', serviceId)?.spec.mode.kind !== 'global') return [];
    const earlier = this.of(name).filter(({ at }) => at < meta.createdAt);
    if (earlier.length === 0) return [];
    const allowed = allowedMachinesOf(swarm, name);
    return earlier.some(({ machine }) => allowed.includes(machine)) ? [] : earlier;
  }

  #addAccess(access: DataAccess): void {
    this.#history.accesses.push(access);
    addToGroup(this.#accesses, access.task.id, access);
    addToGroup(this.#accessesOfSlot, access.slot, access);
    this.#uses.add(ownUseOf(access));
  }

  #addLoss(loss: DataLoss): void {
    this.#history.losses.push(loss);
    addToGroup(this.#losses, loss.task.id, loss);
  }

  #indexHomes(): void {
    for (const index of [this.#ofSlot, this.#ofService, this.#homeUses]) index.clear();
    for (const home of this.#history.homes) this.#indexHome(home);
  }

  #indexHome(home: DataAccess): void {
    addToGroup(this.#ofSlot, home.slot, home);
    addToGroup(this.#ofService, home.service, home);
    this.#homeUses.add(useOf(home)).add(home.copy);
  }
}

/** The accesses in which a task looks for the data of `home`. An update may have moved the volume to another path. */
function accessesForHome(home: DataAccess, own: readonly DataAccess[]): readonly DataAccess[] {
  const inPlace = own.filter(({ path }) => path === home.path);
  return inPlace.length > 0 ? inPlace : own;
}

function useOf({ service, path, copy }: DataAccess): string {
  return `${service} ${path} ${copy}`;
}

/** Like `useOf`, but differs for a removed service that had the same name. */
function ownUseOf(access: DataAccess): string {
  return `${access.task.serviceId} ${useOf(access)}`;
}
