// Chooses the swarm under test by the services that conditions name (docs/reference/properties.md).

import { inSwarm, swarmOfMachine, swarmsOf } from '../../simulation/cluster/swarm-under-test.ts';
import { ScenarioFailure } from '../base/failure.ts';
import { listOf } from '../base/wording.ts';
import { committedState } from '../observe/raft/committed-state.ts';
import type { PropertyHost } from './host.ts';

/** Another swarm that has one of the services, if the swarm under test has none of them. */
function otherSwarmWith({ swarm, subjects }: PropertyHost, services: readonly string[]): string | undefined {
  const hasOne = (): boolean => {
    const state = committedState(swarm);
    return services.some((name) => state?.findByName('service', name) !== undefined);
  };
  if (services.length === 0 || hasOne()) return undefined;
  // A service that was removed is missing, and not elsewhere.
  const wasRemoved = services.some((name) => subjects.state.removed.has(name));
  if (wasRemoved && committedState(swarm) !== undefined) return undefined;
  return swarmsOf(swarm.world).find((swarmId) => inSwarm(swarm.world, swarmId, hasOne));
}

/** Makes the swarm that has the services of the properties the one under test. */
export function followServices(host: PropertyHost, services: readonly string[]): void {
  const swarmId = otherSwarmWith(host, services);
  if (swarmId !== undefined) host.swarm.focusOn(swarmId);
}

/**
 * Makes the swarm that has a service the one under test, for the duration of a wait or an assertion.
 * @returns a function that ends this
 * @throws ScenarioFailure if the properties are about another swarm
 */
export function visitSwarmOf(host: PropertyHost, service: string | undefined): () => void {
  const { swarm } = host;
  const { world } = swarm;
  const swarmId = service === undefined ? undefined : otherSwarmWith(host, [service]);
  if (swarmId === undefined) return () => {};
  if (swarm.hasProperties) {
    const machines = world.hostNames().filter((name) => swarmOfMachine(world, name) === swarmId);
    throw new ScenarioFailure(
      `${service} is a service of the swarm of ${listOf(machines, 3)}, but the properties of this test are about another swarm: check it with docker or curl`,
    );
  }
  const { focus } = world;
  swarm.focusOn(swarmId);
  return () => {
    // A property that was stated meanwhile has chosen its swarm.
    if (world.focus === swarmId && !swarm.hasProperties) swarm.focusOn(focus);
  };
}
