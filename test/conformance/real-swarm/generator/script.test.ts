import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runScript } from '../../../support/run-script.ts';
import { inFullRun } from '../../../support/tiers.ts';
import { PROFILES } from './profiles.ts';
import { generateScript, PROFILE_NAMES, writeScript } from './script.ts';

const profiles = [...PROFILES.keys()];

test.each(PROFILE_NAMES)('a script of the profile %s depends only on its seed', (profile) => {
  const operations = (seed: string) => generateScript(profile, seed).split('\n').slice(1);
  expect(operations('1')).toEqual(operations('1'));
  expect(operations('1')).not.toEqual(operations('2'));
  expect(operations('1').join('\n')).not.toMatch(/undefined|\[object /);
});

test('scripts with faults have every kind of them', () => {
  const text = Array.from({ length: 20 }, (_, seed) => generateScript('faults', String(seed))).join('');
  for (const fault of ['crash', 'partition', 'isolate', 'stop docker', 'restart docker'])
    expect(text).toContain(fault);
});

test.each([
  ['updates-drain', '101'],
  ['updates-leader', '103'],
])('the profile %s with the seed %s gives the script that was recorded', (profile, seed) => {
  const path = new URL(`../disturbed-updates/${profile}-${seed}.sh`, import.meta.url);
  expect(generateScript(profile, seed)).toBe(readFileSync(path, 'utf8'));
});

test('an unknown profile is refused', () => {
  expect(() => generateScript('nosuch', '1')).toThrow('Use one of: spec, wide');
});

// The scripts in generated/ show the same for three profiles in every run.
test.each(profiles)('a script of the profile %s runs to its end', inFullRun, async (profile) => {
  const folder = mkdtempSync(join(tmpdir(), 'swarmlab-generated-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  let output = '';
  const append = (text: string) => {
    output += text;
  };
  await runScript(writeScript(folder, profile, '1'), { seed: '1', out: append, err: append });
  expect(output.match(/^## \d+ /gm)).toHaveLength(PROFILES.get(profile)?.length ?? 0);
  expect(output).not.toMatch(/^never: |command not found|syntax error/m);
});
