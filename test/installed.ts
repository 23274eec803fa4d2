// Tests that need another program are skipped where it is missing, except in CI.

import process from 'node:process';

/**
 * Returns `found`, and prints a notice if it is false.
 * @throws Error if the program is missing and the variable `CI` is set
 */
export function isInstalled(program: string, found: boolean): boolean {
  if (found) return true;
  if (process.env.CI !== undefined) throw new Error(`CI may not skip tests: install ${program}`);
  process.stderr.write(`SKIPPED: the tests that need ${program}\n`);
  return false;
}
