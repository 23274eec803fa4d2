// Selects mutants and runs the tests against each.

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { applyMutant, type Mutant } from './mutant.ts';
import { type Finding, MutantRunner } from './runner.ts';
import { root, testsOf } from './tests.ts';

/** The result for one mutant. */
export interface Result {
  readonly mutant: Mutant;
  /** Undefined when it survived. */
  readonly finding: Finding | undefined;
}

/** @throws Error when an anchor is not in its file exactly once */
export function checkAnchors(mutants: readonly Mutant[]): void {
  for (const mutant of mutants) applyMutant(mutant, readFileSync(resolve(root, mutant.file), 'utf8'));
}

/** A pseudo-random sample of `count` mutants, seeded by `text`. */
export function sample(mutants: readonly Mutant[], count: number, text: string): Mutant[] {
  const digest = ({ id }: Mutant): string => createHash('sha256').update(`${text} ${id}`).digest('hex');
  const chosen = new Set([...mutants].sort((a, b) => (digest(a) < digest(b) ? -1 : 1)).slice(0, count));
  return mutants.filter((mutant) => chosen.has(mutant));
}

/**
 * Runs the tests against each mutant in turn.
 * @throws Error if a mutant cannot run, or if the failing test also fails without it
 */
export async function runMutants(
  mutants: readonly Mutant[],
  onResult: (result: Result) => void,
): Promise<Result[]> {
  const planting = await MutantRunner.open();
  /** Test files known to pass on the unmodified sources. */
  const passing = new Set<string>();
  try {
    const results: Result[] = [];
    for (const mutant of mutants) {
      const finding = await planting.run(testsOf(mutant), mutant);
      if (finding !== undefined) {
        checkFinding(mutant, finding);
        if (!passing.has(finding.file)) await checkTest(planting, finding.file);
        passing.add(finding.file);
      }
      const result = { mutant, finding };
      onResult(result);
      results.push(result);
    }
    return results;
  } finally {
    await planting.close();
  }
}

/** A mutant that does not compile or uses an undefined name fails every test, which proves nothing. */
function checkFinding({ id }: Mutant, { test, error, message }: Finding): void {
  if (test === '' || error === 'ReferenceError' || error === 'SyntaxError') {
    throw new Error(`${id} cannot run: ${error}: ${message}`);
  }
}

async function checkTest(planting: MutantRunner, file: string): Promise<void> {
  const finding = await planting.run([file], undefined);
  if (finding !== undefined)
    throw new Error(`${file} fails without a mutant: ${finding.test}: ${finding.message}`);
}
