// `swarmlab run --measure`, and the same option of `assertScenario`.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { assertScenario } from '../../../support/brief-library.ts';
import { folderWith } from '../../../tools/project/folders.ts';
import { inProcess } from '../in-process.ts';

const files = { 'a.sh': 'lab cluster --managers 3 --workers 0\ndocker service create -q --name web nginx' };
const quorum = ['run', 'a.sh', '--measure', 'has quorum'];

test('many seeds give the same distribution as text, JSON, a page and the result of assertScenario', async () => {
  const folder = folderWith(files);
  const args = [...quorum, '--seeds', '1..3', '--faults', 'crash leader'];
  const { out, code } = await inProcess([...args, '--html', 'a.html'], folder);
  expect(code).toBe(0);
  expect(out).toMatch(
    /^has quorum: an outage in 3 of 3 seeds\n {2}median 1[\d.]+s, 90th percentile [\d.]+s, longest [\d.]+s in seed \d\n {2}mean of all seeds: total 1[\d.]+s\n +\d+s to \d+s {2}#+ \d\n/,
  );
  expect(readFileSync(join(folder, 'a.html'), 'utf8')).toMatch(
    /aria-label="Recovery times\. \d+s to \d+s: \d/,
  );
  const { measurements } = JSON.parse((await inProcess([...args, '--json'], folder)).out);
  const options = { seeds: [1, 2, 3], faults: 'crash leader', measure: 'has quorum' };
  const [summary = expect.unreachable()] = await assertScenario(join(folder, 'a.sh'), options);
  expect(measurements).toEqual([summary]);
  const lengths = summary.seeds.map(({ longest }) => longest).sort((a, b) => a - b);
  expect([summary.median, summary.p90]).toEqual(lengths.slice(1));
});

test('an outage that a violation cuts short is reported as cut short', async () => {
  const folder = folderWith(files);
  const args = [...quorum, '--faults', 'crash leader', '--property', 'has quorum within 2s'];
  expect((await inProcess(args, folder)).err).toMatch(
    /has quorum: 1 outage\n {2}at .*: cut short by the violation after 2s/,
  );
  const { out } = await inProcess([...args, '--seeds', '1,2', '--quiet'], folder);
  expect(out).toMatch(
    /longest 2s in seed \d\n {2}mean of all seeds: total 2s\n {2}cut short by the violation in 2 seeds \(1 and 2\), so it may last longer\n/,
  );
  const json = async (...more: string[]) =>
    JSON.parse((await inProcess([...args, '--json', ...more], folder)).out);
  expect((await json()).measurements).toMatchObject([{ seeds: [{ outages: [{ isCutShort: true }] }] }]);
  expect((await json('--keep-going')).measurements[0].longest).toBeGreaterThan(9);
});

test.each([
  [['--measure', 'web.running >= 2'], 0, 'web.running >= 2: never true'],
  [['--measure', 'web.running >= 1'], 0, 'web.running >= 1: no outage'],
  [
    ['--measure', 'wbe responds'],
    1,
    '"wbe responds" was not measured: there is no service wbe; did you mean web?',
  ],
  [['--measure', 'wbe responds', '--seeds', '1,2'], 1, '"wbe responds" was not measured'],
  [['--measure', 'has qourum'], 2, '--measure: "has qourum" is not a condition: did you mean "has quorum"?'],
])('%j exits with %i', async (args, exitCode, text) => {
  const { code, err } = await inProcess(['run', 'a.sh', ...args], folderWith(files));
  expect(err).toContain(text);
  expect(code).toBe(exitCode);
});

test('a project takes short names, and its plan has the full ones', async () => {
  const folder = folderWith({ 'shop.yml': 'services: { web: { image: nginx } }' });
  const args = ['run', 'shop.yml', '--name', 'shop', '--measure', 'web.running >= 1', '--plan', 'plan.json'];
  expect((await inProcess(args, folder)).err).toContain('web.running >= 1: no outage');
  expect(readFileSync(join(folder, 'plan.json'), 'utf8')).toContain("lab measure 'shop_web.running >= 1'");
});

test('assertScenario measures functions, and rejects a condition that it cannot measure', async () => {
  const options = { cluster: { managers: 1 }, measure: [() => false] };
  expect(await assertScenario(() => {}, options)).toMatchObject([
    { share: 1, median: Number.POSITIVE_INFINITY },
  ]);
  await expect(assertScenario(() => {}, { ...options, measure: 'web responds' })).rejects.toThrow(
    'not measured',
  );
});
