// Properties whose condition is a TypeScript function.

import type { Lab } from '../../lab/api/lab.ts';
import { Rejection, ScenarioFailure } from '../../lab/base/failure.ts';
import { oneOf, text } from '../../lab/base/validate.ts';
import { parseWithin } from '../../lab/properties/conditions/parse.ts';
import type { Probe } from '../../lab/properties/conditions/probe.ts';
import type { PropertyHost } from '../../lab/properties/host.ts';
import { InvalidCondition } from '../../lab/properties/monitor.ts';
import type { CustomProperty } from '../../lab/properties/stated-property.ts';
import { isRecord } from '../../simulation/model/is-record.ts';
import { callback, discardIfPromise, options } from '../base/validate.ts';
import { namesRead } from '../observe/cause/reads.ts';
import type { PropertyCaveat } from '../properties/result.ts';
import type { ConditionCall } from './docker-clients.ts';
import { withoutTime } from './observer.ts';
import { unhealthyCaveat } from './task-reads.ts';

/** A property written in TypeScript. */
export interface LabProperty {
  /** Names the property in reports. */
  readonly name: string;
  readonly when: 'always' | 'never' | 'eventually' | 'sometimes';
  /**
   * How long the condition may be false (for `never`: true), such as `30s`. Default: `5m` for `eventually`,
   * otherwise `0s`.
   */
  readonly within?: string;
  /** The condition. It is called after every event, must return a boolean, and may only read from `lab`. */
  readonly holds: (lab: Lab) => boolean;
  /** Describes the state while the property is violated. */
  readonly found?: (lab: Lab) => string;
}

/** The lab object that a condition receives. */
export interface ConditionLab {
  readonly lab: Lab;
  /** Calls a function in which docker commands only read, and take no virtual time. */
  readonly readOnly: <R>(call: ConditionCall, read: () => R) => R;
}

/** A built-in condition such as `web responds`, or a function that returns a boolean and only reads from `lab`. */
export type MeasuredCondition = string | ((lab: Lab) => boolean);

/** @internal */
export function alwaysProperty(holds: (lab: Lab) => boolean): LabProperty {
  return { name: conditionName(holds), when: 'always', holds };
}

/**
 * The name of a function, or else its code.
 * @internal
 */
export function conditionName(condition: (lab: Lab) => boolean): string {
  return condition.name || String(condition).replace(/\s+/g, ' ');
}

const checkFields = options<LabProperty>({
  name: text,
  when: text,
  within: text,
  holds: callback,
  found: callback,
});

/**
 * @internal
 * @throws ScenarioFailure if a field is missing or malformed
 */
export function customProperty(
  property: LabProperty,
  labOf: (host: PropertyHost) => ConditionLab,
): CustomProperty {
  if (!isRecord(property))
    throw new ScenarioFailure('a property must be a string, or an object with name, when and holds');
  const { name, when, within, holds } = property;
  text('the name of a property', name);
  oneOf('always', 'never', 'eventually', 'sometimes')(`"when" of the property "${name}"`, when);
  if (typeof holds !== 'function')
    throw new ScenarioFailure(`"holds" of the property "${name}" must be a function`);
  checkFields(`the property "${name}"`, property);
  if (when === 'sometimes' && within !== undefined)
    throw new ScenarioFailure(`the property "${name}": "sometimes" covers the whole run, so remove "within"`);
  const limit = within === undefined ? undefined : parseWithin(`"within" of the property "${name}"`, within);
  return {
    text: name,
    operator: when,
    within: limit,
    createProbe: (host) => functionProbe(property, limit ?? 0, host, labOf(host)),
  };
}

const changedSwarmMessage = 'its condition changed the swarm, and may only read';

function functionProbe(
  { holds, found, when }: LabProperty,
  within: number,
  { swarm: { world } }: PropertyHost,
  { lab, readOnly }: ConditionLab,
): Probe {
  let value = false;
  let isRunning = false;
  let caveat: PropertyCaveat | undefined;
  /** Since when the property has been met only because `lab.alive` leaves out unhealthy containers. */
  let metByOmissionSince: number | undefined;
  /**
   * Sets `caveat` if the property has been met for `within` only because `lab.alive` leaves out unhealthy
   * containers. As in a built-in condition, such a container must not count in favour of the property.
   */
  const checkUnhealthy = ({ unhealthyOf }: ConditionCall): void => {
    const isMet = (when === 'always' || when === 'never') && value === (when === 'always');
    const valueWithUnhealthy = () => readOnly({ countsUnhealthy: true }, () => holds(lab));
    if (unhealthyOf === undefined || !isMet || valueWithUnhealthy() === value) {
      metByOmissionSince = undefined;
      return;
    }
    metByOmissionSince ??= world.now;
    if (world.now - metByOmissionSince >= within) caveat ??= unhealthyCaveat(unhealthyOf);
  };
  /**
   * Calls the condition and stores its `value` for `Probe.holds`, which is always asked after `unavailable`.
   * @returns why the condition cannot be evaluated now; undefined if it can
   */
  const evaluate = (): string | undefined => {
    // A condition that injects a fault causes an event, after which it would be called again.
    if (isRunning) throw new InvalidCondition(changedSwarmMessage);
    const journalLength = world.journal.length;
    isRunning = true;
    try {
      const call = { countsUnhealthy: false };
      value = readOnly(call, () => requireBoolean(holds(lab)));
      checkUnhealthy(call);
    } catch (error) {
      // There may be nothing to inspect yet, such as a service that is created later.
      if (error instanceof ScenarioFailure) return withoutTime(error.message);
      if (error instanceof Rejection) return error.message;
      if (error instanceof InvalidCondition) throw error;
      throw new InvalidCondition(`its condition threw ${String(error)}`);
    } finally {
      isRunning = false;
    }
    if (world.journal.length !== journalLength) throw new InvalidCondition(changedSwarmMessage);
    return undefined;
  };
  return {
    unavailable: evaluate,
    holds: () => value,
    found: () => readOnly({ countsUnhealthy: false }, () => found?.(lab)) ?? `its condition is ${value}`,
    reads: () => namesRead(world, evaluate),
    caveats: () => (caveat === undefined ? [] : [caveat]),
  };
}

/** Rejects other results: a Promise, an empty array and a count are truthy, and would hold by accident. */
export function requireBoolean(result: unknown): boolean {
  if (typeof result === 'boolean') return result;
  if (!discardIfPromise(result)) {
    const type = Array.isArray(result)
      ? 'an array'
      : result === null || result === undefined
        ? result
        : `a value of type ${typeof result}`;
    throw new InvalidCondition(`its condition returned ${type}; it must return true or false`);
  }
  throw new InvalidCondition(
    'its condition returned a Promise; remove "async", because every method of lab is synchronous',
  );
}
