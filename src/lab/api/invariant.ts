// Implements `lab.invariant`: a check that must pass after every event. Unlike other `always` properties, it allows no
// outage, and must hold from the moment at which it is stated.

import { isRecord } from '../../simulation/model/is-record.ts';
import { namesRead } from '../observe/cause/reads.ts';
import type { Probe } from '../properties/conditions/probe.ts';
import { InvalidCondition } from '../properties/monitor.ts';
import type { PropertyCaveat } from '../properties/result.ts';
import { requireBoolean } from './custom-property.ts';
import type { ConditionCall, DockerClients } from './docker-clients.ts';
import type { Driver } from './driver.ts';
import type { Lab } from './lab.ts';
import { isFailedQuery, observe, verdictOfError } from './observer.ts';
import { unhealthyCaveat } from './task-reads.ts';

/**
 * The check of an invariant. It does not compile if it is async, or returns a count or a list.
 * The compiler cannot evaluate `CheckResult` if the result is a type parameter of the caller. So `CheckResult` applies
 * only if the result has `then`, `toFixed` or `length`, whose type is inferred as `Member`.
 */
export type InvariantCheck<Result, Member> =
  // biome-ignore lint/suspicious/noConfusingVoidType: a return type of only `void` would accept every function
  | ((lab: Lab) => boolean | void)
  | (((lab: Lab) => Result | { then: Member } | { toFixed: Member } | { length: Member }) &
      ([Member] extends [number | CallableFunction] ? CheckResult<Result> : unknown));

type CheckResult<Result> = [Result] extends [never]
  ? unknown
  : Result extends PromiseLike<unknown> | number | string | readonly unknown[]
    ? 'must return a boolean or throw, and must not be async'
    : unknown;

/** @internal */
export function invariantProbe(
  name: string,
  check: (lab: Lab) => unknown,
  lab: Lab,
  driver: Driver,
  clients: DockerClients,
): Probe {
  const { swarm, properties } = driver.session;
  const caveats = new Map<string, PropertyCaveat>();
  const addCaveat = (caveat: PropertyCaveat): unknown => caveats.set(caveat.text, caveat);
  let violation: string | undefined;
  let wasChecked = false;
  let needsResult = onlyCompares(check);
  let lackedResult = false;

  /** @returns why the invariant cannot be checked yet */
  const onError = (error: unknown): string | undefined => {
    const { verdict, found } = verdictOfError(error);
    // Before the first successful check, a failed query is no violation, because the service may be created later. If
    // that never happens, the invariant is reported as not tested.
    if (isFailedQuery(error) && !wasChecked) return found;
    if (isFailedQuery(error) && swarm.state() === undefined) addCaveat(skippedCaveat(name));
    else {
      properties.thrown ??= error;
      if (verdict === 'not tested') throw new InvalidCondition(found);
      violation = found;
    }
    return undefined;
  };

  const evaluate = (): string | undefined => {
    const call: ConditionCall = { countsUnhealthy: false };
    let result: unknown;
    try {
      result = clients.evaluate(call, () => observe(driver, () => check(lab)));
    } catch (error) {
      return onError(error);
    }
    wasChecked = true;
    needsResult ||= result === true;
    lackedResult ||= result === undefined;
    if (call.surplusOf !== undefined) addCaveat(unhealthyCaveat(call.surplusOf));
    if (!isResultOfAssertion(result) && !requireBoolean(result)) violation = 'its check returned false';
    return undefined;
  };

  let reads: readonly string[] = [];
  /** The number of events at the last check. */
  let checkedAt = -1;
  return {
    hasNoStartup: true,
    unavailable: () => {
      let reason: string | undefined;
      // Keep a violation if asked again at the same event, because a check with its own state could answer differently.
      if (violation !== undefined && checkedAt === swarm.world.handled) return undefined;
      [violation, checkedAt] = [undefined, swarm.world.handled];
      reads = namesRead(swarm.world, () => {
        reason = evaluate();
      });
      return reason;
    },
    holds: () => violation === undefined,
    found: () => violation ?? 'its check passes',
    reads: () => reads,
    caveats: () => [...caveats.values(), ...(needsResult && lackedResult ? [noResultCaveat(name)] : [])],
  };
}

/** Whether a check's result is that of an assertion: undefined, or in Vitest and Chai an object for chaining. */
function isResultOfAssertion(result: unknown): boolean {
  return result === undefined || (isRecord(result) && 'assert' in result);
}

/**
 * Whether the check seems to lack its `return`: its source has a comparison, and nothing that could report the result.
 * Only the source can show this, because a check that asserts returns undefined too.
 */
function onlyCompares(check: (lab: Lab) => unknown): boolean {
  const source = String(check).replace(/^[^{]*?(?:=>|\{)|=>|\/\/.*/g, '');
  const compares = /[<>]|[=!]=|\.(?:every|some|includes|startsWith|endsWith|converged)\(/.test(source);
  const mayReport = /return|throw|assert|expect|should|\.(?:ok|true)\(|(?:(?<![.\w$])[\w$]+ ?|\))\(/i.test(
    source,
  );
  return compares && !mayReport;
}

function noResultCaveat(name: string): PropertyCaveat {
  return {
    id: 'no-result',
    text: `the check of ${JSON.stringify(name)} returned undefined, which counted as true`,
    remedy: 'return true or false on every path, also after `?.`',
  };
}

function skippedCaveat(name: string): PropertyCaveat {
  return {
    id: 'unreadable-condition',
    text: `${JSON.stringify(name)} was not checked while no manager ran`,
    remedy: 'use queries that need no manager, such as lab.alive and lab.containers',
  };
}
