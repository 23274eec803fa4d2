// Finds the fixes that a report has to print under a finding, so that they remove it without the other fixes.
// The search tries each fix on top of those that it has already chosen, so a fix may rely on another one. For example,
// the fix for lost requests adds a health check, and the fix for a bad image then only adds a rollback. A user who
// applies only the second fix needs the health check too.

import type { Finding } from '../finding.ts';
import type { StackResult, TrialGroup } from '../result.ts';
import { affectedGroups, isFixed } from './compare.ts';
import { shortestPrefix } from './shortest-prefix.ts';

/** A fix that the search has chosen for `finding`. */
interface ChosenFix {
  readonly finding: Finding;
}

export interface ConfirmedFixes<Fix extends ChosenFix> {
  readonly before: StackResult;
  readonly all: readonly Fix[];
  /** Undefined if docker rejects these fixes. */
  recheck(fixes: readonly Fix[], groups: ReadonlySet<TrialGroup>): Promise<StackResult | undefined>;
}

/**
 * Adds fixes to the proposed ones until they remove the finding: first the other fixes of the same service, and then
 * those of other services, one at a time.
 * @param proposed for each occurrence of one finding, the fixes that are expected to remove it. All confirmed fixes
 *   together must have removed it
 */
export async function sufficientFixes<Fix extends ChosenFix>(
  proposed: ReadonlyMap<Finding, readonly Fix[]>,
  { before, all, recheck }: ConfirmedFixes<Fix>,
): Promise<ReadonlyMap<Finding, readonly Fix[]>> {
  const needed = new Map(proposed);
  const remainingWith = async (fixes: readonly Fix[]): Promise<readonly Finding[]> => {
    if (fixes.length === all.length) return [];
    const findings = [...needed.keys()];
    const after = await recheck(fixes, new Set(findings.flatMap((each) => affectedGroups(each, before))));
    return findings.filter((each) => after === undefined || !isFixed(each, before, after));
  };
  while (needed.size > 0) {
    const printed = [...new Set([...needed.values()].flat())];
    const remaining = await remainingWith(printed);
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
    const isEnough = async (added: readonly Fix[]): Promise<boolean> =>
      !(await remainingWith([...printed, ...added])).includes(first);
    add(first, (await shortestPrefix(others, isEnough)).slice(-1));
  }
  return needed;
}
