// Invariants and listeners in searches, and the mistakes that a test runner would hide.

import { setImmediate } from 'node:timers/promises';
import { inspect } from 'node:util';
import { runInNewContext } from 'node:vm';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { startSwarm } from '../../../src/server.ts';
import { type Lab, plans } from '../../../src/testing.ts';
import { assertScenario, holds, tolerance } from '../../support/brief-library.ts';
import { folderWith } from '../../tools/project/folders.ts';
import { captured } from '../cli/captured.ts';
import { inProcess } from '../cli/in-process.ts';

const cluster = { managers: 1, workers: 2 };

function pinned(lab: Lab) {
  lab.service.create('web', { image: 'nginx', constraints: ['node.hostname==worker2'] });
  lab.untilConverged();
  lab.invariant('web is up', () => lab.alive('web').length > 0);
}

async function quietly<T>(work: () => Promise<T>) {
  let result: T | undefined;
  const { err } = await captured(async () => {
    result = await work();
    return 0;
  });
  return { result, err };
}

test('holds shrinks the violation of an invariant to one fault', async () => {
  const swarms = plans({ cluster, setup: pinned, faults: { kinds: ['crash'] } });
  expect(await holds().assert(swarms, { numRuns: 1 }).catch(inspect)).toMatch(
    /web is up: violated.*fault +crash of worker2/s,
  );
});

test('a campaign reports an invariant', async () => {
  const folder = folderWith({
    'a.mjs': `export default { title: 'a', cluster: ${JSON.stringify(cluster)}, script: ${pinned} }`,
  });
  const { code, out } = await inProcess(['campaign', 'a.mjs', '--seeds', '1', '--processes', '1'], folder);
  expect([code, out]).toEqual([1, expect.stringMatching(/web is up: violated.*crash worker2/s)]);
});

test.each([
  ['an invariant', pinned],
  [
    'a listener',
    (lab: Lab) => {
      lab.service.create('web', { image: 'nginx', mode: 'global' });
      lab.property('web.running >= 1 within 1m');
      lab.untilConverged();
      lab.on('fault', ({ machines }) => expect(machines).not.toContain('worker2'));
    },
  ],
])('tolerance finds the machine that %s needs', async (_, script) => {
  const { result } = await quietly(() => tolerance(script, { cluster, upTo: 1, seeds: [1] }));
  expect(result?.minimalFailures).toEqual([['worker2']]);
});

test('the variables of an invariant belong to one run', async () => {
  const setup = (lab: Lab) => {
    let latest = 0;
    lab.invariant('time never goes back', () => {
      expect(lab.seconds).toBeGreaterThanOrEqual(latest);
      latest = lab.seconds;
    });
  };
  const properties = holds();
  await quietly(() =>
    properties.assert(plans({ cluster, setup, faults: { kinds: ['crash'] } }), { numRuns: 3 }),
  );
  expect(properties.verdict).toBe('held');
});

test('a served swarm fails its invariant when it closes', async () => {
  const swarm = await startSwarm(cluster);
  pinned(swarm.lab);
  swarm.lab.crash('worker2');
  await expect(swarm.close()).rejects.toThrow('"web is up" is violated');
});

test('a predicate that nothing waits for names fc.asyncProperty', async () => {
  const [plan] = fc.sample(plans({ cluster, setup: [] }), { numRuns: 1, seed: 1 });
  const { err } = await quietly(async () => {
    const forgotten = plan && holds('has quorum within 10m')(plan);
    await setImmediate();
    await forgotten;
  });
  expect(err).toContain('nothing waits for holds(...): await it, or use fc.asyncProperty');
});

test("an error of another realm, as in Jest's sandbox, stays the error of the test", async () => {
  const error = runInNewContext('new RangeError("foreign")');
  await expect(
    assertScenario(() => {
      throw error;
    }),
  ).rejects.toBe(error);
});
