// `--regressions` saves counterexamples, and later campaigns run them first.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { campaignCommand } from '../../../src/apps/cli/campaign/campaign.ts';
import type { CampaignFlags } from '../../../src/apps/cli/campaign/flags.ts';
import { mergeCommand } from '../../../src/apps/cli/campaign/merge.ts';
import { captured } from '../../apps/cli/captured.ts';
import { withSteps } from '../../support/report-steps.ts';
import { inFullRun } from '../../support/tiers.ts';
import { temporaryFolder } from '../tolerance/files.ts';

const { folder, write } = temporaryFolder();
const property = 'db.running >= 1 within 1m';
const workload = (name: string, constraint: string) =>
  write(
    name,
    'lab cluster --managers 1 --workers 2',
    `docker service create -q --name db --constraint ${constraint} nginx`,
  );
const campaign = (file: string, regressions: string, flags: Partial<CampaignFlags> = {}) =>
  captured(() =>
    campaignCommand(file, {
      ...withSteps(),
      seeds: ['1'],
      processes: 1,
      verbose: true,
      property: [property],
      regressions,
      ...flags,
    }),
  );

/** Format 1, as users commit it. */
const saved = (...counterexamples: readonly object[]) =>
  JSON.stringify({ swarmlab: 'regressions', format: 1, counterexamples });
const entry = { file: 'db.sh', property, seed: '7', faults: 'crash worker2 at 0s for 2m' };
/** Faults that cannot find the flaw. */
const harmless = { faultKinds: ['restart'] };

test(
  'a counterexample is saved once, fails a later campaign, and passes after the fix',
  inFullRun,
  async () => {
    const file = workload('db.sh', 'node.hostname==worker2');
    const path = join(folder, 'new.json');
    expect((await campaign(file, path)).err).toContain(`Saved 1 counterexample in ${path}.`);
    const text = readFileSync(path, 'utf8');
    expect(JSON.parse(text)).toEqual(
      JSON.parse(
        saved({ ...entry, seed: '1', hit: { worker2: 'db' }, faults: 'crash worker2 at 0s for 1m' }),
      ),
    );
    const again = await campaign(file, path, harmless);
    expect(again.code).toBe(1);
    expect(again.out).toContain('Saved counterexamples, run first: 0 passed, 1 failed');
    expect(readFileSync(path, 'utf8')).toBe(text);
    const fixed = await campaign(workload('db.sh', 'node.role==worker'), path);
    expect(fixed.code).toBe(0);
    expect(fixed.out).toContain('Saved counterexamples, run first: 1 passed, 0 failed');
  },
);

test.each([
  ['as it is written', saved(entry)],
  ['with a byte order mark and CR LF', `\uFEFF${saved(entry).replaceAll(',', ',\r\n')}`],
  ['with a number as its seed', saved({ ...entry, seed: 7 })],
])('a file of format 1 is read %s', async (_, text) => {
  const file = workload('db.sh', 'node.hostname==worker2');
  const { code, out } = await campaign(file, write('old.json', text), { ...harmless, json: true });
  expect(code).toBe(1);
  expect(JSON.parse(out.split('\n')[0] ?? '')).toMatchObject({ seed: '7', passed: false });
});

test('the entries of another workload are kept, and not run', async () => {
  const path = write('shared.json', saved(entry));
  const { err } = await campaign(workload('other.sh', 'node.hostname==worker2'), path, { json: true });
  expect(err).toMatch(/^note: no counterexample in \S+ is for \S+other.sh$/m);
  const { counterexamples } = JSON.parse(readFileSync(path, 'utf8'));
  expect(counterexamples).toMatchObject([entry, { file: 'other.sh', seed: '1' }]);
});

test('the first shard runs the saved ones, and only the merge saves', async () => {
  const file = workload('db.sh', 'node.hostname==worker2');
  const text = saved({ ...entry, faults: 'crash worker1 at 0s for 2m' });
  const path = write('shards.json', text);
  const shards: string[] = [];
  for (const number of [1, 2]) {
    const { out } = await campaign(file, path, { seeds: ['1', '2'], shard: { number, of: 2 }, json: true });
    expect(out.includes('"seed":"7"')).toBe(number === 1);
    shards.push(write(`shard${number}.jsonl`, out));
  }
  const target = join(folder, 'merged.json');
  expect(readFileSync(path, 'utf8').trim()).toBe(text);
  const { code } = await captured(() =>
    mergeCommand(shards, { ...withSteps(), regressions: target, json: true }),
  );
  expect([code, existsSync(target)]).toEqual([1, true]);
});

test.each([
  ['{"swarmlab":"regressions",', 'it is not JSON'],
  ['{"name":"shop"}', 'is not a file of counterexamples'],
  ['{"swarmlab":"regressions","format":2}', 'it has format 2, and this release reads 1: upgrade swarmlab'],
  [saved({ file: 'db.sh' }), 'counterexample 1 needs "file", "seed" and "faults"'],
  [saved(entry, { ...entry, faults: 'melt worker1' }), 'counterexample 2: the kind of a fault'],
])('%s is refused, and left as it is', async (text, message) => {
  const path = write('bad.json', text);
  const { code, err } = await campaign(workload('db.sh', 'node.role==worker'), path);
  expect(code).not.toBe(0);
  expect(err).toContain(message);
  expect(readFileSync(path, 'utf8').trim()).toBe(text);
});

test('a saved counterexample keeps its slow joins, without which it may pass', async () => {
  const faults = 'crash worker2 at 0s for 2m; slow-joins at 0s';
  const path = write('slow.json', saved({ ...entry, faults }));
  const { out } = await campaign(workload('db.sh', 'node.hostname==worker2'), path, {
    ...harmless,
    json: true,
  });
  expect(JSON.parse(out.split('\n')[0] ?? '')).toMatchObject({
    seed: '7',
    schedule: expect.stringContaining('slow-joins at 0s'),
  });
});
