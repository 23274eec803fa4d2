// Runs bash snippets in real bash and in swarmlab, and compares their output, errors and exit status.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { has } from '../../installed.ts';
import { runScript } from '../../run-script.ts';

/** Snippets are separated by a line that holds only a percent sign. */
const pieces = readFileSync(new URL('pieces.txt', import.meta.url), 'utf8').split(/^%\n/m);
const folder = mkdtempSync(join(tmpdir(), 'swarmlab-pieces-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const between = '-- end of a piece --';
const all = pieces.map(
  (_, i) =>
    `mkdir f${i}; cd f${i}; bash ../piece${i}.sh 2>&1 </dev/null; echo "status $?"; cd ..; echo '${between}'\n`,
);
for (const [i, piece] of pieces.entries()) writeFileSync(join(folder, `piece${i}.sh`), piece);
writeFileSync(join(folder, 'all.sh'), all.join(''));

function outputs(text: string): readonly string[] {
  return text.split(`${between}\n`);
}

describe.skipIf(!has('gnu'))('the same as the real bash', () => {
  let expected: readonly string[];
  let found: readonly string[];

  beforeAll(async () => {
    expected = outputs(spawnSync('bash', ['all.sh'], { cwd: folder, encoding: 'utf8' }).stdout);
    for (const i of pieces.keys()) rmSync(join(folder, `f${i}`), { recursive: true, force: true });
    let printed = '';
    const print = (text: string): void => {
      printed += text;
    };
    await runScript(join(folder, 'all.sh'), { seed: '1', out: print, err: print });
    found = outputs(printed);
  }, 120_000);

  test('the snippets are loaded', () => {
    expect(pieces.length).toBeGreaterThan(60);
    expect(expected).toHaveLength(pieces.length + 1);
  });

  test.each(pieces.map((piece, i) => [piece, i] as const))('%s', (_piece, i) => {
    expect(found[i]).toBe(expected[i]);
  });
});
