// Properties whose condition is a TypeScript function.

import { ScenarioFailure } from '../base/failure.ts';
import { oneOf, text } from '../base/validate.ts';
import { Lab } from '../lab/lab.ts';
import { parseWithin } from '../session/conditions/parse.ts';
import type { Probe } from '../session/conditions/probe.ts';
import { InvalidCondition } from '../session/properties/monitor.ts';
import type { CustomProperty } from '../session/properties/properties.ts';
import type { Session } from '../session/session.ts';

/** A property written in TypeScript. */
export interface LabProperty {
  /** Names the property in reports. */
  readonly name: string;
  /** `in the end` is an alias of `eventually`. */
  readonly when: 'always' | 'eventually' | 'in the end';
  /**
   * How long the condition may be false, such as `30s`. Default: `0s` for `always`, `5m` for `eventually`.
   */
  readonly within?: string;
  /** The condition. It is called after every event, must be synchronous, and may only read from `lab`. */
  readonly holds: (lab: Lab) => boolean;
  /** Describes the state while the condition is false. */
  readonly found?: (lab: Lab) => string;
}

/** @throws ScenarioFailure if a field is missing or malformed */
export function customProperty(property: LabProperty): CustomProperty {
  const { name, when, within, holds } = property;
  text('the name of a property', name);
  oneOf('always', 'eventually', 'in the end')(`"when" of the property "${name}"`, when);
  if (typeof holds !== 'function')
    throw new ScenarioFailure(`"holds" of the property "${name}" must be a function`);
  return {
    text: name,
    operator: when === 'always' ? 'always' : 'eventually',
    within: within === undefined ? undefined : parseWithin(`"within" of the property "${name}"`, within),
    createProbe: (session) => functionProbe(property, session),
  };
}

const changedSwarm = 'its condition changed the swarm, and may only read';

function functionProbe({ holds, found }: LabProperty, { lab, swarm: { world } }: Session): Probe {
  let value = false;
  let isRunning = false;
  /** Calls the condition once, for both `unavailable` and `holds`, which are always asked in this order. */
  const evaluate = (): string | undefined => {
    // A condition that injects a fault causes an event, after which it would be called again.
    if (isRunning) throw new InvalidCondition(changedSwarm);
    const inputs = world.journal.length;
    isRunning = true;
    try {
      value = Lab.readOnly(lab, () => synchronous(holds(lab)));
    } catch (error) {
      // There may be nothing to inspect yet, such as a service that is created later.
      if (error instanceof ScenarioFailure) return error.message.replace(/^at [\d:.]+: /, '');
      if (error instanceof InvalidCondition) throw error;
      throw new InvalidCondition(`its condition threw ${String(error)}`);
    } finally {
      isRunning = false;
    }
    if (world.journal.length !== inputs) throw new InvalidCondition(changedSwarm);
    return undefined;
  };
  return { unavailable: evaluate, holds: () => value, found: () => found?.(lab) ?? 'its condition is false' };
}

/** A Promise is truthy, so an async condition would always hold. */
function synchronous(result: unknown): boolean {
  const isThenable = typeof result === 'object' && result !== null && 'then' in result;
  if (!isThenable) return Boolean(result);
  // The failure is reported here; a rejection must not also crash the test runner.
  Promise.resolve(result).catch(() => {});
  throw new InvalidCondition(
    'its condition returned a Promise; remove "async", because every method of lab is synchronous',
  );
}
