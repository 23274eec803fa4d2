// Creates the probe for each kind of condition. A probe evaluates a condition, such as `web.running >= 2`,
// against the simulated world, for a property, `lab wait` or `lab expect`.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { listOf } from '../../base/wording.ts';
import { areRolesChanging, leaderBlocker } from '../../observe/blockers.ts';
import { blockingTaskError, convergenceBlocker } from '../../observe/cause/convergence.ts';
import { ManagerChanges } from '../../observe/manager-changes.ts';
import { servicesOnPath } from '../../observe/request-routes.ts';
import { ContainerTracker } from '../../observe/running.ts';
import { noteStaleRead } from '../../observe/stale-records.ts';
import { serviceNames } from '../../observe/views.ts';
import type { PropertyHost } from '../host.ts';
import { type Condition, isAboutRequests } from './condition.ts';
import { dataHistoryProbe, dataPropertyProbe, retroactiveDataProbe } from './keeps-data.ts';
import { inputsOf, type Probe, type ProbeState, type ProbeUse } from './probe.ts';
import { quorumProbe } from './quorum.ts';
import { failedProbe, imageProbe, nodeProbe, serviceProbe, tasksProbe, updateProbe } from './recorded.ts';
import { respondsProbe, successProbe } from './requests.ts';
import { afterStartup, runningProbe } from './running.ts';
import { settledProbe } from './settled.ts';

/** @param within the time limit of the property that uses the probe, in microseconds */
export function createProbe(
  condition: Condition,
  host: PropertyHost,
  use: ProbeUse,
  saved?: ProbeState,
  within = 0,
): Probe {
  const { swarm } = host;
  const startup = saved?.kind === 'startup' ? saved : undefined;
  if (use === 'command' && isAboutRequests(condition))
    for (const service of servicesOnPath(condition, swarm)) host.subjects.state.requested.add(service);
  switch (condition.kind) {
    case 'running':
      return afterStartup(runningProbe(condition, swarm, use, within), condition.service, host, use, startup);
    case 'responds':
      return respondsProbe(condition, swarm, use, saved?.kind === 'responds' ? saved : undefined);
    case 'success':
      return successProbe(condition, swarm, use, saved?.kind === 'success' ? saved : undefined);
    case 'keeps its data':
      return dataProbe(condition, swarm, use, saved);
    case 'has quorum':
      return quorumProbe(swarm);
    case 'converged':
      return convergedProbe(condition.service, host);
    case 'all converged':
      return allConvergedProbe(host);
    case 'all settled':
      return settledProbe(condition, host, saved?.kind === 'settled' ? saved : undefined);
    case 'leader':
      return leaderProbe(condition.node, host);
    case 'managers':
      return managersProbe(condition.count, swarm);
    case 'node':
      return nodeProbe(condition, host);
    case 'tasks':
      return afterStartup(tasksProbe(condition, host), condition.service, host, use, startup);
    case 'update':
      return updateProbe(condition, host);
    case 'failed':
      return failedProbe(condition, host);
    case 'image':
      return imageProbe(condition, host);
  }
}

function dataProbe(
  { service, isRetroactive }: Extract<Condition, { readonly kind: 'keeps its data' }>,
  swarm: Swarm,
  use: ProbeUse,
  saved: ProbeState | undefined,
): Probe {
  if (use === 'command') return dataHistoryProbe(service, swarm);
  const state = saved?.kind === 'data' ? saved : undefined;
  const probe = (isRetroactive ? retroactiveDataProbe : dataPropertyProbe)(service, swarm, state);
  // Evaluate after every event, so that the probe tracks the members of a clustered program from the start. The monitor
  // evaluates an `eventually` property only at the end of the run.
  if (use === 'eventually') swarm.watch({ handled: probe.holds });
  return probe;
}

/** Convergence depends on the managers' store, and on the containers and daemons of the machines. */
class ConvergenceChanges {
  readonly #managers: ManagerChanges;
  readonly #containers: ContainerTracker;

  constructor(swarm: Swarm) {
    this.#managers = ManagerChanges.of(swarm);
    this.#containers = ContainerTracker.of(swarm);
  }

  get version(): number {
    return this.#managers.version + this.#containers.events;
  }
}

function convergedProbe(service: string | undefined, host: PropertyHost): Probe {
  const { inspector, swarm } = host;
  const holds = () => inspector.converged(service);
  const waiting = (): readonly string[] => serviceNames(swarm).filter((name) => !inspector.converged(name));
  const probe: Probe = {
    holds,
    inputs: inputsOf(new ConvergenceChanges(swarm)),
    found: () => {
      if (service !== undefined) return `${service} has ${holds() ? '' : 'not '}converged`;
      const names = waiting();
      if (names.length === 0) return holds() ? 'every service has converged' : 'no manager runs';
      return `${listOf(names)} ${names.length === 1 ? 'has' : 'have'} not converged`;
    },
    subject: () => service ?? (swarm.leader() === undefined ? 'leader' : waiting()[0]),
    stuck: () => convergenceBlocker(swarm, service),
    blocker: () => blockingTaskError(swarm, service, (name) => inspector.converged(name)),
  };
  return service === undefined ? probe : serviceProbe(service, swarm, probe);
}

function allConvergedProbe(host: PropertyHost): Probe {
  const converged = convergedProbe(undefined, host);
  const { swarm } = host;
  const hasLeader = () => swarm.leader() !== undefined;
  return {
    ...converged,
    holds: () => hasLeader() && converged.holds(),
    found: () => (hasLeader() ? converged.found() : 'there is no leader'),
  };
}

function leaderProbe(node: string | undefined, host: PropertyHost): Probe {
  const { swarm } = host;
  const holds = (): boolean => {
    const leader = swarm.leader();
    if (leader === undefined || (node ?? leader) !== leader) return false;
    noteStaleRead(host, { kind: 'leader', allowsDelay: true });
    return true;
  };
  return {
    inputs: inputsOf(ManagerChanges.of(swarm)),
    holds,
    found: () => (swarm.leader() === undefined ? 'there is no leader' : `the leader is ${swarm.leader()}`),
    stuck: () => leaderBlocker(swarm),
  };
}

function managersProbe(count: number, swarm: Swarm): Probe {
  const running = () => swarm.managers().length;
  const found = () => `${running()} ${running() === 1 ? 'manager runs' : 'managers run'}`;
  return {
    inputs: inputsOf(ManagerChanges.of(swarm)),
    holds: () => running() === count,
    found,
    stuck: () => (areRolesChanging(swarm) ? undefined : found()),
  };
}
