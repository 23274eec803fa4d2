// The probe (evaluator) of the condition `SERVICE.running`, which counts running containers. Also `afterStartup`, which
// keeps conditions that count containers or tasks from being evaluated while a new service starts.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { count as countOf } from '../../base/wording.ts';
import { hasStarted, servicePrograms, startTimeOf } from '../../observe/programs.ts';
import { ContainerTracker, type RunningContainer } from '../../observe/running.ts';
import type { PropertyHost } from '../host.ts';
import { isCertain, isPossible } from './comparison.ts';
import type { ConditionOf } from './condition.ts';
import { type ChangeSource, inputsOf, type Probe, type ProbeUse } from './probe.ts';

/**
 * An unhealthy container is counted or left out, whichever is worse for the property. In an `always` property with
 * `within`, the same applies to a container whose program (`lab program`) is still starting.
 */
export function runningProbe(
  condition: ConditionOf<'running'>,
  swarm: Swarm,
  use: ProbeUse,
  within: number,
): Probe {
  const { service, comparison, count } = condition;
  const tracker = ContainerTracker.of(swarm);
  const compare = use === 'never' ? isPossible : isCertain;
  const awaitsStart = use === 'always' && within > 0 && servicePrograms(swarm.world).has(service);
  let allStarted: readonly RunningContainer[] | undefined;
  const inputs = inputsOf(ContainerChanges.of(tracker));
  const starting = (): number => {
    if (!awaitsStart || tracker.list(service) === allStarted) return 0;
    const waiting = tracker.list(service).filter((each) => each.isHealthy && !hasStarted(each, swarm.world));
    if (waiting.length === 0) allStarted = tracker.list(service);
    inputs.sleepsUntil = Math.min(...waiting.map((each) => startTimeOf(each, swarm.world) - 1));
    return waiting.length;
  };
  return {
    inputs,
    holds: () => {
      const { healthy, total } = tracker.count(service);
      return compare(comparison, healthy - starting(), total, count);
    },
    holdsWithoutStopping: () => {
      const stopping = tracker.countStopping(service);
      // The containers of a removed service stop on purpose.
      if (stopping === 0 || isRemoved(swarm, service)) return undefined;
      const { healthy, total } = tracker.count(service);
      return compare(comparison, Math.max(0, healthy - starting() - stopping), total - stopping, count);
    },
    truePart: () => {
      const { healthy, total } = tracker.count(service);
      const isTrueOfAll = total > healthy && isCertain(comparison, total, total, count);
      return isTrueOfAll ? `containers of ${service} ran that were not healthy` : undefined;
    },
    found: () => {
      const { healthy, total } = tracker.count(service);
      const doubtful = starting() || total - healthy;
      const verb = total === 1 ? 'runs' : 'run';
      if (total === 0) return `no container of ${service} runs`;
      if (doubtful === 0) return `${total} of ${service} ${verb}`;
      const state = starting() > 0 ? 'still starting' : 'not healthy';
      return `${countOf(total, 'container')} of ${service} ${verb}, but ${doubtful} ${doubtful === 1 ? 'is' : 'are'} ${state}`;
    },
  };
}

function isRemoved(swarm: Swarm, service: string): boolean {
  const state = swarm.state();
  return state !== undefined && state.findByName('service', service) === undefined;
}

const containerChanges = new WeakMap<ContainerTracker, ContainerChanges>();

/** The changes of a tracker, and the moments at which containers are told to stop. All probes of a swarm share it. */
class ContainerChanges implements ChangeSource {
  readonly #tracker: ContainerTracker;

  static of(tracker: ContainerTracker): ContainerChanges {
    const changes = containerChanges.get(tracker) ?? new ContainerChanges(tracker);
    containerChanges.set(tracker, changes);
    return changes;
  }

  private constructor(tracker: ContainerTracker) {
    this.#tracker = tracker;
  }

  get version(): number {
    return this.#tracker.versionWithStops;
  }
}

/** Whether a task of a service was running `ago` microseconds ago, or earlier. */
export function hasRun(swarm: Swarm, service: string, ago = 0): boolean {
  const state = swarm.state();
  if (state === undefined) return ContainerTracker.of(swarm).count(service).healthy > 0;
  return state
    .tasksOfService(state.findByName('service', service)?.id ?? '')
    .some(({ status }) => status.state >= TaskState.Running && status.timestamp <= swarm.world.now - ago);
}

export interface StartupState {
  readonly kind: 'startup';
  hasStarted: boolean;
}

/**
 * Wraps a probe, so that it is unavailable for a new service until the condition is false or the service has converged.
 * Every service starts from zero, which must neither violate `never web.running < 2` nor satisfy `sometimes`.
 */
export function afterStartup(
  probe: Probe,
  service: string,
  { swarm, inspector }: PropertyHost,
  use: ProbeUse,
  saved?: StartupState,
): Probe {
  if (use !== 'never' && use !== 'sometimes') return probe;
  const record = () => swarm.state()?.findByName('service', service);
  const state = saved ?? { kind: 'startup', hasStarted: hasRun(swarm, service) };
  return {
    ...probe,
    // Until the service has started, evaluate the probe after every event, because any event may make it converge.
    inputs: state.hasStarted ? probe.inputs : undefined,
    state,
    endStartup: () => {
      state.hasStarted ||= use === 'never';
    },
    unavailable: () => {
      const reason = probe.unavailable?.();
      if (reason !== undefined) return reason;
      state.hasStarted ||= !probe.holds() || (record() !== undefined && inspector.converged(service));
      return state.hasStarted ? undefined : `${service} has not finished starting: ${probe.found()}`;
    },
  };
}
