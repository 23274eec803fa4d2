// Campaigns on a real Redis have the same results as local ones, even if a worker or Redis is killed.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Queue, QueueEvents, Worker } from 'bullmq';
import { Redis } from 'ioredis';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { release } from '../../../../src/lab/base/release.ts';
import type { SeedOutcome } from '../../../../src/tools/campaign/outcome.ts';
import { type CampaignSpec, runJob, seedResults } from '../../../../src/tools/campaign/spec.ts';
import { type QueuedSweep, runOnQueue } from '../../../../src/tools/jobs/queue/dispatch.ts';
import { runWorker } from '../../../../src/tools/jobs/queue/worker.ts';
import { scenarioHash } from '../../../../src/tools/run/workload-file.ts';
import { runSelfTestJob } from '../../../../src/tools/self-test/strategy.ts';
import { cli } from '../../../support/built.ts';
import { needs } from '../../../support/installed.ts';
import { inFullRun } from '../../../support/tiers.ts';
import { defaults, noFiles } from '../../campaign/harness.ts';
import { hasRedis, kill, killAll, startWorker, TestRedis } from './programs.ts';

const drawn = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, i) => String(from + i));

const jobOf =
  <Spec>(spec: Spec) =>
  (seeds: readonly string[]) => ({ spec, files: noFiles, runs: seeds });

/** Each seed takes long enough for a test to step in. */
const idle: CampaignSpec = { ...defaults, workload: { kind: 'script', file: 'idle.sh', text: 'sleep 30m' } };

const locally = (seeds: readonly string[], spec: CampaignSpec = idle) => runJob(jobOf(spec)(seeds));

/** A script whose property is violated. */
const broken: CampaignSpec = {
  ...defaults,
  workload: { kind: 'script', file: 'not/on/the/worker.sh', text: 'docker service create --name web nginx' },
  properties: ['web.running >= 99'],
};

const bySeed = (one: SeedOutcome, other: SeedOutcome) => Number(one.seed) - Number(other.seed);

