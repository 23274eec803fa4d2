// The push workflow spreads `.ci/run` over parallel jobs, and must leave nothing out.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';

const jobs: { steps: string; shard: string }[] = parse(readFileSync('.github/workflows/push.yml', 'utf8'))
  .jobs.run.strategy.matrix.include;

test('the jobs run every step of the gate', () => {
  const [, stages = ''] = /^stages=\((.*?)\)/ms.exec(readFileSync('.ci/run', 'utf8')) ?? [];
  expect(new Set(jobs.flatMap(({ steps }) => steps.split(' ')))).toEqual(new Set(stages.match(/[\w-]+/g)));
});

test('the jobs run every shard of the tests', () => {
  const shards = jobs.filter(({ steps }) => steps === 'tests').map(({ shard }) => shard);
  expect(shards).toEqual(shards.map((_, i) => `${i + 1}/${shards.length}`));
});
