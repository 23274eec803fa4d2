// Chooses the swarm under test by the services that conditions name (docs/reference/properties.md).

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import {
  inSwarm,
  isInOtherSwarm,
  swarmOfMachine,
  swarmsOf,
} from '../../simulation/cluster/swarm-under-test.ts';
import type { SwarmWorld } from '../../simulation/cluster/types.ts';
import { ScenarioFailure } from '../base/failure.ts';
import { listOf } from '../base/wording.ts';
import { committedState } from '../observe/raft/committed-state.ts';
import { ContainerTracker } from '../observe/running.ts';
import type { PropertyHost } from './host.ts';

/** The swarm whose managers have one of the services. If several swarms do, it prefers the swarm under test. */
function swarmWith({ swarm, subjects }: PropertyHost, services: readonly string[]): string | undefined {
  // Properties stay with the swarm whose service was removed, even if another swarm has a service of that name.
  const wasRemoved = services.some((name) => subjects.state.removed.has(name));
  if (wasRemoved && swarm.hasProperties && committedState(swarm) !== undefined) return swarm.world.focus;
  return findSwarm(swarm.world, () =>
    services.some((name) => committedState(swarm)?.findByName('service', name) !== undefined),
  );
}

function findSwarm(world: SwarmWorld, isWanted: () => boolean): string | undefined {
  if (isWanted()) return world.focus;
  return swarmsOf(world).find((swarmId) => swarmId !== world.focus && inSwarm(world, swarmId, isWanted));
}

/** Makes the swarm that has the services of the properties the one under test. */
export function followServices(host: PropertyHost, services: readonly string[]): void {
  const swarmId = services.length === 0 ? undefined : swarmWith(host, services);
  if (swarmId !== undefined && swarmId !== host.swarm.world.focus) host.swarm.focusOn(swarmId);
}

/**
 * Checks that a new property's service is in the swarm under test, which the earlier properties cannot leave.
 * @throws ScenarioFailure if the service is in another swarm
 */
export function requireTestedSwarm(host: PropertyHost, service: string): void {
  const { world } = host.swarm;
  const swarmId = swarmWith(host, [service]);
  if (swarmId !== undefined && swarmId !== world.focus) throw inOtherSwarm(world, service, swarmId);
}

function inOtherSwarm(world: SwarmWorld, service: string, swarmId: string): ScenarioFailure {
  const machines = world.hostNames().filter((name) => swarmOfMachine(world, name) === swarmId);
  return new ScenarioFailure(
    `${service} is a service of the swarm of ${listOf(machines, 3)}, but the properties of this test are about another swarm: check it with docker or curl`,
  );
}

/** Moves the test to another swarm that has just created one of its services, if the old swarm has no manager left. */
export function followRedeploy(swarm: Swarm, host: string, service: string): void {
  if (!isInOtherSwarm(swarm.world, host) || swarm.managers().length > 0) return;
  if (committedState(swarm)?.findByName('service', service) !== undefined)
    swarm.focusOn(swarmOfMachine(swarm.world, host));
}

/**
 * Makes the swarm that has a service the one under test, for the duration of a wait or an assertion.
 * @returns a function that restores the previous swarm
 * @throws ScenarioFailure if the properties are about another swarm
 */
export function visitSwarmOf(host: PropertyHost, service: string | undefined): () => void {
  const { swarm } = host;
  const { world } = swarm;
  if (service === undefined) return () => {};
  // Containers keep running in a swarm that has lost all its managers.
  const hasContainers = (): boolean => ContainerTracker.of(swarm).list(service).length > 0;
  const swarmId = swarmWith(host, [service]) ?? findSwarm(world, hasContainers);
  if (swarmId === undefined || swarmId === world.focus) return () => {};
  if (swarm.hasProperties) throw inOtherSwarm(world, service, swarmId);
  const { focus } = world;
  swarm.focusOn(swarmId);
  return () => {
    // A property that was stated meanwhile has chosen its swarm.
    if (world.focus === swarmId && !swarm.hasProperties) swarm.focusOn(focus);
  };
}
