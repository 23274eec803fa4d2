// What happens after the last command of a run, so that every property gets a verdict (docs/properties.md, "The end of a run").

import type { SwarmWorld } from '../../cluster/types.ts';
import { clearFaults } from '../../lab/repair.ts';
import { minute } from '../../model/duration.ts';
import { whyFalse } from '../conditions/probe.ts';
import type { Session } from '../session.ts';
import type { Monitor } from './monitor.ts';
import type { StatedProperty } from './properties.ts';
import { Quiescence } from './quiescence.ts';

/** In a swarm that keeps changing, an `eventually` property holds once it has been true for this long. */
const horizon = 15 * minute;

/** A moment of a run. */
export interface RunPosition {
  /** Virtual time, microseconds. */
  readonly time: number;
  readonly events: number;
  readonly digest: string;
}

export function positionOf({ now, handled, digest }: SwarmWorld): RunPosition {
  return { time: now, events: handled, digest };
}

export class EndOfRun {
  readonly #stated: readonly StatedProperty[];
  readonly #always: readonly Monitor[];
  readonly #session: Session;
  #allTrueAt: RunPosition | undefined;

  constructor(stated: readonly StatedProperty[], session: Session) {
    this.#stated = stated;
    this.#always = stated.flatMap(({ monitor }) => (monitor.spec.operator === 'always' ? monitor : []));
    this.#session = session;
  }

  /**
   * Simulates until all properties hold or one fails. The monitors report the failures.
   *
   * @param start starts to evaluate an `eventually` property
   * @returns the first moment at which all properties were true
   */
  run(start: (monitor: Monitor) => void): RunPosition | undefined {
    const { properties } = this.#session;
    for (const { monitor, unknownSubject } of this.#stated) {
      const unknown = unknownSubject();
      if (unknown !== undefined) monitor.fail('not tested', unknown);
    }
    const eventually = this.#stated.filter(({ monitor }) => monitor.spec.operator === 'eventually');
    if (eventually.length > 0) {
      this.#awaitRecovery(() => {});
      if (properties.hasFailed) return undefined;
      this.#repair();
      for (const { monitor } of eventually) start(monitor);
      this.#awaitSettling(eventually);
    }
    this.#awaitRecovery((monitor) => monitor.stop());
    if (properties.hasFailed) return undefined;
    for (const monitor of this.#always)
      if (!monitor.hasBeenTrue) failNeverTrue(monitor, whyFalse(monitor.probe));
    return this.#allTrueAt;
  }

  /** Simulates, without repairs, until each `always` property is true or has used up its `within`. */
  #awaitRecovery(onDone: (monitor: Monitor) => void): void {
    this.#simulateUntilEach(this.#always, (monitor) => {
      const isCurrent = monitor.probe.sampler?.isCurrent() ?? true;
      const isDone = (monitor.trueSince !== undefined && isCurrent) || monitor.isOverdue;
      if (isDone) onDone(monitor);
      return isDone;
    });
  }

  /** Clears all faults. An `always` property that only the repair could make true has not held under any fault. */
  #repair(): void {
    const { swarm } = this.#session;
    const neverTrue = this.#always.flatMap((monitor) =>
      monitor.hasBeenTrue ? [] : { monitor, reason: whyFalse(monitor.probe) },
    );
    const { struck } = swarm.world;
    this.#session.addStoryLine('say', '', 'All faults are repaired.');
    clearFaults(swarm);
    if (swarm.world.struck === struck) return;
    for (const { monitor, reason } of neverTrue) failNeverTrue(monitor, reason);
  }

  /** Simulates until each `eventually` property is true in a swarm that has stopped changing, or is violated. */
  #awaitSettling(eventually: readonly StatedProperty[]): void {
    const { swarm } = this.#session;
    const quiescence = new Quiescence(swarm);
    this.#simulateUntilEach(eventually, ({ property, monitor }) => {
      // `all settled` is itself a statement about the final state.
      const isFinal = 'condition' in property && property.condition.kind === 'all settled';
      const isSettled = isFinal || quiescence.isReached();
      const since = monitor.trueSince;
      const isDone = since !== undefined && (isSettled || swarm.world.now - since >= horizon);
      if (isDone) monitor.stop();
      return isDone;
    });
  }

  #simulateUntilEach<T>(items: readonly T[], isDone: (item: T) => boolean): void {
    const { properties, fibers, swarm } = this.#session;
    let open = items;
    while (!properties.hasFailed) {
      if (this.#stated.every(({ monitor }) => monitor.trueSince !== undefined))
        this.#allTrueAt ??= positionOf(swarm.world);
      open = open.filter((item) => !isDone(item));
      if (open.length === 0) return;
      fibers.step(Number.POSITIVE_INFINITY);
    }
  }
}

function failNeverTrue(monitor: Monitor, reason: string): void {
  monitor.fail(monitor.wasEvaluated ? 'violated' : 'not tested', `it was never true: ${reason}`, {
    never: true,
  });
}
