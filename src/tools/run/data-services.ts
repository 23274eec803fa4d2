// Finds the services whose data a test should keep by default. In a project, their `lab program` says so.

import { compareNames } from '../../lab/base/name-order.ts';
import { dataMountsOf, describedData, needsOwnFiles } from '../../lab/observe/data/mounts.ts';
import type { Session } from '../../lab/session/session.ts';
import { serviceProfile } from '../../simulation/model/images/service-profile.ts';
import { isJob } from '../../simulation/model/job.ts';
import type { ServiceSpec } from '../../simulation/model/spec.ts';

/** Whether a new task could start without data that the service needs, and that no peer gives it. */
export function canLoseData(spec: ServiceSpec, { swarm, subjects }: Session): boolean {
  const { name, mode, task } = spec;
  const owner = { spec: task, serviceId: '', serviceAnnotations: spec };
  const local = dataMountsOf(swarm.world, owner, task.container.mounts, undefined).filter(
    ({ isEssential, isShared, hasPeers }) => isEssential && !isShared && !hasPeers,
  );
  if (local.length === 0 || isJob(mode)) return false;
  if (describedData(swarm.world, name).length > 0) return true;
  // A global service has its own files on each machine by design, unless it is a database.
  if (subjects.state.described.has(name) || (mode.kind === 'global' && !needsOwnFiles(owner))) return false;
  return serviceProfile(spec).needsVolume || local.some(({ source }) => source !== '');
}

/** The default properties about data, for a test that states none. */
export function dataProperties(session: Session): readonly string[] {
  return (session.swarm.state()?.list('service') ?? [])
    .filter(({ spec }) => wantsTasks(spec) && canLoseData(spec, session))
    .map(({ spec }) => `${spec.name} keeps its data`)
    .sort(compareNames);
}

function wantsTasks({ mode }: ServiceSpec): boolean {
  return mode.kind !== 'replicated' || mode.replicas > 0;
}
