// The values that remedies propose. Times are in microseconds. Shorter times would do more harm than good.

import type { Container } from '../../simulation/agent/container.ts';
import { statedBytes } from '../../simulation/agent/memory.ts';
import {
  defaultClusterSpec,
  defaultRestartDelay,
  defaultStopGracePeriod,
  defaultUpdateMonitor,
} from '../../simulation/model/defaults.ts';
import { minute, second } from '../../simulation/model/duration.ts';
import type { Task } from '../../simulation/model/objects.ts';
import type { Resources } from '../../simulation/model/spec.ts';
import { byDescending } from '../base/order.ts';
import { containerOf, type ServiceScope } from '../observe/cause/slots.ts';
import { eligibleNodesOf, shouldRun } from '../observe/converged.ts';

export const usualValues = {
  restartDelay: defaultRestartDelay,
  shortRestartDelay: second,
  stopGracePeriod: defaultStopGracePeriod,
  heartbeat: defaultClusterSpec.dispatcherHeartbeat,
  balancerInterval: 2 * second,
  /** Applies in the start period too, so a container that is ready may wait this long for its next check. */
  healthInterval: 5 * second,
  /** What an update delay allows beyond the startup time of a task. */
  delayMargin: 10 * second,
  /** The monitor period that speeds up a slow update. */
  shortMonitor: defaultUpdateMonitor,
  /** A monitor period in which a task that fails soon after its start still causes a rollback. */
  monitor: 15 * second,
  /** The monitor period for a release that fails only after a while. */
  longMonitor: 2 * minute,
} as const;

export const mebibyte = 2 ** 20;

export function roundUp(value: number, step: number): number {
  return Math.ceil(value / step) * step;
}

/** A start period can be generous, because the first check that passes ends it. */
export function startPeriodFor(startup: number): number {
  return Math.max(3 * minute, roundUp(2 * startup, minute));
}

/** What the program of a service needs. Zero means that a value is unknown. */
export interface ProgramNeeds {
  /** The time from the start of a container until it is ready. */
  readonly startup: number;
  readonly memoryBytes: number;
}

/** @param task default: the newest task that has a container */
export function observedNeeds(scope: ServiceScope, task?: Task): ProgramNeeds {
  const tasks = scope.state
    .tasksOfService(scope.service.id)
    .toSorted(byDescending(({ meta }) => meta.createdAt));
  const [container] = [task ?? [], tasks].flat().flatMap((each) => containerOf(scope, each) ?? []);
  if (container === undefined) return { startup: 0, memoryBytes: 0 };
  return { startup: startupOf(container.behaviour), memoryBytes: statedBytes(container) };
}

export function startupOf({ health, serves }: Container['behaviour']): number {
  if (health === undefined) return serves?.after ?? 0;
  return health.kind === 'never' ? 0 : health.after;
}

/** A lowered reservation is a multiple of 64 MiB of memory, and of a twentieth of a CPU. */
const steps = { memoryBytes: 64 * mebibyte, nanoCpus: 5e7 };

/** The highest reservations that let an available node fit one more task. Undefined if no node has any room. */
export function fittingReservations({ swarm, state, service }: ServiceScope): Resources | undefined {
  const { reservations } = service.spec.task;
  const tasks = state.tasksOfService(service.id).filter(shouldRun);
  const fits = eligibleNodesOf(state, service).flatMap(({ id }) => {
    const free = swarm.leadership()?.reactors?.scheduler.nodes.get(id);
    if (free === undefined) return [];
    const placed = tasks.filter(({ nodeId }) => nodeId === id);
    const highest = (key: keyof typeof steps): number => {
      const share =
        placed.reduce((sum, { spec }) => sum + spec.reservations[key], free[key]) / (placed.length + 1);
      return share >= reservations[key] ? reservations[key] : Math.floor(share / steps[key]) * steps[key];
    };
    const generic = reservations.generic.filter((wanted) =>
      free.generic.some(
        (has) =>
          has.kind === wanted.kind && (!('value' in has && 'value' in wanted) || has.value >= wanted.value),
      ),
    );
    return { memoryBytes: highest('memoryBytes'), nanoCpus: highest('nanoCpus'), generic };
  });
  return fits
    .filter((fit) =>
      (['memoryBytes', 'nanoCpus'] as const).every((key) => fit[key] > 0 || reservations[key] === 0),
    )
    .sort(
      byDescending(
        (fit) => fit.generic.length,
        (fit) => fit.memoryBytes,
        (fit) => fit.nanoCpus,
      ),
    )[0];
}

/** The next version of a name: `key` becomes `key_v2`, and that becomes `key_v3`. */
export function nextName(name: string): string {
  const [, base = name, version = '1'] = /^(.*)_v(\d+)$/.exec(name) ?? [];
  return `${base}_v${Number(version) + 1}`;
}
