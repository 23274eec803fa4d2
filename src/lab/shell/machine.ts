// Looks up the machines of a session by name or address.

import type { Session } from '../session/session.ts';

/** The machine of that name or address; undefined when there is none. */
export function machineNamed({ swarm }: Session, name: string): string | undefined {
  return swarm.machines.find((machine) => machine.name === name || addressOf(swarm, machine.name) === name)
    ?.name;
}

export function addressOf({ world }: Session['swarm'], machine: string): string {
  const config = world.configOf(machine);
  return config.role === 'node' ? config.addr : '';
}

/** Whether a machine is on, with or without its engine. */
export function isPoweredOn({ swarm: { world } }: Session, machine: string): boolean {
  return world.isUp(machine) || world.hasExited(machine);
}
