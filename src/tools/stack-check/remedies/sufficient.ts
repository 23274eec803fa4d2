// Finds the fixes that a report has to print under a finding, so that they remove it without the other fixes.
// The search tries each fix on top of those that it has already chosen, so a fix may rely on another one. For example,
// the fix for lost requests adds a health check, and the fix for a bad image then only adds a rollback. A user who
// applies only the second fix needs the health check too.

import type { Finding } from '../finding.ts';
import type { StackResult } from '../result.ts';
import { affectedGroups, isFixed } from './compare.ts';
import { type Checks, shortestPrefix } from './shortest-prefix.ts';

/** A fix that the search has chosen for `finding`. */
interface ChosenFix {
  readonly finding: Finding;
}

/**
 * Adds fixes to the proposed ones until they remove the finding: first the other fixes of the same service, and then
 * those of other services, one at a time.
 * @param proposed for each occurrence of one finding, the fixes that are expected to remove it. All confirmed fixes
 *   together must have removed it
 * @param all the confirmed fixes
 */
export function* sufficientFixes<Fix extends ChosenFix>(
  proposed: ReadonlyMap<Finding, readonly Fix[]>,
  all: readonly Fix[],
  before: StackResult,
): Checks<Fix, ReadonlyMap<Finding, readonly Fix[]>> {
  const needed = new Map(proposed);
  function* remainingWith(fixes: readonly Fix[]): Checks<Fix, readonly Finding[]> {
    if (fixes.length === all.length) return [];
    const findings = [...needed.keys()];
    const after = yield { fixes, groups: new Set(findings.flatMap((each) => affectedGroups(each, before))) };
    return findings.filter((each) => after === undefined || !isFixed(each, before, after));
  }
  while (needed.size > 0) {
    const printed = [...new Set([...needed.values()].flat())];
    const remaining = yield* remainingWith(printed);
    const [first] = remaining;
    if (first === undefined) break;
    const others = all.filter((fix) => !printed.includes(fix));
    const ownOf = ({ service }: Finding) => others.filter(({ finding }) => finding.service === service);
    const add = (finding: Finding, added: readonly Fix[]): void => {
      const fixes = all.filter((fix) => added.includes(fix) || needed.get(finding)?.includes(fix));
      needed.set(finding, fixes);
    };
    if (remaining.some((each) => ownOf(each).length > 0)) {
      for (const finding of remaining) add(finding, ownOf(finding));
      continue;
    }
    const enough = yield* shortestPrefix(others, function* (added) {
      return !(yield* remainingWith([...printed, ...added])).includes(first);
    });
    add(first, enough.slice(-1));
  }
  return needed;
}
