// How the run of a generated plan ended, as data.

import type { Plan } from '../../lab/session/plan/plan.ts';
import type { RunResult } from '../run/check-test.ts';
import type { CoveragePoint } from '../self-test/coverage.ts';

export interface Result extends RunResult {
  readonly plan: Plan;
  /** The coverage points that the run reached. */
  readonly marks: readonly CoveragePoint[];
  /** The exemptions without which the swarm would not count as settled, by name. Only in a self-test. */
  readonly exemptions?: readonly string[];
  /** When it first reached one of the rarest, in microseconds. */
  readonly rarest?: number;
}
