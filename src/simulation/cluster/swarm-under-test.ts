// The machines of a world can form several swarms. Observers report on one of them, the swarm under test, whose ID is
// the world's `focus`. It is the first swarm of the run, until another replaces it or a property chooses another.

import { readFile } from '../sim/disk.ts';
import { identityFile, identityIn, swarmIdOf } from './membership/identity.ts';
import type { Identity, SwarmWorld } from './types.ts';

/** The swarm of a machine, also while it is off or locked; undefined if it is in none. */
export function swarmOfMachine(world: SwarmWorld, host: string): string | undefined {
  const state = world.stateOf(host);
  if (state !== undefined && state.role !== 'node') return undefined;
  // Only a locked node has an identity on its disk that it does not use.
  const running = state && swarmIdOf(state);
  return running !== undefined || state?.lockKey === '' ? running : identityOf(world, host)?.swarmId;
}

function identityOf(world: SwarmWorld, host: string): Identity | undefined {
  const state = world.stateOf(host);
  const running = state?.role === 'node' ? state.identity : undefined;
  return running ?? identityIn(readFile(world.diskStateOf(host), identityFile));
}

/** Whether a machine belongs to a swarm other than the one under test. */
export function isInOtherSwarm(world: SwarmWorld, host: string): boolean {
  const { focus } = world;
  return focus !== undefined && (swarmOfMachine(world, host) ?? focus) !== focus;
}

/** The IDs of the swarms that have a machine, in the order of their first machines. */
export function swarmsOf(world: SwarmWorld): readonly string[] {
  return [...new Set(world.hostNames().flatMap((host) => swarmOfMachine(world, host) ?? []))];
}

/** Calls `read` while another swarm is the one under test. */
export function inSwarm<R>(world: SwarmWorld, swarmId: string | undefined, read: () => R): R {
  const { focus } = world;
  world.focus = swarmId;
  try {
    return read();
  } finally {
    world.focus = focus;
  }
}

/**
 * Call it when a machine has started, joined or restored a swarm. That swarm replaces the one under test if the latter
 * has no machine left, or no manager.
 * @param isKept a property is about the swarm under test, so the loss of its managers must not go unnoticed
 */
export function succeedSwarm(world: SwarmWorld, host: string, isKept: boolean): void {
  const swarmId = identityOf(world, host)?.swarmId;
  if (swarmId === undefined || swarmId === world.focus) return;
  const remains = world.hostNames().some((other) => {
    if (world.focus === undefined || swarmOfMachine(world, other) !== world.focus) return false;
    return isKept || identityOf(world, other)?.role === 'manager';
  });
  if (!remains) world.focus = swarmId;
}
