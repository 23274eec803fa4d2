// Computes the CPU time that a container has used, from the `usage` in its image's behaviour and the requests that it
// has served. The result is only reported: CPU load slows nothing down in the simulation.

import { second } from '../model/duration.ts';
import type { NodeDescription } from '../model/objects.ts';
import type { Settings } from '../model/spec.ts';
import type { Container } from './container.ts';
import type { AgentContext } from './context.ts';
import type { AgentState } from './state.ts';

export interface CpuMeter {
  /** When the meter was last updated, by this host's clock. */
  readonly at: number;
  /** CPU time since the program started, in nanoseconds. */
  readonly used: number;
  /** CPU time that requests still need, in nanoseconds. */
  readonly owed: number;
}

/** The limit on an overloaded container's backlog of work, so that its CPU usage drops soon after the load does. */
const longestBacklog = second;
const defaultCpuPeriod = 100_000;

/** The thousandths of a CPU that a container may use: its limit, or all CPUs of its machine. */
export function cpuCapacity({ tasks }: AgentState, container: Container, node: NodeDescription): number {
  const { NanoCpus, CpuQuota, CpuPeriod }: Settings = Object(container.config.request?.HostConfig);
  const quota = (Number(CpuQuota) * 1e9) / (Number(CpuPeriod) || defaultCpuPeriod);
  const limits = [tasks.get(container.taskId)?.task.spec.limits.nanoCpus ?? 0, Number(NanoCpus), quota];
  return Math.ceil(Math.min(node.resources.nanoCpus, ...limits.filter((limit) => limit > 0)) / 1e6);
}

/**
 * Returns the container's meter as of `now`, without storing it.
 * @param capacity the result of `cpuCapacity`
 * @param now by this host's clock
 */
export function readCpuMeter(container: Container, capacity: number, now: number): CpuMeter {
  const { at, used, owed } = container.cpu ?? { at: container.startedAt, used: 0, owed: 0 };
  // Microseconds multiplied by thousandths of a CPU give nanoseconds of CPU time.
  const elapsed = container.paused === undefined ? Math.max(0, now - at) : 0;
  const idle = Math.min(container.behaviour.usage?.milliCpus ?? 0, capacity);
  const worked = Math.min(owed, elapsed * (capacity - idle));
  return { at: now, used: used + elapsed * idle + worked, owed: owed - worked };
}

/**
 * Brings the meter up to date. Call it before the container is paused or resumed, or gets another limit.
 * @param work CPU time that the program now has to spend, in microseconds
 */
export function updateCpuMeter(
  context: AgentContext,
  state: AgentState,
  container: Container,
  work = 0,
): void {
  if (container.behaviour.usage === undefined || container.phase !== 'running') return;
  const capacity = cpuCapacity(state, container, context.description());
  const meter = readCpuMeter(container, capacity, context.now());
  const mostOwed = Math.max(longestBacklog * capacity, work * 1_000);
  container.cpu = { ...meter, owed: Math.min(meter.owed + work * 1_000, mostOwed) };
}

/** Counts a request that the program has accepted. */
export function countRequest(context: AgentContext, state: AgentState, container: Container): void {
  container.served = (container.served ?? 0) + 1;
  updateCpuMeter(context, state, container, container.behaviour.usage?.cpuPerRequest);
}
