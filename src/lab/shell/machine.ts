// The address and the power of a session's machines.

import type { Session } from '../session/session.ts';

export function addressOf({ world }: Session['swarm'], machine: string): string {
  const config = world.configOf(machine);
  return config.role === 'node' ? config.addr : '';
}

/** Whether a machine is on, with or without its engine. */
export function isPoweredOn({ swarm: { world } }: Session, machine: string): boolean {
  return world.isUp(machine) || world.hasExited(machine);
}
