// Corrects measured outages for lucky timing. A trial (one simulated failure) is a single sample: the managers may have
// noticed a lost machine early, or a proxy may have polled just after a change. These observers measure how much time
// that saved, so that the report can give the outage with the slowest timers.

import { ContainerTracker, type RunningContainer } from '../../../lab/observe/running.ts';
import { detectionLimit, leaderDetectionLimit } from '../../../lab/properties/default-limits.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { second } from '../../../simulation/model/duration.ts';
import type { Hop } from '../../../simulation/model/networking/traffic.ts';
import { products } from '../../../simulation/model/proxy/products.ts';
import type { BackendCheck } from '../../../simulation/model/proxy/types.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import type { StackService } from '../../project/services/services.ts';

/**
 * When the managers marked a lost machine down, and the latest time at which they could have, in seconds
 * after its loss.
 */
export interface Detection {
  readonly after: number;
  readonly limit: number;
}

/** Measures when the managers mark a lost machine down. Must be created just before the machine is lost. */
export class DetectionObserver {
  readonly #swarm: Swarm;
  readonly #machine: string;
  readonly #lostAt: number;
  readonly #limit: number;
  observed: Detection | undefined;

  constructor(swarm: Swarm, machine: string) {
    this.#swarm = swarm;
    this.#machine = machine;
    this.#lostAt = swarm.world.now;
    const heartbeat = swarm.state()?.list('cluster')[0]?.spec.dispatcherHeartbeat ?? 0;
    this.#limit =
      swarm.leader() === machine
        ? leaderDetectionLimit(heartbeat, swarm.machines)
        : detectionLimit(heartbeat);
  }

  sample(): void {
    if (this.observed !== undefined) return;
    const nodes = this.#swarm.state()?.list('node') ?? [];
    const node = nodes.find(({ description }) => description?.hostname === this.#machine);
    if (node?.status.state !== 'down') return;
    this.observed = { after: (this.#swarm.world.now - this.#lostAt) / second, limit: this.#limit / second };
  }
}

/** If an outage lasted until the machine was marked down, extends it to the latest possible detection. */
export function withSlowestDetection(seconds: number, detection: Detection | undefined): number {
  if (detection === undefined || seconds < detection.after - 1) return seconds;
  return seconds + Math.max(0, detection.limit - detection.after);
}

/** Records when the tasks behind a proxy change, which the proxy notices only at its next poll or health check. */
export class PollObserver {
  /** The proxy's health check of the service at the address. */
  readonly check: BackendCheck | undefined;
  readonly #swarm: Swarm;
  readonly #labelled: readonly StackService[];
  readonly #backend: StackService | undefined;
  readonly #changedAt: number[] = [];
  #tasks: string;
  #containers: readonly RunningContainer[];
  /** When a container of the service at the address last ended. */
  #stoppedAt: number | undefined;

  constructor(swarm: Swarm, route: readonly StackService[], backend: string) {
    this.#swarm = swarm;
    this.#labelled = route.filter(({ routing }) => routing?.link?.labels !== undefined);
    this.#backend = route.find(({ name }) => name === backend);
    this.check = this.#backend?.routing?.link?.labels?.exposure.pools.find(({ check }) => check)?.check;
    this.#tasks = this.#runningTasks();
    this.#containers = this.#runningContainers();
  }

  sample(): void {
    const { now } = this.#swarm.world;
    const [tasks, containers] = [this.#runningTasks(), this.#runningContainers()];
    const remaining = new Set(containers.map(({ task }) => task.id));
    if (tasks !== this.#tasks) this.#changedAt.push(now);
    if (this.#containers.some(({ task }) => !remaining.has(task.id))) this.#stoppedAt = now;
    [this.#tasks, this.#containers] = [tasks, containers];
  }

  /**
   * Returns when requests would have stopped failing if the proxy had polled just before the last change. `first` and
   * `last` are the times of the first and the last failed request.
   * @param problem why the last request failed
   */
  latestEnd(first: number, last: number, problem: Hop['problem'] | undefined): number {
    const labels = this.#backend?.routing?.link?.labels;
    if (labels === undefined || products[labels.product].watchesEvents) return last;
    const changedAt = this.#changedAt.findLast((time) => time <= last) ?? first;
    const nextPoll = Math.max(last, changedAt + labels.interval);
    if (problem === 'no route') return nextPoll;
    if (this.check === undefined || this.#stoppedAt === undefined)
      return problem === 'stale address' ? nextPoll : last;
    return Math.max(
      last,
      this.#stoppedAt + Math.min(labels.interval, this.check.interval + this.check.timeout),
    );
  }

  /** The IDs of the tasks that the managers record as running, joined so that they can be compared. */
  #runningTasks(): string {
    return this.#labelled
      .flatMap(({ id }) => this.#swarm.state()?.tasksOfService(id) ?? [])
      .filter(
        ({ desiredState, status }) =>
          desiredState === TaskState.Running && status.state === TaskState.Running,
      )
      .map(({ id }) => id)
      .join();
  }

  #runningContainers(): readonly RunningContainer[] {
    return ContainerTracker.of(this.#swarm).list(this.#backend?.fullName ?? '');
  }
}
