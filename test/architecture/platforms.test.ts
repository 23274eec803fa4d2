// A test that uses what Windows or macOS lacks must say so, with `needs` or `has` of test/support/installed.ts.

import { expect, test } from 'vitest';
import { readSources, type Source } from './source.ts';

/** Each use, and the features of which one covers it. */
const uses: readonly (readonly [use: RegExp, features: string])[] = [
  [/\b(?:spawn|execFile)(?:Sync)?\(\s*'(?:bash|sh)'/, 'posix|gnu|linux'],
  [/\b(?:spawn|execFile)(?:Sync)?\(\s*'(?:ps|mkfifo|stty)'/, 'posix|linux'],
  [/'-qef?c'/, 'script'],
  [/\bprocess\.get[ug]id\b|\bchmodSync\(|\.mode & /, 'posix|gnu|linux'],
  // On Windows, every signal ends a process at once.
  [/\.kill\((?:'SIG(?!KILL)|signal\)|-)/, 'posix|gnu|linux|script'],
  [/\bsymlinkSync\((?!.*'junction')/, 'symlinks|posix|gnu|linux'],
];

/** These do not run under Vitest, or leave the question to the tests that use them. */
const exempt =
  /^test\/(?:bench\/|soak\/|last-release\/examples\.ts|support\/installed\.ts|docs\/project\.ts|architecture\/platforms)/;

function undeclared({ path, text }: Source): string[] {
  return uses.flatMap(([use, features]) => {
    const [found] = use.exec(text) ?? [];
    if (found === undefined || new RegExp(`\\b(?:needs|has)\\('(?:${features})'\\)`).test(text)) return [];
    return [`${path} has \`${found}\`: call needs('${features.split('|')[0]}') in that test`];
  });
}

test('tests declare what they need of the platform', () => {
  const sources = readSources('test').filter(({ path }) => !exempt.test(path));
  expect(sources.flatMap(undeclared)).toEqual([]);
});

test.each([
  ["spawnSync('bash', [])", 1],
  ["needs('symlinks'); child.kill('SIGINT')", 1],
  ["needs('posix'); child.kill('SIGINT')", 0],
  ["child.kill('SIGKILL'); symlinkSync(a, b, 'junction')", 0],
])('%s has %i undeclared uses', (text, count) => {
  expect(undeclared({ path: 'a.ts', text })).toHaveLength(count);
});
