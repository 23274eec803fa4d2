// Workers, shards and links rely on the version to tell whether two installations simulate alike.

import { describe, expect, test } from 'vitest';
import tour from '../../sim-scenarios/tour.ts';
import { release } from '../../src/lab/base/release.ts';
import { runScenario } from '../../src/tools/run/scenario.ts';
import { inProcess } from '../apps/cli/in-process.ts';
import projectDigests from './project-digests.json' with { type: 'json' };
import tourDigests from './tour-digests.json' with { type: 'json' };

const remedy = (file: string): string =>
  `if ${release} is released, raise the version; then record the digest of each seed in test/version/${file}`;

// Seed 1 has the streams and timers of seed format 1. Seed 2 stands for all other seeds.
describe.each(['1', '2'] as const)('with seed %s', (seed) => {
  test('the digest of the tour changes only with the version', () => {
    const { digest } = runScenario(tour, { seed });
    expect(Object.entries(tourDigests[seed]).at(-1), remedy('tour-digests.json')).toEqual([release, digest]);
  });

  // The tour has no stack files, programs of images, proxy or requests.
  test('the digest of a project changes only with the version', async () => {
    const flags = ['--seed', seed, '--faults', 'crash worker1 for 1m', '--quiet', '--json'];
    const { out } = await inProcess(['run', 'sim-scenarios/shop', ...flags]);
    const { digest } = JSON.parse(out);
    expect(Object.entries(projectDigests[seed]).at(-1), remedy('project-digests.json')).toEqual([
      release,
      digest,
    ]);
  });
});
