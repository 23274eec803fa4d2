// Campaigns over a real Redis: what workers find there is what one run finds, whoever is killed on the way.

import { QueueEvents, Worker } from 'bullmq';
import { Redis } from 'ioredis';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { promising } from '../../../src/check/begun.ts';
import { drawPlan } from '../../../src/check/draw.ts';
import { outcomeOf, type SeedOutcome } from '../../../src/check/outcome.ts';
import { type Campaign, runOnQueue } from '../../../src/check/queue/campaign.ts';
import { tryAndVary } from '../../../src/check/vary.ts';
import type { Plan } from '../../../src/lab/plan/plan.ts';
import { release } from '../../../src/lab/release.ts';
import { hasRedis, kill, killAll, startWorker, TestRedis } from './programs.ts';

const drawn = (from: number, to: number) =>
  Array.from({ length: to - from + 1 }, (_, i) => drawPlan(String(from + i)));

/** A promise that is broken. */
const broken = promising(drawPlan('9'), ['web.running >= 99']);

async function locally(plans: readonly Plan[]): Promise<readonly SeedOutcome[]> {
  const outcomes = [];
  for (const plan of plans) outcomes.push(outcomeOf(plan.seed, await tryAndVary(plan)));
  return outcomes;
}

const bySeed = (one: SeedOutcome, other: SeedOutcome) => Number(one.seed) - Number(other.seed);

describe.skipIf(!hasRedis)('a queue', () => {
  let redis: TestRedis;
  beforeEach(async () => {
    redis = await TestRedis.start();
  });
  afterEach(killAll);

  /** What a campaign hears and is told; `heard` is called with each outcome. */
  async function run(plans: readonly Plan[], options: Partial<Campaign> = {}) {
    const outcomes: SeedOutcome[] = [];
    const said: string[] = [];
    const trouble = await runOnQueue(redis.address, {
      plans,
      say: (text) => said.push(text),
      stop: new AbortController().signal,
      ...options,
      hear: (outcome) => {
        outcomes.push(outcome);
        options.hear?.(outcome);
      },
    }).then(
      () => undefined,
      (error) => String(error.message),
    );
    return { outcomes: outcomes.sort(bySeed), said, trouble };
  }

  test('two campaigns at once have the outcomes of local ones', async () => {
    const one = drawn(1, 5);
    const other = [...drawn(6, 8), broken];
    const runs = [run(one), run(other)];
    await startWorker(redis.address, 2);
    const [first, second] = await Promise.all(runs);
    expect(first?.outcomes).toEqual(await locally(one));
    expect(second?.outcomes).toEqual(await locally(other));
    expect(second?.outcomes.at(-1)).toMatchObject({
      passed: false,
      broken: { promise: 'web.running >= 99' },
    });
    expect([first?.trouble, second?.trouble]).toEqual([undefined, undefined]);
    expect(first?.said.join()).toMatch(/^no worker waits at redis:.* yet: start some with /);
  });

  test('the shard of a worker that is killed is taken up by another, and counts once', async () => {
    const events = new QueueEvents(release, { connection: { url: redis.address }, prefix: 'swarmlab' });
    await events.waitUntilReady();
    const begun = new Promise((resolve) => events.once('active', resolve));
    const victim = await startWorker(redis.address);
    const plans = drawn(1, 3);
    const running = run(plans);
    await begun;
    await kill(victim);
    await events.close();
    await startWorker(redis.address);
    expect(await running).toEqual({ outcomes: await locally(plans), said: [], trouble: undefined });
  });

  test('Redis may come back, even if it has forgotten everything', async () => {
    await startWorker(redis.address);
    const plans = drawn(1, 6);
    let isHit = false;
    const hear = () => {
      if (isHit) return;
      isHit = true;
      void redis.stop().then(() => redis.start());
    };
    const { outcomes, said, trouble } = await run(plans, { hear });
    expect(outcomes).toEqual(await locally(plans));
    expect(trouble).toBeUndefined();
    expect(said).toEqual([expect.stringContaining('does not answer'), expect.stringMatching(/ is back$/)]);
  });

  test('what was found before Redis went for good is not lost', async () => {
    await startWorker(redis.address);
    const { outcomes, trouble } = await run(drawn(1, 20), { hear: () => void redis.stop(), patience: 100 });
    expect(outcomes.length).toBeGreaterThan(0);
    expect(outcomes).toEqual(await locally(drawn(1, 20).slice(0, outcomes.length)));
    expect(trouble).toBe(
      `${redis.address} has not come back (ECONNREFUSED): start it again, and run the seeds that are missing`,
    );
  });

  test('a campaign that is ended takes back what nobody has begun', async () => {
    await startWorker(redis.address);
    const stop = new AbortController();
    const { outcomes, trouble } = await run(drawn(1, 40), { hear: () => stop.abort(), stop: stop.signal });
    expect(trouble).toBeUndefined();
    expect(outcomes.length).toBeGreaterThan(0);
    expect(outcomes.length).toBeLessThan(40);
    const client = new Redis(redis.address);
    expect(await client.keys(`swarmlab:${release}:*-*-*`)).toEqual([]);
    client.disconnect();
  });

  test('seeds whose result is damaged are named', async () => {
    const connection = { url: redis.address };
    const worker = new Worker(release, async () => '{"seed":"1","pass', { connection, prefix: 'swarmlab' });
    const { outcomes, trouble } = await run(drawn(1, 1));
    await worker.close();
    expect(outcomes).toEqual([]);
    expect(trouble).toBe(`${redis.address}: the result is damaged: run again with --seeds 1`);
  });

  test('a shard that has failed is tried again, three times in all', async () => {
    let tries = 0;
    const fail = async () => {
      tries += 1;
      throw new Error('seed 1 has ended its process with SIGKILL');
    };
    const worker = new Worker(release, fail, { connection: { url: redis.address }, prefix: 'swarmlab' });
    const { trouble } = await run(drawn(1, 1));
    await worker.close();
    expect(tries).toBe(3);
    expect(trouble).toBe(
      `${redis.address}: seed 1 has ended its process with SIGKILL: run again with --seeds 1`,
    );
  });

  test('workers of another version are refused in a sentence', async () => {
    const connection = { url: redis.address };
    const worker = new Worker('0.0.1', async () => '', { connection, prefix: 'swarmlab' });
    await worker.waitUntilReady();
    const { trouble } = await run(drawn(1, 1));
    await worker.close();
    expect(trouble).toBe(
      `the workers at ${redis.address} have swarmlab 0.0.1, and this is ${release}: install the same for both`,
    );
  });
});
