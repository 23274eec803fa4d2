// Finds what a Chinese report of a stack check has left in English.

import type { Row } from '../../../src/tools/report/report.ts';
import { reportText } from '../../../src/tools/report/text.ts';
import { chinese } from '../../../src/tools/stack-check/catalogue/chinese.ts';
import { localizeResult } from '../../../src/tools/stack-check/localize.ts';
import type { ResultWithFixes } from '../../../src/tools/stack-check/remedies/fixed-result.ts';
import { stackReport } from '../../../src/tools/stack-check/report/report.ts';
import { englishWords } from '../../lab/explain/chinese.ts';

/** Lines of code in the short report, names with hyphens, and the errors of tasks. */
const kept = [
  /^ {14}.*|^ {2}(?:accept:| +- \{).*/gm,
  /\w+(?:-\w+)+/g,
  /(?:no suitable node|no IP address|node is missing).*/g,
];

/** The full report, without its code. */
export function chineseReport(result: ResultWithFixes): string {
  const report = stackReport(localizeResult(result, chinese), { file: 'shop.yml' }, chinese);
  const withoutCode = (rows: readonly Row[] = []) => rows.map(({ code: _, ...row }) => row);
  const entries = report.entries.map((entry) => ({ ...entry, rows: withoutCode(entry.rows) }));
  return reportText({ ...report, entries, hints: withoutCode(report.hints) }, { level: 'full' });
}

export function englishLines(text: string): readonly string[] {
  const own = kept.reduce((rest, pattern) => rest.replace(pattern, ''), text);
  return own.split('\n').filter((line) => englishWords.test(line) || /undefined|NaN|\[object/.test(line));
}
