// Builds the trial with the slowest recovery from the loss of one machine: the leader crashes while it runs a
// task of every service that may run there. The other trials may miss this case, because chance decides which
// manager leads and where tasks run.

import { scheduleText } from '../../../lab/session/faults/schedule.ts';
import type { ProjectAddress } from '../../project/routes/addresses.ts';
import type { StackService } from '../../project/services/services.ts';
import { racesOfLoss } from '../../search/harmful-sides.ts';
import { msg } from '../catalogue/message.ts';
import { lost, named, type Topology, type Trial } from './trials.ts';

export function worstLosses(topology: Topology, addresses: readonly ProjectAddress[]): readonly Trial[] {
  const { managers, services } = topology;
  // With fewer than three managers, no other manager can take over.
  if (managers.length < 3) return [];
  const onRoutes = services.filter(({ name }) =>
    addresses.some(({ route }) => route.some((stop) => stop.name === name)),
  );
  // Pick the manager with the fewest pinned services: they stay down, and hide the others' recovery time.
  const pinsOn = (machine: string): number =>
    onRoutes.filter(({ allowedHosts }) => allowedHosts.every((each) => each === machine)).length;
  const [leader = ''] = [topology.leader, ...managers].sort((a, b) => pinsOn(a) - pinsOn(b));
  const allowed = onRoutes.filter(({ allowedHosts }) => allowedHosts.includes(leader));
  if (allowed.length === 0) return [];
  const moved = allowed.filter(
    ({ spec, hosts }) => spec.mode.kind === 'replicated' && !hosts.includes(leader),
  );
  const harmfulSides = scheduleText({ faults: [], races: racesOfLoss({ hasOverlay: true }) });
  return [
    {
      ...lost(leader),
      ...named(msg('worstLoss', leader)),
      ...(leader !== topology.leader && { leader }),
      arrangement: [
        moved.map((each) => ({ on: leader, type: pinLine(each, leader) })),
        [...moved.map((each) => ({ on: leader, type: unpinLine(each, leader) })), { faults: harmfulSides }],
      ],
      judges: [],
    },
  ];
}

/** Moves one replica to the machine. The update delay keeps the other replicas where they are. */
function pinLine({ fullName }: StackService, machine: string): string {
  return `docker service update -d --update-parallelism 1 --update-delay 1h --constraint-add node.hostname==${machine} ${fullName}`;
}

/** Removes the pin. The moved task stays, because its machine still satisfies the constraints. */
function unpinLine({ fullName }: StackService, machine: string): string {
  return `docker service update -d --update-delay 0s --constraint-rm node.hostname==${machine} ${fullName}`;
}
