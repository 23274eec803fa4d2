// Renders the result of a stack check as the command does.

import { reportText as render } from '../../../src/tools/report/text.ts';
import type { Catalogue } from '../../../src/tools/stack-check/catalogue/english.ts';
import { localizeResult } from '../../../src/tools/stack-check/localize.ts';
import type { ResultWithFixes } from '../../../src/tools/stack-check/remedies/fixed-result.ts';
import { stackReport } from '../../../src/tools/stack-check/report/report.ts';

interface Options {
  file: string;
  columns?: number;
  isVerbose?: boolean;
  catalogue?: Catalogue;
}

export function reportText(
  result: ResultWithFixes,
  { file, columns, isVerbose, catalogue }: Options,
): string {
  const report = stackReport(catalogue ? localizeResult(result, catalogue) : result, { file }, catalogue);
  return render(report, { level: isVerbose ? 'full' : 'short', columns });
}
