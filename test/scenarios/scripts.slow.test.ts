// The shipped scripts pass with several seeds, and the same seed gives the same run.
// test/tools/chapters/included.slow.test.ts checks that each passes with seed 1.

import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { runScript } from '../support/run-script.ts';
import { inBothTiers, tierItems } from '../support/tiers.ts';

const folder = fileURLToPath(new URL('../../sim-scenarios', import.meta.url));
const scripts = readdirSync(folder).filter((name) => name.endsWith('.sh'));

async function run(name: string, seed: string, invariants = false) {
  let said = '';
  const say = (text: string): void => {
    said += text;
  };
  const outcome = await runScript(`${folder}/${name}`, { seed, invariants, out: say, err: say });
  return { ...outcome, said };
}

describe.each(tierItems(scripts))('%s', inBothTiers, (name) => {
  test('passes, with or without observers', async () => {
    const first = await run(name, '1');
    expect(first.exitCode, first.said.slice(-500)).toBe(0);
    // Only a run with invariants can say which of them it has left unchecked.
    const { unchecked: _, ...watched } = await run(name, '1', true);
    expect(watched).toEqual(first);
  });

  test.each(['2', '3'])('passes with seed %s', async (seed) => {
    const { exitCode, said } = await run(name, seed);
    expect(exitCode, said.slice(-500)).toBe(0);
  });
});
