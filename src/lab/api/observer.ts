// Calls an observer: an invariant or a listener of the user, which runs between two events and may only read.

import { AssertionFailure, NotReadOnly, Rejection, ScenarioFailure } from '../base/failure.ts';
import { isError } from '../base/is-error.ts';
import { discardIfPromise } from '../base/validate.ts';
import type { FailedVerdict } from '../properties/failure.ts';
import { changedSwarmText, type Driver } from './driver.ts';

/** @throws what the observer throws, and NotReadOnly if it is async or has changed the swarm */
export function observe(driver: Driver, observer: () => unknown): unknown {
  const { journal } = driver.session.swarm.world;
  const [inputs, wasObserving] = [journal.length, driver.isObserving];
  driver.isObserving = true;
  try {
    const result = observer();
    if (discardIfPromise(result))
      throw new NotReadOnly(
        'it returned a Promise: remove "async", because every method of lab is synchronous',
      );
    if (journal.length !== inputs) throw new NotReadOnly(changedSwarmText);
    return result;
  } finally {
    driver.isObserving = wasObserving;
  }
}

/** Whether a query has failed, as it does for a service that does not exist. */
export function isFailedQuery(error: unknown): boolean {
  if (error instanceof AssertionFailure || error instanceof NotReadOnly) return false;
  return error instanceof ScenarioFailure || error instanceof Rejection;
}

/** A failed assertion is a violation. A failed query or a bug in the observer shows nothing about the swarm. */
export function verdictOfError(error: unknown): { readonly verdict: FailedVerdict; readonly found: string } {
  if (!isError(error)) return { verdict: 'violated', found: `it threw ${String(error)}` };
  if (error.name === 'TypeError' || error.name === 'ReferenceError')
    return { verdict: 'not tested', found: `it threw ${String(error)}` };
  const verdict = isFailedQuery(error) || error instanceof NotReadOnly ? 'not tested' : 'violated';
  return { verdict, found: withoutTime(error.message).trim() };
}

/** The failure of a property has its own time. */
export function withoutTime(message: string): string {
  return message.replace(/^at [\d:.]+: /, '');
}
