// Finds what a Chinese report of a stack check has left in English.

import { chinese } from '../../../src/tools/stack-check/catalogue/chinese.ts';
import type { ResultWithFixes } from '../../../src/tools/stack-check/fixes/fixed-result.ts';
import { englishWords } from '../../lab/explain/chinese.ts';
import { reportText } from './report-text.ts';

/** Lines of code, names with hyphens, and the errors of tasks. */
const kept = [
  /^ {14}.*|^ {2}(?:accept:| +- \{).*/gm,
  /\w+(?:-\w+)+/g,
  /(?:no suitable node|no IP address|node is missing).*/g,
];

export function chineseReport(result: ResultWithFixes): string {
  return reportText(result, {
    file: 'shop.yml',
    isVerbose: true,
    catalogue: chinese,
  });
}

export function englishLines(text: string): readonly string[] {
  const own = kept.reduce((rest, pattern) => rest.replace(pattern, ''), text);
  return own.split('\n').filter((line) => englishWords.test(line) || /undefined|NaN|\[object/.test(line));
}
