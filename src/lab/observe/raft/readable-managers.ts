// The state of every manager, whether it runs or is only on the disk of a machine without power.

import { isManagerRecord } from '../../../simulation/cluster/boot.ts';
import { swarmProgram } from '../../../simulation/cluster/program.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { isInOtherSwarm } from '../../../simulation/cluster/swarm-under-test.ts';
import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import type { ManagerContext } from '../../../simulation/manager/context.ts';
import { restartManager } from '../../../simulation/manager/manager.ts';
import type { ManagerState } from '../../../simulation/manager/state.ts';
import { readStorage } from '../../../simulation/manager/storage.ts';
import { addressBook } from '../../../simulation/sim/addresses.ts';
import { readFile } from '../../../simulation/sim/disk.ts';

/** The managers of the swarm under test that run, or are on the disks of machines without power, by machine. */
export function readableManagers(world: SwarmWorld): ReadonlyMap<string, ManagerState> {
  return new Map(
    world.hostNames().flatMap((host) => {
      const state = world.stateOf(host);
      const running = state?.role === 'node' && state.manager?.expelled === false ? state.manager : undefined;
      const manager = running ?? managerOnDisk({ world }, host);
      return manager === undefined || isInOtherSwarm(world, host) ? [] : [[host, manager] as const];
    }),
  );
}

/** The state with which a powered-off manager would start. */
export function managerOnDisk({ world }: Pick<Swarm, 'world'>, host: string): ManagerState | undefined {
  return world.isUp(host) ? undefined : storedManager(world, host);
}

/** By disk. A disk changes only with a fault or a sync. */
const recovered = new WeakMap<
  object,
  { readonly version: string; readonly manager: ManagerState | undefined }
>();

/** The state with which a manager would start, also on a machine that is shutting down or locked. */
export function storedManager(world: SwarmWorld, host: string): ManagerState | undefined {
  const disk = world.diskStateOf(host);
  const version = `${world.struck} ${disk.busyUntil} ${disk.syncs.length} ${disk.synced.size}`;
  const known = recovered.get(disk);
  if (known?.version === version) return known.manager;
  const stored = readStorage((file) => readFile(disk, file).records.filter(isManagerRecord));
  const manager = stored && restartManager(detachedContext(host), stored, { preVote: false, life: 0 });
  recovered.set(disk, { version, manager });
  return manager;
}

/** A context through which a manager cannot affect the world. */
function detachedContext(host: string): ManagerContext {
  const ignore = (): number => 0;
  return {
    host,
    watched: false,
    addresses: addressBook(swarmProgram, new Map()),
    now: ignore,
    send: ignore,
    later: ignore,
    cancel: ignore,
    random: ignore,
    race: () => false,
    append: ignore,
    replace: ignore,
    sync: ignore,
    note: ignore,
    mix: ignore,
  };
}
