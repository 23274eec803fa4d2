// Finds the cause of each property violation in a run, by sampling the swarm from the start of the outage until the
// violation. A series of runs groups its failures by these causes. A report follows the outage to its end
// (diagnosis/outage.ts), and so may find another cause.

import type { Cause } from '../../lab/observe/cause/cause.ts';
import { causeAmong, causeOf } from '../../lab/observe/cause/cause-of.ts';
import { causeOfOpenOutage } from '../../lab/observe/cause/outage-causes.ts';
import type { Outage } from '../../lab/observe/outages/recorder.ts';
import type { PropertyFailure } from '../../lab/properties/failure.ts';
import { questionOf } from '../../lab/properties/question.ts';
import type { PropertyResult } from '../../lab/properties/result.ts';
import type { ProbedCondition, StatedProperty } from '../../lab/properties/stated-property.ts';
import type { Session } from '../../lab/session/session.ts';
import { second } from '../../simulation/model/duration.ts';
import { stepErrorText } from './optional-step.ts';

/** Why a condition is false now. Undefined if the condition is about no service, and the managers are not to blame. */
export function violationCause(
  failure: Partial<PropertyFailure>,
  { condition, probe }: ProbedCondition,
  session: Session,
): Cause | undefined {
  const { swarm, properties } = session;
  if (condition === undefined) return causeAmong(swarm, probe.reads?.() ?? []);
  const { operator = 'always' } = properties.results.find(({ text }) => text === failure.property) ?? {};
  const question = questionOf(operator, condition, probe, session);
  const isDataLost = condition.kind === 'keeps its data' && !probe.holds();
  return question && causeOf(swarm, { ...question, ...(isDataLost && { about: 'data' }) });
}

/** As `violationCause`, for a property that is being monitored. */
export function currentCause(
  { monitor: { result, probe } }: StatedProperty,
  session: Session,
): Cause | undefined {
  return violationCause({ property: result.text }, { condition: result.condition, probe }, session);
}

/** The ongoing outage that has led to a violation. Undefined for lost data, which no time or repair brings back. */
export function openOutageOf({ properties }: Session, failure: PropertyFailure): Outage | undefined {
  const result = properties.results.findLast(({ text }) => text === failure.property);
  const outage = failure.verdict === 'not tested' || isAboutData(result) ? undefined : result?.outages.at(-1);
  return outage?.to === undefined ? outage : undefined;
}

function isAboutData(result: Pick<PropertyResult, 'condition'> | undefined): boolean {
  return result?.condition?.kind === 'keeps its data';
}

/** How often an outage's cause is sampled within its time limit. Most outages end in time, and need no cause. */
const readingsPerLimit = 8;

export class ViolationCauses {
  readonly #byFailure = new Map<PropertyFailure, Cause | undefined>();
  readonly #reads = new Map<PropertyFailure, readonly string[]>();
  readonly #readings = new WeakMap<Outage, (Cause | undefined)[]>();

  /** One sentence for each error that `attempt` has caught. */
  readonly errors = new Set<string>();

  /** Reads the causes of the session's outages while they last. The caller passes each failure to `add`. */
  watch(session: Session): void {
    session.properties.onTick = (all) => {
      for (const stated of all) if (stated.monitor.metSince === undefined) this.#read(stated, session);
    };
  }

  /**
   * Calls code that explains a failure. Returns undefined if it throws, because its error must not replace
   * the failure.
   */
  attempt<Result>(explain: () => Result): Result | undefined {
    try {
      return explain();
    } catch (error) {
      this.errors.add(stepErrorText('explain the failure', error));
      return undefined;
    }
  }

  /** The cause that `add` has recorded. Undefined if nothing is known beyond what the property has observed. */
  of(failure: PropertyFailure): Cause | undefined {
    return this.#byFailure.get(failure);
  }

  /** The services and machines that a condition in TypeScript has read at its failure. */
  readsOf(failure: PropertyFailure): readonly string[] {
    return this.#reads.get(failure) ?? [];
  }

  /** Records and returns the cause of a failure. Must be called at the moment of the failure. */
  add(failure: PropertyFailure, probed: ProbedCondition | undefined, session: Session): Cause | undefined {
    if (probed === undefined || failure.verdict === 'not tested') return undefined;
    const outage = openOutageOf(session, failure);
    const readings = [
      ...((outage && this.#readings.get(outage)) ?? []),
      violationCause(failure, probed, session),
    ];
    const cause = causeOfOpenOutage(readings);
    this.#byFailure.set(failure, cause);
    this.#reads.set(failure, probed.probe.reads?.() ?? []);
    return cause;
  }

  #read(stated: StatedProperty, session: Session): void {
    const { isActive, now, result, state } = stated.monitor;
    if (!isActive || state.outage === undefined || isAboutData(result)) return;
    const readings = this.#readings.get(state.outage) ?? [];
    const interval = Math.max(second, result.within / readingsPerLimit);
    if (now < state.outage.from + (readings.length + 0.5) * interval) return;
    readings.push(this.attempt(() => currentCause(stated, session)));
    this.#readings.set(state.outage, readings);
  }
}
