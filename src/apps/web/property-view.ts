// The data that the worker sends to the page about properties: conditions, such as `web responds`, that are
// monitored over time. Times are virtual, in microseconds.

import type { Outage } from '../../lab/observe/outages/recorder.ts';
import type { Operator } from '../../lab/properties/conditions/condition.ts';
import type { FailedVerdict } from '../../lab/properties/failure.ts';
import type { ReportedCause } from '../../tools/run/cause.ts';

/** The whole history of a property in one world, so that any past moment needs no replay. */
export interface PropertyView {
  /** As the user wrote it. */
  readonly text: string;
  readonly operator: Operator;
  /** How long an outage, a period in which the condition is false, may last. */
  readonly within: number;
  readonly statedAt: number;
  /** When it was first met. */
  readonly metAt: number | undefined;
  /** When its monitoring ended. */
  readonly endedAt: number | undefined;
  /** Oldest first. */
  readonly outages: readonly Readonly<Outage>[];
  readonly failure: PropertyEvent | undefined;
}

/** The timeline event of a property that was violated, or could not be tested. */
export interface PropertyEvent extends Pick<ReportedCause, 'cause' | 'causeKind'> {
  readonly what: 'property';
  readonly at: number;
  readonly property: string;
  readonly verdict: FailedVerdict;
  /** Its condition was never true. */
  readonly wasNeverTrue: boolean;
  /** What `lab explain` should be asked about. */
  readonly subject: string;
}

export type PropertyState =
  | { readonly is: 'failed'; readonly failure: PropertyEvent }
  /** The condition is false, but not yet for longer than `within`. */
  | { readonly is: 'in outage'; readonly lasts: number; readonly within: number }
  /** `awaits end`: an `eventually` property, which only `lab verdicts` evaluates. */
  | { readonly is: 'not met yet' | 'awaits end' | 'holds' | 'held' };

/** @param now not before the property was stated */
export function stateAt(view: PropertyView, now: number): PropertyState {
  const { operator, within, metAt, endedAt, outages, failure } = view;
  const isPast = (time: number | undefined): boolean => time !== undefined && time <= now;
  if (failure !== undefined && isPast(failure.at)) return { is: 'failed', failure };
  if (isPast(endedAt) && isPast(metAt) && failure === undefined) return { is: 'held' };
  const outage = outages.findLast(({ from, to }) => from <= now && !isPast(to));
  if (outage !== undefined) return { is: 'in outage', lasts: now - outage.from, within };
  if (isPast(metAt)) return { is: 'holds' };
  return { is: operator === 'eventually' ? 'awaits end' : 'not met yet' };
}

export function violationsIn(views: readonly PropertyView[] = []): readonly PropertyEvent[] {
  return views
    .flatMap(({ failure }) => (failure?.verdict === 'violated' ? failure : []))
    .sort((one, other) => one.at - other.at);
}
