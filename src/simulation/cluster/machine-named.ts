// Resolves what a client calls a machine.

import type { SwarmWorld } from './types.ts';

/** The machine with this name, or the one that is reached at this IP address. Undefined unless it has an engine. */
export function machineNamed(world: SwarmWorld, name: string): string | undefined {
  const host = world.hasHost(name) ? name : world.addresses.hostBehind(name);
  return host !== undefined && world.configOf(host).role === 'node' ? host : undefined;
}
