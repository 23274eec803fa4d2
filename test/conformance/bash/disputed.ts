// Some records are of an older bash, or of the suite's own `argv.py`. The installed bash 5.2 decides those tests.
// Only they run outside the simulation, so read a test before you add it here.

import { spawnSync } from 'node:child_process';
import { has } from '../../support/installed.ts';
import type { SpecTest } from './spec-file.ts';

/** By file, a part of each title. */
const disputed: Readonly<Record<string, RegExp>> = {
  'array-assoc':
    /very surprising|key value \.\.\.|coerce to string|Slice of associative|key to itself|bash bug: \(\(|@Q/,
  assign: /"temp frame"|unsetting a temp binding/,
  'builtin-eval-source': /Eval with syntax error/,
  'builtin-printf': /^printf (?:unicode )?backslash escapes/,
  'builtin-vars': /Unset invalid variable name|Unset wrong type/,
  dparen: /literal strings inside/,
  'for-expr': /Arith lexer mode/,
  pipeline: /Initial value of PIPESTATUS/,
};

export function withRealResult(file: string, test: SpecTest, helpers: string): SpecTest {
  if (!disputed[file]?.test(test.title) || !has('gnu')) return test;
  const env = { PATH: process.env.PATH, LC_ALL: 'C.UTF-8' };
  const { stdout, status } = spawnSync('bash', { input: helpers + test.code, encoding: 'utf8', env });
  return { ...test, stdout, status: status ?? 1 };
}
