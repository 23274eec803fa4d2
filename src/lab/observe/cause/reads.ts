// Records which services a scenario has queried since time last passed, and whether it has asked for the leader. A condition written
// in TypeScript does not name its subject, so a failure report looks for the cause among the recorded names.

import type { SwarmWorld } from '../../../simulation/cluster/types.ts';

const reads = new WeakMap<SwarmWorld, { readonly now: number; readonly names: Set<string> }>();

export function noteRead(world: SwarmWorld, names: readonly string[]): void {
  let current = reads.get(world);
  if (current?.now !== world.now) {
    current = { now: world.now, names: new Set() };
    reads.set(world, current);
  }
  for (const name of names) current.names.add(name);
}

export function forgetReads(world: SwarmWorld): void {
  reads.delete(world);
}

/**
 * Returns the names that were queried at this instant, in reverse order of their first query.
 * @param read if given, it is called, and only the names that it queries are returned
 */
export function namesRead(world: SwarmWorld, read?: () => unknown): readonly string[] {
  if (read !== undefined) forgetReads(world);
  read?.();
  const current = reads.get(world);
  return current?.now === world.now ? [...current.names].reverse() : [];
}
