// The verdict of a property that did not hold.

import { formatTime } from '../base/time.ts';

/** The third verdict, "held", is the only one that passes. */
export type FailedVerdict = 'violated' | 'not tested';

/** Part of the JSON of `swarmlab campaign`, so the keys are fixed. There, `property` is called `promise`. */
export interface PropertyFailure {
  /** The property as the user wrote it, or the name of an invariant. */
  readonly property: string;
  /** The ID, if it is an invariant. */
  readonly invariant?: string;
  /** Default: `violated`. */
  readonly verdict?: FailedVerdict;
  /** Virtual time, microseconds. */
  readonly at: number;
  /** What was observed, or why the property was not tested. */
  readonly found: string;
  /** The line of the user's file that failed, for an assertion or the workload itself. */
  readonly location?: string;
  /** The script's own machine, if the workload failed while a fault made it unreachable. */
  readonly ownMachine?: string;
  /** Set if the condition of an `always` property was never true. */
  readonly never?: true;
  /** The subject to pass to `lab explain`. */
  readonly subject: string;
}

export function verdictText({
  property,
  verdict = 'violated',
  found,
}: Pick<PropertyFailure, 'property' | 'verdict' | 'found'>): string {
  return `the property ${JSON.stringify(property)} ${verdict === 'violated' ? 'is' : 'was'} ${verdict}: ${found}`;
}

export function propertyFailureText(failure: PropertyFailure): string {
  return `at ${formatTime(failure.at)}: ${verdictText(failure)}`;
}

/** A service that never came up is another failure than one that went down. */
export function isSameFailure(one: PropertyFailure | undefined, other: PropertyFailure): boolean {
  return (
    one?.property === other.property &&
    one.never === other.never &&
    one.location === other.location &&
    one.ownMachine === other.ownMachine &&
    (one.verdict ?? 'violated') === (other.verdict ?? 'violated')
  );
}
