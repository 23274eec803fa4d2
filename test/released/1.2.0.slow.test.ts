// The files that release 1.2.0 wrote, the first with seed format 2. The loss of the leader violates their property
// with 3 of the seeds 2 to 60, so they fail again only if a seed keeps its streams and the phases of its timers.

import { describe, expect, test } from 'vitest';
import { filesOf } from './files.ts';

const { swarmlab } = filesOf('1.2.0');

describe('the split vote of seed 8 still violates its property', () => {
  test.each(['rare-plan.json', 'rare-plan.sh'])('in %s', async (file) => {
    expect(await swarmlab('run', file, '--quiet')).toMatchObject({
      code: 1,
      err: expect.stringContaining('"has quorum within 23s" is violated'),
    });
  });

  test('in a shard, whose merge shrinks the run', async () => {
    const { code, out } = await swarmlab('campaign', 'merge', 'rare-shard.jsonl');
    expect([code, out]).toEqual([1, expect.stringContaining("--seed 8 --faults 'crash manager1 at 0s")]);
  });

  test('in a saved counterexample', async () => {
    const flags =
      '--seeds 1..2 --fault-kinds crash --processes 1 --regressions rare-saved.json --bail --json';
    const { out } = await swarmlab('campaign', 'rare.sh', ...flags.split(' '), '--shard', '1/2');
    expect(JSON.parse(out.slice(0, out.indexOf('\n')))).toMatchObject({ seed: '8', passed: false });
  });
});
