// The machines of a world can form several swarms. Reports and checks cover one of them, the swarm under test, whose ID
// is `World.focus`. It is the first swarm of the run, until another swarm replaces it (`succeedSwarm`), or a property
// that the scenario checks selects another swarm.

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

/**
 * Calls `read` with `swarmId` as the swarm under test, and then restores the previous one. Undefined means all swarms.
 */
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
 * Makes the swarm of `host` the swarm under test, if the current one has no manager left. Call it when a machine has
 * initialized, joined or restored a swarm.
 * @param isKept whether the scenario checks properties of the current swarm. That swarm is then replaced only if it has
 *   no machine left, so that the loss of its managers is noticed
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
