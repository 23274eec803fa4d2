// The verdicts of a served swarm's properties, when it ends.

import type { Session } from '../../lab/session/session.ts';

export interface Verdict {
  /** As it was stated. */
  readonly property: string;
  readonly verdict: 'held' | 'violated' | 'not tested';
  /** Unless it held: what was observed, or why it was not tested. */
  readonly found?: string;
  /** Unless it held: when, in microseconds of virtual time. */
  readonly at?: number;
}

/** Ends the run, which lets virtual time pass and may repair faults. Every property gets its verdict. */
export function giveVerdicts({ properties }: Session): readonly Verdict[] {
  properties.keepsGoing = true;
  properties.finish();
  const { failures, results } = properties;
  const held = results.filter(({ text }) => failures.every(({ promise }) => promise !== text));
  return [
    ...failures.map(({ promise, verdict = 'violated', found, at }) => ({
      property: promise,
      verdict,
      found,
      at,
    })),
    ...held.map(({ text }): Verdict => ({ property: text, verdict: 'held' })),
  ];
}
