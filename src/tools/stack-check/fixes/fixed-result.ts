// The final result of a stack check: findings with their verified fixes.
// The field names are keys of the `--json` output.

import type { Finding } from '../finding.ts';
import type { StackResult } from '../result.ts';
import type { Change } from './change.ts';

export interface Fix {
  readonly changes: readonly Change[];
  /** Commands to run on a manager before the stack is deployed again. */
  readonly commands: readonly string[];
  /** The workers that the commands promote. */
  readonly promotes?: readonly string[];
  /** The node label that the commands set to `yes`, and the simulated machine that NODE stands for. */
  readonly label?: { readonly key: string; readonly machine: string };
  /** The trade-off or precondition, as a sentence without a full stop. */
  readonly price?: string;
}

export interface FindingWithFix extends Finding {
  /** The verified fix. Absent if no candidate is safe and helps. Findings can share one. */
  readonly mend?: Fix;
  /** Describes the behaviour with the fix applied. */
  readonly holds?: string;
  /** Without a fix: what the user can do. It is not verified. */
  readonly advice?: string;
  /** The services of the finding for which its fix does nothing. Absent without a fix. */
  readonly unfixed?: readonly string[];
}

export interface ResultWithFixes extends StackResult {
  readonly weaknesses: readonly FindingWithFix[];
  /** The stack file with all fixes applied. */
  readonly mended: string;
  /** The same for each of the files that override it, and then for the files of the other stacks. */
  readonly fixedOverrides?: readonly string[];
}

/** One fix that does what all of these do. */
export function combined(...fixes: readonly Fix[]): Fix {
  const price = [...new Set(fixes.flatMap((fix) => fix.price?.split('; ') ?? []))].join('; ');
  const { promotes } = fixes.find((fix) => fix.promotes) ?? {};
  const { label } = fixes.find((fix) => fix.label) ?? {};
  return {
    changes: fixes.flatMap(({ changes }) => changes),
    commands: fixes.flatMap(({ commands }) => commands),
    ...(promotes && { promotes }),
    ...(label && { label }),
    ...(price !== '' && { price }),
  };
}
