// What the check of a stack says in the end: its result, with a mend for each weakness that was tried, and without what its operator accepts.

import type { Mend } from './fixes.ts';
import type { StackResult, Weakness } from './result.ts';

export interface MendedWeakness extends Weakness {
  /** Undefined: nothing that was tried helps. */
  readonly mend?: Mend;
  /** What holds then. */
  readonly holds?: string;
}

export interface Accepted {
  readonly weakness: Weakness;
  readonly reason: string;
}

export interface MendedResult extends StackResult {
  readonly weaknesses: readonly MendedWeakness[];
  readonly accepted: readonly Accepted[];
  /** The file with all mends in it. */
  readonly mended: string;
}
