// What happens after the last command of a run, so that every property gets a verdict
// (docs/reference/properties.md, "The end of a run").

import type { SwarmWorld } from '../../simulation/cluster/types.ts';
import { clearFaults, hasFaults } from '../../simulation/faults/repair.ts';
import { minute } from '../../simulation/model/duration.ts';
import { outageHorizon } from '../observe/outages/recorder.ts';
import { Quiescence, quietPeriod } from '../observe/quiescence.ts';
import type { Operator } from './conditions/condition.ts';
import type { PropertyHost } from './host.ts';
import type { Monitor } from './monitor.ts';
import { addCaveat, type PropertyCaveat } from './result.ts';
import type { StatedProperty } from './stated-property.ts';

/** In a swarm that keeps changing, the last command counts as having taken effect after this long. */
const effectHorizon = 5 * minute;
/** In a swarm that keeps changing, an `eventually` property holds once it has been true for this long. */
const eventuallyHorizon = 15 * minute;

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

/** Yields whenever the world has to move on. */
export type Steps<R = void> = Generator<undefined, R, void>;

export class EndOfRun {
  readonly #stated: readonly StatedProperty[];
  readonly #host: PropertyHost;
  /** A time shortly before the end. The last command has not caused the exit of a container that started earlier. */
  readonly #recently: number;
  #effects: Quiescence;
  /** When all properties that had been started were first met. */
  #allMetAt: RunPosition | undefined;
  /** The time and events spent only on confirming verdicts before the repair. The reported end leaves them out. */
  #uncounted = { time: 0, events: 0 };

  constructor(stated: readonly StatedProperty[], host: PropertyHost) {
    this.#stated = stated;
    this.#host = host;
    this.#recently = host.swarm.world.now - quietPeriod;
    this.#effects = new Quiescence(host.swarm, this.#recently);
  }

  /**
   * Simulates until all properties are decided or one fails. Monitors report the failures, except a failure for lack of
   * evidence, which the caller reports.
   * @returns the first moment at which all properties were met
   */
  *run(skipsRepair: boolean): Steps<RunPosition | undefined> {
    const eventually = this.#stated.filter(
      ({ property, monitor }) => property.operator === 'eventually' && !monitor.hasFailed,
    );
    if (eventually.length > 0) {
      // Without a fault there is nothing to wait for, and the wait would add to the `within` of `eventually`.
      if (!skipsRepair && this.#active().length > 0 && hasFaults(this.#host.swarm))
        yield* this.#awaitEffects(() => {});
      if (!skipsRepair) yield* this.#awaitStops();
      if (this.#host.properties.endsRun) return undefined;
      const { now, handled } = this.#host.swarm.world;
      const { time = now, events = handled } = this.#allMetAt ?? {};
      this.#uncounted = { time: now - time, events: handled - events };
      this.#allMetAt = undefined;
      if (!skipsRepair) this.#repair();
      for (const { monitor } of eventually) monitor.start();
      yield* this.#awaitSettling(eventually);
    }
    yield* this.#awaitEffects((monitor) => monitor.stop());
    const [end, { time, events }] = [this.#allMetAt, this.#uncounted];
    return end && { ...end, time: end.time - time, events: end.events - events };
  }

  #active(operator?: Operator): readonly Monitor[] {
    return this.#stated.flatMap(({ monitor, property }) =>
      monitor.isActive && (operator ?? property.operator) === property.operator ? monitor : [],
    );
  }

