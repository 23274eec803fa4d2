// Formats the problems of a stack check as GitHub Actions workflow commands, which appear as annotations at
// their lines in a pull request.

import { printable } from '../../report/printable.ts';
import type { Problem } from './problems.ts';

/** GitHub shows this many annotations of each severity for one step, and drops the others silently. */
const maxShown = 10;

/** Beyond the limit, the last annotation of a severity lists the problems that get none. */
export function annotationsOf(problems: readonly Problem[]): readonly string[] {
  return (['error', 'warning'] as const).flatMap((severity) => {
    const all = problems.filter((problem) => problem.severity === severity);
    const [next, ...more] = all.slice(maxShown - 1);
    if (next === undefined || more.length === 0) return all.map(annotationOf);
    const rest = [next, ...more];
    const title = `${rest.length} more ${severity}s, because GitHub shows only ${maxShown}:`;
    const details = rest.map((each) => `${each.file}:${each.line}: ${each.title} (${each.rule})`);
    return [...all.slice(0, maxShown - 1), { ...next, rule: `more ${severity}s`, title, details }].map(
      annotationOf,
    );
  });
}

function annotationOf({
  severity,
  file,
  line,
  rule,
  title,
  details,
}: Omit<Problem, 'rule'> & { readonly rule: string }): string {
  const properties = Object.entries({ file, line, title: `swarmlab: ${rule}` }).map(
    ([name, value]) => `${name}=${escaped(String(value), /[%\r\n:,]/g)}`,
  );
  return `::${severity} ${properties.join(',')}::${escaped([title, ...details].map(printable).join('\n'), /[%\r\n]/g)}`;
}

/** Percent-encodes only `special`, because the Actions runner decodes no other characters in that part. */
function escaped(text: string, special: RegExp): string {
  return text.replace(special, (char) => encodeURIComponent(char));
}