describe.skipIf(!hasRedis)('a queue', () => {
  let redis: TestRedis;
  beforeEach(async () => {
    redis = await TestRedis.start();
  });
  const stuckWorkers: Worker[] = [];
  afterEach(async () => {
    redis.thaw();
    for (const worker of stuckWorkers.splice(0)) await worker.close(true);
    await killAll();
  });

  /** Collects the outcomes and messages of a campaign; `heard` is called with each outcome. */
  async function run(seeds: readonly string[], options: Partial<QueuedSweep<SeedOutcome>> = {}) {
    const outcomes: SeedOutcome[] = [];
    const said: string[] = [];
    const trouble = await runOnQueue(redis.address, {
      ...seedResults,
      runs: seeds,
      jobOf: jobOf(idle),
      onMessage: (text) => said.push(text),
      stop: new AbortController().signal,
      ...options,
      onOutcome: (outcome) => {
        outcomes.push(outcome);
        options.onOutcome?.(outcome);
      },
    }).then(
      () => undefined,
      (error) => String(error.message),
    );
    return { outcomes: outcomes.sort(bySeed), said, trouble };
  }

  test('a self-test and a campaign at once have the outcomes of local ones', inFullRun, async () => {
    const one = drawn(1, 2);
    const selfTest = { ...defaults, project: undefined };
    const other = drawn(6, 9);
    const runs = [run(one, { jobOf: jobOf(selfTest) }), run(other, { jobOf: jobOf(broken) })];
    await startWorker(redis.address, 2);
    const [first, second] = await Promise.all(runs);
    expect(first?.outcomes).toEqual(await runSelfTestJob(jobOf(selfTest)(one)));
    expect(second?.outcomes).toEqual(await locally(other, broken));
    expect(second?.outcomes.at(-1)).toMatchObject({
      passed: false,
      broken: { property: 'web.running >= 99' },
    });
    expect([first?.trouble, second?.trouble]).toEqual([undefined, undefined]);
    expect(first?.said.join()).toMatch(/^no worker waits at redis:.* yet: start some with /);
  });

  test(
    'a worker runs a scenario only from its own folder, and only the same version',
    inFullRun,
    async () => {
      await startWorker(redis.address);
      const file = 'sim-scenarios/leader-election.ts';
      const spec = (file: string, hash: string): CampaignSpec => ({
        ...defaults,
        workload: { kind: 'scenario', file, hash },
      });
      const own = spec(file, scenarioHash(file));
      expect((await run(['1'], { jobOf: jobOf(own) })).outcomes).toEqual(await locally(['1'], own));
      expect((await run(['1'], { jobOf: jobOf(spec(file, 'other')) })).trouble).toContain(
        `a worker has another version of ${file}`,
      );
      const outside = join(mkdtempSync(join(tmpdir(), 'swarmlab-outside-')), 'scenario.ts');
      copyFileSync(file, outside);
      const { trouble } = await run(['1'], { jobOf: jobOf(spec(outside, scenarioHash(outside))) });
      rmSync(dirname(outside), { recursive: true });
      expect(trouble).toContain('is not below the folder in which a worker or merge runs');
    },
  );

  test(
    'the shard of a worker that is killed is taken up by another, and counts once',
    inFullRun,
    async () => {
      const events = new QueueEvents(release, { connection: { url: redis.address }, prefix: 'swarmlab' });
      await events.waitUntilReady();
      const begun = new Promise((resolve) => events.once('active', resolve));
      const victim = await startWorker(redis.address);
      const seeds = drawn(1, 3);
      const running = run(seeds);
      await begun;
      await kill(victim);
      await events.close();
      await startWorker(redis.address);
      expect(await running).toEqual({ outcomes: await locally(seeds), said: [], trouble: undefined });
    },
  );

  test('Redis may come back, even if it has forgotten everything', inFullRun, async () => {
    await startWorker(redis.address);
    const seeds = drawn(1, 6);
    let isHit = false;
    const hear = () => {
      if (isHit) return;
      isHit = true;
      void redis.stop().then(() => redis.start());
    };
    const { outcomes, said, trouble } = await run(seeds, { onOutcome: hear });
    expect(outcomes).toEqual(await locally(seeds));
    expect(trouble).toBeUndefined();
    expect(said).toEqual([expect.stringContaining('does not answer'), expect.stringMatching(/ is back$/)]);
  });

  test('what was found before Redis went for good is not lost', inFullRun, async () => {
    await startWorker(redis.address);
    const { outcomes, trouble } = await run(drawn(1, 20), {
      onOutcome: () => void redis.stop(),
      patience: 100,
    });
    expect(outcomes.length).toBeGreaterThan(0);
    expect(outcomes).toEqual(await locally(drawn(1, 20).slice(0, outcomes.length)));
    expect(trouble).toBe(
      `${redis.address} has not come back (ECONNREFUSED): start it again, and run the seeds that are missing`,
    );
  });

  test('a stopped campaign removes the shards that no worker has started', inFullRun, async () => {
    await startWorker(redis.address);
    const stop = new AbortController();
    const { outcomes, trouble } = await run(drawn(1, 40), {
      onOutcome: () => stop.abort(),
      stop: stop.signal,
    });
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
      throw new Error('the process of seed 1 exited with SIGKILL');
    };
    const worker = new Worker(release, fail, { connection: { url: redis.address }, prefix: 'swarmlab' });
    const { trouble } = await run(drawn(1, 1));
    await worker.close();
    expect(tries).toBe(3);
    expect(trouble).toBe(
      `${redis.address}: the process of seed 1 exited with SIGKILL: run again with --seeds 1`,
    );
  });

  /** A worker in this process that never finishes a shard. `onShard` is called when it takes one. */
  function stuckWorker(onShard: () => void, address = redis.address) {
    const run = () => new Promise<string>(onShard);
    const worker = new Worker(release, run, { connection: { url: address }, prefix: 'swarmlab' });
    worker.on('error', () => {});
    stuckWorkers.push(worker);
    return worker;
  }

  test('a frozen Redis ends the campaign', async () => {
    stuckWorker(() => redis.freeze());
    const { said, trouble } = await run(drawn(1, 3), { silence: 400, patience: 500 });
    expect(said.at(-1)).toBe(`${redis.address} does not answer: it has 0.5 seconds to come back`);
    expect(trouble).toMatch(/ has not come back \(no reply\): start it again, /);
  });

  test('a frozen Redis may come back, and does not delay Ctrl-C', async () => {
    stuckWorker(() => redis.freeze());
    const stop = new AbortController();
    const steps = [() => redis.thaw(), () => redis.freeze(), () => stop.abort()];
    const said: string[] = [];
    const say = (text: string) => {
      if (text.startsWith('no worker')) return;
      said.push(text);
      steps.shift()?.();
    };
    const { trouble } = await run(drawn(1, 3), { silence: 400, grace: 1, stop: stop.signal, onMessage: say });
    expect(said.join()).toMatch(/does not answer.*is back.*does not answer/);
    expect(trouble).toBe(`${redis.address} does not answer: 3 shards may still be on the queue`);
  });

  test('a Redis that is frozen from the start is reported', async () => {
    redis.freeze();
    const { trouble } = await run(drawn(1, 1), { silence: 50 });
    expect(trouble).toContain(`${redis.address} does not answer (no reply)`);
  });

  test.each([
    ['by itself', 500, 'has not come back (no reply): start it again, then this worker'],
    ['when it is stopped', 600_000, 'stopped while'],
  ])('a worker whose Redis is frozen ends %s', async (_, patience, message) => {
    const stop = new AbortController();
    const onMessage = () => patience > 500 && stop.abort();
    const options = { workers: 1, stop: stop.signal, silence: 400, patience, onMessage };
    await expect(runWorker(redis.address, { ...options, onReady: () => redis.freeze() })).rejects.toThrow(
      message,
    );
  });

  test('workers in another database do not count', async () => {
    await stuckWorker(() => {}, `${redis.address}/2`).waitUntilReady();
    const stop = AbortSignal.abort();
    const messagesIn = async (database: number) => {
      const said: string[] = [];
      const say = (text: string) => said.push(text);
      await runOnQueue(`${redis.address}/${database}`, {
        ...seedResults,
        runs: [],
        jobOf: jobOf(idle),
        onOutcome: () => {},
        onMessage: say,
        stop,
      });
      return said;
    };
    expect(await messagesIn(1)).toEqual([
      expect.stringContaining(`no worker waits at ${redis.address}/1 yet`),
    ]);
    expect(await messagesIn(2)).toEqual([]);
  });

  test('SIGTERM removes the waiting shards from the queue', async () => {
    needs('posix');
    const events = new QueueEvents(release, { connection: { url: redis.address }, prefix: 'swarmlab' });
    await events.waitUntilReady();
    const args = [cli, 'self-test', '--seeds', '1..5000', '--queue', redis.address];
    const command = spawn(process.execPath, args, { stdio: 'ignore' });
    events.once('waiting', () => command.kill('SIGTERM'));
    expect(await once(command, 'exit')).toEqual([1, null]);
    await events.close();
    const client = new Redis(redis.address);
    expect(await client.llen(`swarmlab:${release}:wait`)).toBe(0);
    client.disconnect();
  });

  test('Ctrl-C ends a worker in the middle of a long run, and its shard returns to the queue', async () => {
    needs('posix');
    const worker = await startWorker(redis.address);
    const settings = { connection: { url: redis.address }, prefix: 'swarmlab' };
    const queue = new Queue(release, settings);
    const events = new QueueEvents(release, { ...settings, lastEventId: '0' });
    events.once('active', () => worker.kill('SIGINT'));
    await queue.add('shard', jobOf({ ...idle, properties: ['managers 99 within 10000h'] })(['1']), {
      attempts: 2,
    });
    expect(await once(worker, 'exit')).toEqual([0, null]);
    expect(await queue.getWaitingCount()).toBe(1);
    await Promise.all([queue.close(), events.close()]);
  });

  test('workers of another version are rejected with a clear error', async () => {
    const connection = { url: redis.address };
    const worker = new Worker('0.1.0', async () => '', { connection, prefix: 'swarmlab' });
    await worker.waitUntilReady();
    const { trouble } = await run(drawn(1, 1));
    await worker.close();
    expect(trouble).toBe(
      `the workers at ${redis.address} have swarmlab 0.1.0, and this is ${release}: install the same for both`,
    );
  });
});
