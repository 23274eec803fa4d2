// Workers, shards and links rely on the version to tell whether two installations simulate alike.

import { expect, test } from 'vitest';
import tour from '../../sim-scenarios/tour.ts';
import { release } from '../../src/lab/base/release.ts';
import { runScenario } from '../../src/tools/run/scenario.ts';
import digests from './tour-digests.json' with { type: 'json' };

test('the digest of the tour changes only with the version', () => {
  const { digest } = runScenario(tour, { seed: '1' });
  const remedy = `if ${release} is released, raise the version; then record the digest in test/released/tour-digests.json`;
  expect(Object.entries(digests).at(-1), remedy).toEqual([release, digest]);
});
