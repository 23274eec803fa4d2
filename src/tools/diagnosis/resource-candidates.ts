// Suggests reservations: higher ones for a machine that was overfilled, and lower ones for a task that fits nowhere.

import { runningContainers } from '../../lab/explain/origins/availability.ts';
import { neededReservations } from '../../lab/fixes/reservations.ts';
import type { MemoryUser } from '../../lab/observe/cause/lacks.ts';
import { eligibleNodesOf, shouldRun } from '../../lab/observe/converged.ts';
import type { Session } from '../../lab/session/session.ts';
import { statedBytes } from '../../simulation/agent/memory.ts';
import type { Service } from '../../simulation/model/objects.ts';
import type { Candidate } from './candidate.ts';
import { serviceCandidates } from './service-candidates.ts';

/** A lowered reservation is a multiple of these: 64 MiB, and a twentieth of a CPU. */
const steps = { memoryBytes: 64 * 2 ** 20, nanoCpus: 5e7 };

export function reservationsFor(users: readonly MemoryUser[], session: Session): readonly Candidate[] {
  return neededReservations(users).flatMap(({ serviceId, edit }) => {
    const service = session.swarm.state()?.get('service', serviceId);
    return (service && serviceCandidates(service.spec, session).reserveMemory(edit)) || [];
  });
}

/** The highest reservation with which an available node has room for one more task, unless the program needs more. */
export function lowerReservation(service: Service, session: Session): Candidate | false {
  const { swarm } = session;
  const [state, scheduler] = [swarm.state(), swarm.leadership()?.reactors?.scheduler];
  if (state === undefined || scheduler === undefined) return false;
  const { reservations } = service.spec.task;
  const tasks = state.tasksOfService(service.id).filter(shouldRun);
  const fits = eligibleNodesOf(state, service).flatMap(({ id }) => {
    const free = scheduler.nodes.get(id);
    const own = tasks.filter(({ nodeId }) => nodeId === id).length;
    if (free === undefined) return [];
    const highest = (key: keyof typeof steps): number => {
      const share = (free[key] + own * reservations[key]) / (own + 1);
      return share >= reservations[key] ? reservations[key] : Math.floor(share / steps[key]) * steps[key];
    };
    return { memoryBytes: highest('memoryBytes'), nanoCpus: highest('nanoCpus') };
  });
  const used = runningContainers(swarm.world).reduce(
    (most, { task, container }) =>
      task.serviceId === service.id ? Math.max(most, statedBytes(container)) : most,
    0,
  );
  const [best] = fits
    .filter((fit) =>
      (['memoryBytes', 'nanoCpus'] as const).every((key) => fit[key] > 0 || reservations[key] === 0),
    )
    .filter(({ memoryBytes }) => memoryBytes >= Math.min(used, reservations.memoryBytes))
    .sort((a, b) => b.memoryBytes - a.memoryBytes || b.nanoCpus - a.nanoCpus);
  return best !== undefined && serviceCandidates(service.spec, session).lowerReservation(best);
}
