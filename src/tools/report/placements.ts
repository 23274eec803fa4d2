// What a report shows in place of a cause that is not known: where the tasks of a service ran before the fault, and
// where they run at the failure.

import { budgetOf } from '../../lab/base/event-budget.ts';
import { groupsOf } from '../../lab/base/groups.ts';
import { listOf } from '../../lab/base/wording.ts';
import { replayUntil } from '../../lab/explain/replay.ts';
import { vacatedMachines } from '../../lab/observe/cause/vacancy.ts';
import { runningContainersOn } from '../../lab/observe/running.ts';
import type { SwarmState } from '../../simulation/cluster/swarm-view.ts';
import type { SwarmWorld } from '../../simulation/cluster/types.ts';
import { isFault, recordOf } from '../../simulation/faults/records.ts';

const maxServices = 3;
const maxMachines = 8;

/**
 * A sentence for each service, such as `Containers of web: 2 on worker1. Before the fault: 1 on worker1 and 1 on worker2.`
 * Empty if the budget of the report cannot pay for a replay.
 * @param from when the outage began; the last fault until then counts
 * @param at when the failure came
 */
export function placementTexts(
  world: SwarmWorld,
  services: readonly string[],
  from: number,
  at: number,
): readonly string[] {
  if (services.length === 0 || world.handled > budgetOf(world).ofStep) return [];
  const fault = world.journal.findLast(
    ({ at: time, input }) =>
      time <= from &&
      input.kind === 'fault' &&
      isFault(input.fault) &&
      !recordOf(input.fault).isMaintenance?.(input.fault),
  );
  const before = fault && replayUntil(world, fault.at - 1);
  const after = at < world.now ? replayUntil(world, at) : world;
  return services.slice(0, maxServices).map((service) => {
    const [earlier, later] = [before && placesOf(before, service), placesOf(after, service)];
    const history =
      earlier === undefined ? '' : ` Before the fault: ${earlier === later ? 'the same' : earlier}.`;
    return `Containers of ${service}: ${later}.${history}`;
  });
}

/** Undefined unless one of the services has left a machine that is available again. */
export function vacancyText(swarm: SwarmState, services: readonly string[]): string | undefined {
  const state = swarm.state();
  for (const name of services) {
    const service = state?.findByName('service', name);
    const machines = state && service ? vacatedMachines({ swarm, state, service }) : [];
    if (machines.length > 0)
      return `Swarm has replaced the tasks of ${name} on ${listOf(machines, maxMachines)} elsewhere, and moves no task back to a machine that returns.`;
  }
  return undefined;
}

function placesOf(world: SwarmWorld, service: string): string {
  const containers = world
    .hostNames()
    .flatMap((host) => runningContainersOn(world, host))
    .filter(({ task }) => task.serviceAnnotations.name === service);
  const places = groupsOf(containers, ({ machine }) => machine)
    .toSorted((a, b) => b.length - a.length)
    .map((group) => `${group.length} on ${group[0].machine}`);
  return places.length === 0 ? 'none' : listOf(places, maxMachines);
}
