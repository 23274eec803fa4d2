// Workers, shards and links rely on the version to tell whether two installations simulate alike.

import { expect, test } from 'vitest';
import tour from '../../sim-scenarios/tour.ts';
import { release } from '../../src/lab/base/release.ts';
import { runScenario } from '../../src/tools/run/scenario.ts';
import { inProcess } from '../apps/cli/in-process.ts';
import projectDigests from './project-digests.json' with { type: 'json' };
import tourDigests from './tour-digests.json' with { type: 'json' };

const remedy = (file: string): string =>
  `if ${release} is released, raise the version; then record the digest in test/released/${file}`;

test('the digest of the tour changes only with the version', () => {
  const { digest } = runScenario(tour, { seed: '1' });
  expect(Object.entries(tourDigests).at(-1), remedy('tour-digests.json')).toEqual([release, digest]);
});

// The tour has no stack files, programs of images, proxy or requests.
test('the digest of a project changes only with the version', async () => {
  const faults = 'crash worker1 for 1m';
  const { out } = await inProcess(['run', 'sim-scenarios/shop', '--faults', faults, '--quiet', '--json']);
  const { digest } = JSON.parse(out);
  expect(Object.entries(projectDigests).at(-1), remedy('project-digests.json')).toEqual([release, digest]);
});
