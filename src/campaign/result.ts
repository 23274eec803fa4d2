// How a run ended, as data.

import type { PropertyFailure } from '../properties/failure.ts';
import type { CoveragePoint } from '../self-test/coverage.ts';
import type { Plan } from '../session/plan/plan.ts';
import type { FaultCounts } from './fault-counts.ts';

export interface RunResult {
  /** The first property or invariant that did not hold; undefined if all held. */
  readonly broken: PropertyFailure | undefined;
  /** Virtual time at the end, microseconds. */
  readonly time: number;
  readonly events: number;
  readonly digest: string;
  /** The faults that reached the world. */
  readonly faults: FaultCounts;
}

/** That of a generated plan. */
export interface Result extends RunResult {
  readonly plan: Plan;
  /** The coverage points that the run reached. */
  readonly marks: readonly CoveragePoint[];
  /** The exemptions without which the swarm would not count as settled, by name. Only in a self-test. */
  readonly exemptions?: readonly string[];
  /** When it first reached one of the rarest, in microseconds. */
  readonly rarest?: number;
}
