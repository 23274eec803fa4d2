// Runs bash snippets in real bash and in swarmlab, and compares their output, errors and exit status.

import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import { has } from '../../support/installed.ts';
import { runInBoth } from './real-bash.ts';

/** Snippets are separated by a line that holds only a percent sign. */
const pieces = readFileSync(new URL('pieces.txt', import.meta.url), 'utf8').split(/^%\n/m);

describe.skipIf(!has('gnu'))('the same as the real bash', () => {
  let expected: readonly string[];
  let found: readonly string[];

  beforeAll(async () => {
    ({ expected, found } = await runInBoth(pieces));
  });

  test('the snippets are loaded', () => {
    expect(pieces.length).toBeGreaterThan(60);
    expect(expected).toHaveLength(pieces.length);
  });

  test.each(pieces.map((piece, i) => [piece, i] as const))('%s', (_piece, i) => {
    expect(found[i]).toBe(expected[i]);
  });
});
