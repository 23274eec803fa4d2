// Realistic stack files. The first line of each file in `weak/` lists its expected findings; those in
// `sound/` have none.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkStack } from '../../../src/tools/stack-check/check.ts';
import { inBothTiers, tierItems } from '../../support/tiers.ts';
import { checkAndFix } from './checks.ts';
import { chineseReport, englishLines } from './chinese.ts';
import { reportText } from './report-text.ts';

const filesIn = (folder: string) => {
  const place = join(import.meta.dirname, folder);
  return readdirSync(place).map((name) => [
    name.replace('.yml', ''),
    readFileSync(join(place, name), 'utf8'),
  ]);
};

const weaknessesOf = async (text: string) => {
  const { findings } = await checkStack({ stack: 'shop', text, env: new Map() });
  return findings.map(({ name, service, when, why }) => ({ found: `${name} ${service}`, when, why }));
};

/** Their remedies are the operator's decision, or need a health test that is not known. */
const adviceOnly = ['no-room', 'postgres-18', 'update-without-check', 'web-on-one-machine'];

test.each(
  tierItems(filesIn('weak'), {
    inGate: ([file]) => file === 'database-anywhere',
  }),
)('%s has the expected findings, each with a fix or advice', inBothTiers, async (file, text) => {
  const [, expected = ''] = /^# (.*)/.exec(text) ?? [];
  const result = await checkAndFix({ stack: 'shop', text, env: new Map() }, {});
  expect(result.findings.map(({ name, service }) => `${name} ${service}`)).toEqual(expected.split(', '));
  expect(englishLines(chineseReport(result))).toEqual([]);
  for (const finding of result.findings)
    expect(finding).toHaveProperty(adviceOnly.includes(file) ? 'advice' : 'fix');
  expect(reportText(result, { file: 'shop.yml' })).not.toMatch(/undefined|NaN|it reveals/);
});

test.each(
  tierItems(filesIn('sound'), {
    inGate: ([file]) => file === 'cloud-with-cache',
  }),
)('%s has no findings', inBothTiers, async (_, text) => {
  expect(await weaknessesOf(text)).toEqual([]);
});

test('replicas that end up on one machine get a note', async () => {
  const text = readFileSync(join(import.meta.dirname, 'sound/together-after-reboots.yml'), 'utf8');
  const { facts } = await checkStack(
    { stack: 'shop', text, env: new Map() },
    { groups: new Set(['rebooted']) },
  );
  expect(facts).toContainEqual(expect.objectContaining({ name: 'one-machine', services: ['web'] }));
});

test('a file without services is rejected', async () => {
  await expect(weaknessesOf('version: "3"')).rejects.toThrow('it has no services');
});
