// Resolves the address of a Docker host to the engine of a simulated machine.

import { machineNamed } from '../../simulation/cluster/machine-named.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { CommandFailure } from '../../simulation/docker/failure.ts';
import type { Endpoint } from '../../simulation/engine/http.ts';

/** The machines of a world, each with its engine. */
interface Engines {
  readonly swarm: Swarm;
  engine(host: string): Endpoint;
}

/**
 * Finds the engine at `tcp://127.0.0.1:2375/worker1`, `tcp://worker1:2375` or `ssh://root@worker1`. The
 * machine's IP address can replace its name.
 */
export function connect(engines: Engines, address: string): Endpoint | undefined {
  const machine = machineAtAddress(engines.swarm, address);
  return machine === undefined ? undefined : engines.engine(machine);
}

/** @throws CommandFailure if the address has none of the forms that `connect` takes */
export function machineAtAddress(swarm: Swarm, address: string): string | undefined {
  const match =
    /^(?<scheme>tcp|ssh|http):\/\/(?:[^@/]*@)?(?<name>[^:/]+)(?::\d+)?(?:\/(?<path>[^/]*)\/?)?$/.exec(
      address,
    );
  const { scheme, name = '', path = '' } = match?.groups ?? {};
  if (scheme === undefined) {
    throw new CommandFailure(
      `${address} is not the address of a simulated engine: use tcp://127.0.0.1:2375/NODE, tcp://NODE:2375 or ssh://NODE`,
    );
  }
  const here = name === '127.0.0.1' || name === 'localhost';
  const wanted = here ? path || (swarm.machines[0]?.name ?? '') : name;
  return machineNamed(swarm.world, wanted);
}
