// The final result of a stack check: findings with their verified fixes.
// The field names are keys of the `--json` output, unless `report/json.ts` renames them.

import { distinctBy } from '../../../lab/base/groups.ts';
import type { Change } from '../../../lab/fixes/change.ts';
import { inEnglish, type Message, msg } from '../catalogue/message.ts';
import type { Finding } from '../finding.ts';
import type { StackResult } from '../result.ts';

export interface StackRemedy {
  readonly changes: readonly Change[];
  /** Commands to run on a manager before the stack is deployed again. */
  readonly commands: readonly string[];
  /** The workers that the commands promote. */
  readonly promotes?: readonly string[];
  /** The node label that the commands set to `yes`, and the simulated machine that NODE stands for. */
  readonly label?: { readonly key: string; readonly machine: string };
  /** The trade-off or precondition, as a sentence without a full stop. */
  readonly tradeOff?: string;
  /** One for each part of the trade-off. */
  readonly tradeOffMessages?: readonly Message[];
}

export interface FindingWithFix extends Finding {
  /** The verified fix, which removes the finding by itself. Absent if no remedy is safe and helps. Findings can share one. */
  readonly fix?: StackRemedy;
  /** Describes the behaviour with the fix applied. */
  readonly holds?: string;
  readonly holdsMessage?: Message;
  /** Without a fix: what the user can do. It is not verified. */
  readonly advice?: string;
  readonly adviceMessage?: Message;
  /** The services of the finding for which its fix does nothing. Absent without a fix. */
  readonly unfixed?: readonly string[];
}

export interface ResultWithFixes extends StackResult {
  readonly findings: readonly FindingWithFix[];
  /** All fixes, in the order in which to apply them together. Absent if the search has failed. */
  readonly allFixes?: readonly StackRemedy[];
  /** The stack file with all fixes applied. */
  readonly fixedText: string;
  /** The same for each of the files that override it, and then for the files of the other stacks. */
  readonly fixedOverrides?: readonly string[];
}

/** The trade-off of a fix. A part that repeats is stated once. */
function withTradeOff(...parts: readonly Message[]): Pick<StackRemedy, 'tradeOff' | 'tradeOffMessages'> {
  const tradeOffMessages = [...new Map(parts.map((part) => [inEnglish(part), part])).values()];
  return parts.length === 0
    ? {}
    : { tradeOff: inEnglish(msg('semicolonSeparated', tradeOffMessages)), tradeOffMessages };
}

/** A fix without commands. */
export function fileRemedy(changes: readonly Change[], ...tradeOff: readonly Message[]): StackRemedy {
  return { changes, commands: [], ...withTradeOff(...tradeOff) };
}

/** One fix that does what all of these do. `false` stands for a part that does not apply. */
export function combined(...parts: readonly (StackRemedy | false)[]): StackRemedy {
  const fixes = parts.filter((part) => part !== false);
  const changes = fixes.flatMap((fix) => fix.changes);
  const { promotes } = fixes.find((fix) => fix.promotes) ?? {};
  const { label } = fixes.find((fix) => fix.label) ?? {};
  return {
    // Two parts can make the same change, as a pin and the order of updates do.
    changes: distinctBy(changes.toReversed(), (change) => change).toReversed(),
    commands: fixes.flatMap(({ commands }) => commands),
    ...(promotes && { promotes }),
    ...(label && { label }),
    ...withTradeOff(...fixes.flatMap(({ tradeOffMessages = [] }) => tradeOffMessages)),
  };
}
