// The texts that `npm run mutants` prints: the result of each mutant, and the summary of generated mutants.

import { createPatch } from 'diff';
import type { CaughtBy } from './caught-by.ts';
import type { CheckResult, SeedFailure } from './checked.ts';
import { folders } from './generate.ts';
import { applyMutant, type Mutant } from './mutant.ts';
import type { Seeds } from './seeds.ts';
import { sourceOf } from './sources.ts';
import type { TestResult } from './suite.ts';

/** What was run against one mutant. */
export interface Result {
  readonly mutant: Mutant;
  readonly tests?: TestResult;
  readonly campaign?: CheckResult;
}

/** The mutants that change no behaviour: a reason by ID. */
export type Equivalents = ReadonlyMap<string, string>;

export function isCaught({ tests, campaign }: Result): boolean {
  return tests?.finding !== undefined || campaign?.failure !== undefined;
}

export function resultText({ mutant: { id, title }, tests, campaign }: Result): string {
  const lines = [tests && `tests: ${testsText(tests)}`, campaign && `campaign: ${campaignText(campaign)}`];
  return [`${id.padEnd(5)} ${title}`, ...lines.filter((line) => line !== undefined)].join('\n      ');
}

function testsText({ finding, reached }: TestResult): string {
  if (finding !== undefined) return `${finding.file}: ${finding.test}`;
  return `SURVIVED, ${reached === 0 ? 'not reached' : `test files that reach it: ${reached}`}`;
}

function campaignText({ failure, reached, changed }: CheckResult): string {
  if (failure !== undefined)
    return `${failure.kind} at seed ${failure.seed}, ${failureText(failure)}: ${failure.found}`;
  if (reached === 0) return 'SURVIVED, not reached';
  const examples = changed.length === 0 ? '' : ` (first: ${changed.slice(0, 5).join(', ')})`;
  return `SURVIVED, seeds that reach it: ${reached}, with another digest: ${changed.length}${examples}`;
}

/** The mutants that nothing caught and that are not listed as equivalent, each with its diff. */
export function reviewText(results: readonly Result[], equivalents: Equivalents): string {
  return results
    .filter((result) => !isCaught(result) && !equivalents.has(result.mutant.id))
    .map((result) => `To review: ${resultText(result)}\n${diffOf(result.mutant)}\n`)
    .join('');
}

function diffOf(mutant: Mutant): string {
  const source = sourceOf(mutant.file);
  const patch = createPatch(mutant.file, source, applyMutant(mutant, source), '', '', { context: 8 });
  return patch.slice(patch.indexOf('--- '));
}

/** A Markdown table with a row for each folder, and one for the total. A caught mutant is never left out. */
export function summaryTable(results: readonly Result[], equivalents: Equivalents): string {
  const rowOf = (name: string, drawn: readonly Result[]): string[] => {
    const counted = drawn.filter((result) => isCaught(result) || !equivalents.has(result.mutant.id));
    const share = ({ length }: readonly unknown[]): string =>
      counted.length === 0 ? '0' : `${length} (${Math.round((100 * length) / counted.length)}%)`;
    const kinds = counted.flatMap(({ campaign }) => campaign?.failure?.kind ?? []);
    const hasTests = results.some(({ tests }) => tests !== undefined);
    return [
      name,
      String(drawn.length),
      String(drawn.length - counted.length),
      hasTests ? share(counted.filter(({ tests }) => tests?.finding !== undefined)) : 'not run',
      share(kinds),
      ...['crash', 'hang'].map((kind) => String(kinds.filter((each) => each === kind).length)),
    ];
  };
  const inFolder = (folder: string): Result[] =>
    results.filter(({ mutant }) => mutant.file.startsWith(`${folder}/`));
  return tableOf(
    ['folder', 'drawn', 'left out', 'caught by tests', 'caught by the campaign', 'as a crash', 'as a hang'],
    [...folders.map((folder) => rowOf(`\`${folder}\``, inFolder(folder))), rowOf('total', results)],
  );
}

/** A row for each mutant, with the test and the seed of the self-test that caught it last. */
export function catalogueTable(mutants: readonly Mutant[], caughtBy: CaughtBy, seeds: Seeds): string {
  return tableOf(
    ['mutant', 'injected bug', 'caught by', 'seed of the self-test'],
    mutants.map(({ id, title }) => [id, title, caughtBy.get(id) ?? 'none', String(seeds.get(id) ?? 'none')]),
  );
}

function failureText({ lines, property }: SeedFailure): string {
  return lines === undefined ? property : `${lines} ${lines === 1 ? 'line' : 'lines'}: ${property}`;
}

function tableOf(head: readonly string[], rows: readonly (readonly string[])[]): string {
  return [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}
