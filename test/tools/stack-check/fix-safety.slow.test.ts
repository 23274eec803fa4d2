// A property test of the fixes, over generated stack files. The rules are checked on the YAML, independently
// of the guard in the product.

import { spawnSync } from 'node:child_process';
import { applyPatch } from 'diff';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { parseDuration } from '../../../src/simulation/model/duration.ts';
import { reportMarkdown } from '../../../src/tools/report/markdown.ts';
import { checkStack } from '../../../src/tools/stack-check/check.ts';
import { unifiedDiff } from '../../../src/tools/stack-check/report/diff.ts';
import { stackReport } from '../../../src/tools/stack-check/report/report.ts';
import { isInstalled } from '../../support/installed.ts';
import { caseCount, firstSeed, inFullRun } from '../../support/tiers.ts';
import { checkAndFix } from './checks.ts';
import { reportText } from './report-text.ts';
import { type GeneratedStack, stackFiles } from './stack-generator.ts';

const numRuns = caseCount(8);
const seed = firstSeed;
/** A small swarm keeps the test quick. */
const settings = { managers: 3, workers: 1 };

interface Service {
  readonly volumes?: readonly string[];
  readonly configs?: readonly { readonly target: string }[];
  readonly healthcheck?: Readonly<Record<string, unknown>>;
  readonly deploy?: {
    readonly mode?: string;
    readonly replicas?: number;
    readonly placement?: { readonly constraints?: readonly string[] };
    readonly update_config?: Readonly<Record<string, unknown>>;
  };
}

function servicesIn(text: string): Readonly<Record<string, Service | undefined>> {
  return parse(text, { merge: true }).services;
}

function expectSafe(before: Service, after: Service, isWriter: boolean): void {
  const [old, now] = [before.deploy ?? {}, after.deploy ?? {}];
  expect(now.mode).toBe(old.mode);
  expect(now.replicas ?? 1).toBeGreaterThanOrEqual(old.replicas ?? 1);
  expect(now.placement?.constraints ?? []).toEqual(
    expect.arrayContaining([...(old.placement?.constraints ?? [])]),
  );
  for (const mount of before.volumes ?? []) {
    const isConfig = after.configs?.some(({ target }) => mount.endsWith(`.conf:${target}:ro`));
    if (!isConfig) expect(after.volumes).toContain(mount);
  }
  for (const [was, is] of [
    [old.update_config, now.update_config],
    [before.healthcheck, after.healthcheck],
  ]) {
    for (const [key, time] of Object.entries(was ?? {}).filter(([, value]) => /^\d+s$/.test(String(value))))
      expect(parseDuration(String(is?.[key]))).toBeGreaterThanOrEqual(parseDuration(String(time)));
  }
  if (!isWriter) return;
  expect(now.replicas).toBe(old.replicas);
  const startsFirst = now.update_config?.order === 'start-first';
  if (startsFirst) expect(old.update_config?.order).toBe('start-first');
  if (startsFirst || (now.replicas ?? 1) > 1) {
    expect(now.placement?.constraints).toEqual(old.placement?.constraints);
    expect(before.volumes ?? []).toEqual(expect.arrayContaining([...(after.volumes ?? [])]));
  }
}

/** `docker stack config` needs no daemon. */
const hasDocker = isInstalled(
  'the docker client',
  spawnSync('docker', ['stack', 'config', '--help']).status === 0,
);

async function expectSafeFixes({ text, writers }: GeneratedStack): Promise<number> {
  const file = { stack: 'shop', text, env: new Map() };
  const result = await checkAndFix(file, settings);
  const report = reportText(result, { file: 'shop.yml', isVerbose: true });
  expect(report + reportMarkdown(stackReport(result, { file: 'shop.yml' }))).not.toMatch(
    /undefined|NaN|\[object/,
  );
  const { fixedText } = result;
  const fixed = result.findings.filter(({ fix }) => fix !== undefined);
  if (fixed.length === 0) {
    expect(fixedText).toBe(text);
    return 0;
  }
  const [before, after] = [servicesIn(text), servicesIn(fixedText)];
  expect(Object.keys(after)).toEqual(Object.keys(before));
  for (const [name, service = {}] of Object.entries(before)) {
    if (fixed.some((finding) => finding.service === name))
      expectSafe(service, after[name] ?? {}, writers.includes(name));
    else expect(after[name]).toEqual(service);
  }
  const untouched = /#.*|&\w+|.*(?:image|environment|secrets):.*|(?<=\n)\r?\n/g;
  expect(fixedText.match(untouched)).toEqual(text.match(untouched));
  expect(fixedText).not.toMatch(text.includes('\r') ? /[^\r]\n/ : /\r/);
  expect(applyPatch(text, unifiedDiff('shop.yml', text, fixedText))).toBe(fixedText);
  if (hasDocker) {
    const docker = spawnSync('docker', ['stack', 'config', '-c', '-'], {
      input: fixedText,
      encoding: 'utf8',
    });
    expect([docker.status, docker.stderr]).toEqual([0, '']);
  }
  // This throws if the simulated client rejects the file.
  const again = await checkStack({ ...file, text: fixedText }, settings);
  for (const { name, service } of fixed)
    expect(again.findings.filter((found) => found.name === name && found.service === service)).toEqual([]);
  return fixed.length;
}

test('fixes are valid, safe and effective', inFullRun, async () => {
  let fixes = 0;
  const property = fc.asyncProperty(stackFiles, async (stack) => {
    fixes += await expectSafeFixes(stack);
  });
  // Each run takes seconds, which is too slow for shrinking.
  await fc.assert(property, { numRuns, seed, endOnFailure: true });
  expect(fixes).toBeGreaterThanOrEqual(numRuns / 4);
});
