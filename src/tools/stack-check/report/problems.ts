// The result as messages about lines of files, which is what SARIF and the annotations of GitHub show.

import { type FindingRecord, findingRecords, type Severity } from '../../project/load/finding-records.ts';
import type { Place } from '../../project/load/locate.ts';
import type { Acceptance } from '../../project/load/settings.ts';
import type { ResultWithFixes } from '../remedies/fixed-result.ts';
import { verdictOf } from '../result.ts';
import { headline, unusedAcceptanceText } from './content.ts';
import { causeRows, fixRows, plainLines } from './finding-rows.ts';

/** What each kind of problem means, and its usual remedy. */
export const ruleTexts = {
  ...findingRecords,
  'not-checked': {
    summary: 'The stack could not be checked, for example because docker rejects it',
    remedy: 'Correct the line that the message names',
  },
  'not-tested': {
    summary: 'A trial could not be run or finished',
    remedy:
      'The report gives the reason. To let the check pass without it, accept the finding not-tested in swarmlab.yml',
  },
  'unused-acceptance': {
    summary: 'An entry under accept: in swarmlab.yml matches nothing',
    remedy: 'Remove it, unless another stack in the folder needs it',
  },
} satisfies Record<string, FindingRecord>;

export interface Problem extends Required<Place> {
  readonly rule: keyof typeof ruleTexts;
  readonly severity: Severity;
  /** One line. */
  readonly title: string;
  readonly details: readonly string[];
  /** Identifies it among those of its rule and file, in every run. */
  readonly subject: string;
}

/**
 * @param file the path of the stack file, for what has no place of its own
 * @param entryPlace the place of an entry under `accept:`
 */
export function problemsOf(
  result: ResultWithFixes,
  file: string,
  entryPlace: (entry: Acceptance) => Place,
): readonly Problem[] {
  const top = { file, line: 1 };
  const findings = result.findings.map(
    (finding): Problem => ({
      file: finding.file ?? file,
      line: finding.line ?? 1,
      rule: finding.name,
      severity: finding.severity,
      title: finding.breaks,
      details: plainLines([...causeRows(finding), ...fixRows(finding, result)]),
      subject: finding.service || finding.breaks,
    }),
  );
  const untested: Problem = {
    ...top,
    rule: 'not-tested',
    severity: 'error',
    title: headline(result)[0],
    details: [],
    subject: '',
  };
  const unused = result.unusedAcceptances.map(
    (entry): Problem => ({
      ...top,
      ...entryPlace(entry),
      rule: 'unused-acceptance',
      severity: 'warning',
      title: unusedAcceptanceText(entry),
      details: [],
      subject: `${entry.finding} ${entry.service ?? ''}`,
    }),
  );
  return [...findings, ...(verdictOf(result) === 'not tested' ? [untested] : []), ...unused];
}

/** The problem of a check that could not run. */
export function errorProblem(message: string, place: Place & { readonly file: string }): Problem {
  const [title = '', ...details] = message.split('\n');
  return { line: 1, ...place, rule: 'not-checked', severity: 'error', title, details, subject: '' };
}
