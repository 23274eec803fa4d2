// Prints the default report of `swarmlab check`. The report has a limited number of lines, so fixes are searched only
// for the findings that it has room for. A long check prints its findings before that search, and the fixes after it.

import type { Group } from '../../../lab/base/groups.ts';
import { print, printError } from '../../../tools/io/output.ts';
import { entryText, reportText, type TextOptions } from '../../../tools/report/text.ts';
import { english } from '../../../tools/stack-check/catalogue/english.ts';
import type { Finding } from '../../../tools/stack-check/finding.ts';
import type { FixLimits } from '../../../tools/stack-check/remedies/check-with-fixes.ts';
import type { ResultWithFixes } from '../../../tools/stack-check/remedies/fixed-result.ts';
import { fixEntries, type ReportOptions } from '../../../tools/stack-check/report/entries.ts';
import {
  lineCount,
  maxReportLines,
  shownCauses,
  stackReport,
} from '../../../tools/stack-check/report/report.ts';
import type { StackResult } from '../../../tools/stack-check/result.ts';

/** The budget of the search for fixes, in simulated events. It takes about half a minute. */
const searchEvents = 3_000_000;
/** For a long check: the lines reserved for the fixes, and how many causes (groups of findings) get a search. */
const later = { lines: 12, causes: 2 };

interface ReportJob {
  readonly result: StackResult;
  readonly options: ReportOptions;
  readonly layout: TextOptions;
  readonly isLong: boolean;
  search(limits: FixLimits): Promise<ResultWithFixes>;
}

export async function printDefaultReport({
  result,
  options,
  layout,
  isLong,
  search,
}: ReportJob): Promise<ResultWithFixes> {
  let isExhausted = false;
  const fix = async (causes: readonly Group<Finding>[]): Promise<ResultWithFixes> => {
    const fixed = await search({
      findings: causes.flat(),
      events: searchEvents,
      onExhausted: () => {
        isExhausted = true;
      },
    });
    if (isExhausted) printError(`note: ${english.searchStopped()}`);
    return fixed;
  };
  if (!isLong || result.findings.length === 0) {
    const fixed = await fix(shownCauses(result, options));
    print(reportText(stackReport(fixed, options), layout));
    return fixed;
  }

  const report = stackReport(result, { ...options, maxLines: maxReportLines - later.lines });
  print(reportText(report, layout));
  const causes = shownCauses(result, options).slice(0, later.causes);
  const fixed = await fix(causes);
  const withFix = (finding: Finding) => fixed.findings[result.findings.indexOf(finding)] ?? finding;
  let room = maxReportLines - lineCount(reportText(report));
  for (const [first, ...others] of causes) {
    const forms = fixEntries([withFix(first), ...others.map(withFix)], {
      ...options,
      result: fixed,
      t: english,
    });
    const entry = forms.find((each) => each.rows.length > 0 && lineCount(entryText(each)) < room);
    if (entry === undefined) continue;
    room -= lineCount(entryText(entry)) + 1;
    print(`\n${entryText(entry, layout)}`);
  }
  return fixed;
}
