// How a run of a plan ended, as data.

import type { Plan } from '../lab/plan/plan.ts';
import type { BrokenPromise } from '../lab/promises/promises.ts';
import type { FaultCounts } from './fault-counts.ts';
import type { Mark } from './marks.ts';

/** What somebody promised in TypeScript. What lines can say is typed by the plan itself. */
export interface OwnPromise<Lab> {
  /** What must be so, in words. */
  readonly name: string;
  readonly when: 'always' | 'in the end';
  /** How long it may not be so, such as `30s`; default: not at all, and five minutes in the end. */
  readonly within?: string;
  /** Only looks. */
  readonly holds: (lab: Lab) => boolean;
  /** How it is while it does not hold, in words. */
  readonly found?: (lab: Lab) => string;
}

export interface Result {
  readonly plan: Plan;
  /** The first promise or invariant that was broken; undefined when all were kept. */
  readonly broken: BrokenPromise | undefined;
  /** Virtual time at the end, microseconds. */
  readonly time: number;
  readonly events: number;
  readonly digest: string;
  /** The faults that reached the world. */
  readonly faults: FaultCounts;
  /** The rare moments that it came to. */
  readonly marks: readonly Mark[];
  /** When it first came to one of the rarest, microseconds. */
  readonly rarest?: number;
}
