// The view model of data: which tasks run without their data, and whose data each volume has.
// All facts come from the `DataObserver`, which `lab explain` and the condition `keeps its data` read too.

import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { taskName } from '../../../simulation/model/task-name.ts';
import { distinctBy, groupsOf } from '../../base/groups.ts';
import type { DataFate } from '../data/disks.ts';
import type { DataLack } from '../data/homes.ts';
import { isWorthKeeping, whereaboutsOf } from '../data/incidents.ts';
import type { DataObserver } from '../data/observer.ts';
import { runsOn } from '../running.ts';
import type { DataLackView, VolumeRole } from './view-model.ts';

/** The data that a running task lacks, if that data is worth keeping. */
export function lackOf({ homes }: DataObserver, task: Task): DataLack | undefined {
  return homes.lacksOf(task).find(({ home }) => isWorthKeeping(home));
}

/** One lack for each slot that runs without its data, oldest first. */
export function currentLacks(world: SwarmWorld, observer: DataObserver): readonly DataLack[] {
  const { homes } = observer;
  // Add the tasks whose volume was emptied after they started, because no loss is recorded for them.
  const emptied = homes.emptied.flatMap(({ slot }) => homes.lastOf(slot) ?? []);
  const lacks = [...homes.history.losses, ...emptied]
    .filter(({ task, machine }) => runsOn(world, machine, task.id))
    .flatMap(({ task }) => lackOf(observer, task) ?? []);
  return distinctBy(lacks.toReversed(), ({ task, machine }) => taskName(task, machine)).toReversed();
}

export function lackView(observer: DataObserver, { home, task, machine }: DataLack): DataLackView {
  const data = whereaboutsOf(home, observer.fateOf(home));
  return { service: home.service, slot: taskName(task, machine), machine, data };
}

/** A volume or host folder in which tasks have had data. */
export interface DataStore extends VolumeRole {
  /** The name of the volume, or the path of the folder. */
  readonly name: string;
  /** Whether to show it as filled even without files, because a database has used it or a task has lacked its data. */
  readonly standsForData: boolean;
}

type CopyRole = Omit<DataStore, 'name'>;

/** The fates after which a copy no longer exists, although a new volume may have its name. */
const removals: readonly DataFate[] = ['ends with its container', 'volume removed', 'disk erased'];

/** By machine. */
export function dataStoresOf(observer: DataObserver): ReadonlyMap<string, readonly DataStore[]> {
  const roles = rolesOfCopies(observer);
  const stores = new Map<string, Map<string, DataStore>>();
  for (const access of observer.homes.history.accesses) {
    const { copy, machine, mount } = access;
    const role = roles.get(copy);
    if (role === undefined || mount === undefined) continue;
    const byName = stores.get(machine) ?? new Map<string, DataStore>();
    if (byName.has(mount.source) || removals.includes(observer.fateOf(access))) continue;
    stores.set(machine, byName.set(mount.source, { ...role, name: mount.source }));
  }
  return new Map([...stores].map(([machine, byName]) => [machine, [...byName.values()]]));
}

/** By `DataAccess.copy`. */
function rolesOfCopies(observer: DataObserver): ReadonlyMap<string, CopyRole> {
  const { homes, losses } = observer.homes.history;
  const roles = new Map<string, CopyRole>();
  const emptied = new Set(observer.homes.emptied);
  const missed = new Set(losses.map(({ home }) => home));
  for (const sharers of groupsOf(homes.filter(isWorthKeeping), ({ copy }) => copy)) {
    const home = sharers.find(({ needsOwnFiles }) => needsOwnFiles) ?? sharers[0];
    const hasSeveralSlots = sharers.some(
      ({ service, slot }) => service === home.service && slot !== home.slot,
    );
    const is = emptied.has(home) ? 'emptied' : 'home';
    roles.set(home.copy, {
      is,
      owner: hasSeveralSlots ? home.service : home.slot,
      standsForData: is === 'home' && (home.needsOwnFiles || sharers.some((each) => missed.has(each))),
    });
  }
  // A copy that has replaced the data of a service is new, unless the user has since moved the data there.
  const homeUses = new Set(homes.map(({ slot, copy }) => `${slot} ${copy}`));
  for (const { home, task, finds } of losses) {
    const copy = observer.accessesOf(task).find(({ path }) => path === home.path)?.copy;
    const isNew = finds === 'nothing' && isWorthKeeping(home) && !homeUses.has(`${home.slot} ${copy}`);
    if (copy !== undefined && isNew) roles.set(copy, { is: 'new', owner: home.slot, standsForData: false });
  }
  return roles;
}
