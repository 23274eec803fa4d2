// Chooses the properties that `swarmlab tolerance` checks if the user states none, such as that each service runs.

import { compareNames } from '../../lab/base/name-order.ts';
import { ContainerTracker } from '../../lab/observe/running.ts';
import type { Session } from '../../lab/session/session.ts';
import { faultKindRecords, kindOf } from '../../simulation/faults/kinds.ts';
import { TaskState } from '../../simulation/model/state.ts';
import { quorumProperty, rejoinProperty, runningProperty } from '../project/properties.ts';
import { isLongRunning, type StackService } from '../project/services/services.ts';
import type { Deployments } from '../project/workload.ts';
import { dataProperties } from '../run/data-services.ts';
import type { ToleranceFault } from './result.ts';

/** The default properties for a project's stacks. Empty if `swarmlab.yml` has properties. */
export function defaultsOfProject(deployments: Deployments, fault: ToleranceFault): readonly string[] {
  const defaults = deployments
    .defaultProperties()
    .map((text) => (text === rejoinProperty ? quorumProperty(deployments.machines()) : text));
  const services = deployments.services().filter(isLongRunning);
  return defaults.length === 0 ? [] : [...defaults, ...requestProperties(services, fault)];
}

/** The default properties for a script or scenario. `session` must be at the end of a run without faults. */
export function defaultsOfWorkload(session: Session, fault: ToleranceFault): readonly string[] {
  const services = longRunningIn(session).toSorted((a, b) => compareNames(a.name, b.name));
  return [
    quorumProperty(session.swarm.machines),
    ...services.map(({ name }) => runningProperty(name, 1, session.swarm.machines)),
    ...dataProperties(session),
    ...requestProperties(services, fault),
  ];
}

type NamedSpec = Pick<StackService, 'name' | 'spec'>;

function requestProperties(services: readonly NamedSpec[], fault: ToleranceFault): readonly string[] {
  const published = services.filter(({ spec }) =>
    spec.endpoint?.ports.some(({ protocol }) => protocol === 'tcp'),
  );
  return keepsContainers(fault) ? published.map(({ name }) => `${name} responds within 2m`) : [];
}

/** Whether a fault hits only the network. Containers then keep running, so only requests can show the outage. */
export function keepsContainers(fault: ToleranceFault): boolean {
  const { impact } = faultKindRecords[kindOf(fault)];
  return impact === 'disconnection' || impact === 'degraded network';
}

/** Leaves out jobs, services without replicas, and those whose tasks have done their work. */
function longRunningIn({ swarm }: Session): readonly NamedSpec[] {
  const state = swarm.state();
  return (state?.list('service') ?? []).flatMap(({ id, spec }) => {
    const { name, mode, task } = spec;
    const hasCompleted =
      task.restart?.condition !== undefined &&
      task.restart.condition !== 'any' &&
      ContainerTracker.of(swarm).count(name).total === 0 &&
      state?.tasksOfService(id).some(({ status }) => status.state === TaskState.Complete);
    const wantsTasks = mode.kind === 'global' || (mode.kind === 'replicated' && mode.replicas > 0);
    return wantsTasks && !hasCompleted ? { name, spec } : [];
  });
}