  /** Simulates, without repairs, until the last command has taken effect and each property is met or out of time. */
  #awaitEffects(onDone: (monitor: Monitor) => void): Steps {
    return this.#simulateUntilEach(this.#active(), (monitor) => {
      const isDone = isFollowedEnough(monitor, this.#effects);
      if (isDone) onDone(monitor);
      return isDone;
    });
  }

  /** Waits for engines that are stopping. The repair would miss such an engine, which would then stay down. */
  #awaitStops(): Steps {
    const { swarm } = this.#host;
    return this.#simulateUntilEach(
      swarm.machines,
      ({ name }) => swarm.memoryOf(name)?.shutdown?.restart !== false || swarm.world.isPaused(name),
    );
  }

  /** Clears all faults. If there were any, it fails each `always` property that has never been true under them. */
  #repair(): void {
    const { swarm } = this.#host;
    const neverTrue = this.#active('always').flatMap((monitor) =>
      monitor.hasEvidence ? [] : monitor.prepareNoEvidence(),
    );
    const hadFaults = hasFaults(swarm);
    this.#host.addStoryLine('say', '', 'All faults are repaired.');
    if (hadFaults) for (const meter of this.#host.properties.meters) meter.cutOutage();
    clearFaults(swarm);
    if (!hadFaults) return;
    this.#effects = new Quiescence(swarm, this.#recently);
    for (const fail of neverTrue) fail();
    // `all settled` cannot be true before the repair.
    for (const { result } of this.#stated.map(({ monitor }) => monitor))
      if (result.operator === 'eventually' && result.condition?.kind !== 'all settled')
        addCaveat(result, repairCaveat(result.text));
  }

  /** Simulates until each `eventually` property is true in a swarm that has stopped changing, or is violated. */
  #awaitSettling(eventually: readonly StatedProperty[]): Steps {
    const { swarm } = this.#host;
    const quiescence = new Quiescence(swarm);
    const isDone = ({ property, monitor }: StatedProperty): boolean => {
      // `all settled` is itself a statement about the final state.
      const isFinal = 'condition' in property && property.condition.kind === 'all settled';
      const isSettled =
        isFinal || (quiescence.isReached() && (monitor.probe.measurement?.isCurrent() ?? true));
      const since = monitor.metSince;
      if (since === undefined) return monitor.hasFailed;
      const isEndless =
        swarm.world.now - since >= eventuallyHorizon && quiescence.withoutProgressFor >= effectHorizon;
      if (isSettled || isEndless) monitor.stop();
      return !monitor.isActive;
    };
    return this.#simulateUntilEach(eventually, isDone, quiescence);
  }

  *#simulateUntilEach<T>(
    items: readonly T[],
    isDone: (item: T) => boolean,
    quiescence = this.#effects,
  ): Steps {
    const { properties, swarm } = this.#host;
    const open = new Set(items);
    while (!properties.endsRun) {
      if (this.#allMetAt === undefined && this.#stated.every(({ monitor }) => isMet(monitor)))
        this.#allMetAt = positionOf(swarm.world);
      properties.endTornDown();
      this.#effects.isReached();
      for (const item of open) if (isDone(item)) open.delete(item);
      if (open.size === 0) return;
      yield* this.#awaitChange(Math.min(this.#effects.nextCheckAt, quiescence.nextCheckAt));
    }
  }

  /** Simulates until a monitor or the swarm changes, or up to a virtual time. */
  *#awaitChange(until: number): Steps {
    const { properties, swarm } = this.#host;
    const seen = properties.changes + swarm.changes;
    do yield;
    while (swarm.world.now < until && properties.changes + swarm.changes === seen);
  }
}

/** Whether the last command has taken effect, and the monitor has no outage to follow. */
function isFollowedEnough(monitor: Monitor, effects: Quiescence): boolean {
  const isEndless = effects.withoutProgressFor >= effectHorizon;
  const isCurrent = monitor.probe.measurement?.isCurrent() ?? true;
  const hasTakenEffect = isEndless || (effects.isReached() && isCurrent);
  return !monitor.isActive || (hasTakenEffect && isDecided(monitor));
}

/**
 * Returns a function that stops each measurement once the last command has taken effect, and its outage has ended or
 * lasted too long. Other measurements and properties do not affect that moment. Create the function after the last
 * command, and call it once per virtual second.
 */
export function measurementEnder(monitors: readonly Monitor[], host: PropertyHost): () => void {
  const effects = new Quiescence(host.swarm, host.swarm.world.now - quietPeriod);
  return () => {
    effects.isReached();
    for (const monitor of monitors.filter(({ isActive }) => isActive)) {
      const { condition } = monitor.result;
      // Failed requests count until they have left the window.
      const horizon = outageHorizon + (condition?.kind === 'success' ? condition.window : 0);
      if (isFollowedEnough(monitor, effects) || effects.withoutProgressFor >= horizon) monitor.stop();
    }
  };
}

function repairCaveat(property: string): PropertyCaveat {
  return {
    id: 'fault-repaired',
    text: `a fault without an end was repaired before ${JSON.stringify(property)} was judged`,
    remedy: 'give it an end, or keep it with --no-repair (`repair: false`)',
  };
}

/** Ends a property that is met if the workload has finally removed its service, which counts as a teardown. */
export function endIfTornDown(monitor: Monitor, { subjects }: PropertyHost): void {
  const { operator, service } = monitor.result;
  if (operator === 'eventually' || service === undefined || !monitor.isActive) return;
  if (!subjects.isRemoved(service)) return;
  monitor.endRecoveredOutage();
  if (monitor.metSince === undefined) return;
  const incomplete = monitor.probe.measurement?.incomplete();
  if (incomplete !== undefined) monitor.fail('not tested', `${service} was removed, and ${incomplete}`);
  if (subjects.hasLeftItsStack(service))
    addCaveat(monitor.result, {
      id: 'ended-early',
      text: `${JSON.stringify(monitor.result.text)} ended when ${service} was removed, although the rest of its stack stayed`,
      remedy: 'if that is intended, end the property first',
    });
  monitor.stop();
}

/** A `sometimes` property always counts as met here, because another run may satisfy it. */
function isMet({ isActive, metSince, result }: Monitor): boolean {
  return !isActive || metSince !== undefined || result.operator === 'sometimes';
}

/** Whether a property is reliably met, or was never met within its limit. During an outage it is undecided. */
export function isDecided(monitor: Monitor): boolean {
  if (monitor.metSince === undefined) return monitor.isOverdue;
  return !monitor.mayRelapse && monitor.probe.measurement?.incomplete() === undefined;
}
