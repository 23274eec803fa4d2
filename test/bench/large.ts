// The workload of `sim-scenarios/large/swarm3k.ts`, run through the command line: at its full size, and at smaller
// sizes to see how its cost grows.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Size } from '../../sim-scenarios/large/swarm3k.ts';
import { besideBaseline, buildOfBaseline } from './baseline.ts';
import type { BenchRow } from './budget.ts';
import { measureCommand, type Usage, usageText } from './cli-run.ts';
import { isSmall, sized } from './size.ts';

const swarm3k = 'sim-scenarios/large/swarm3k.ts';
const compiled = new URL('../../sim-scenarios/large/swarm3k.js', import.meta.url);

const rounds = sized(3, 1);
const tiny = { workers: 2, tasks: 70 };

/** Most of the time is spent waiting for memory, so a heap that fits in the cache would be no reference. */
export async function benchSwarm3k(): Promise<BenchRow[]> {
  const run = (build: string) => (isSmall ? measureWorkload(base) : measureCommand(build, ['run', swarm3k]));
  const [before, now] = await Promise.all([run(buildOfBaseline()), run('.')]);
  return [
    besideBaseline('swarm3k: CPU time', usageText(now), now.cpu / before.cpu),
    besideBaseline('swarm3k: peak memory', usageText(now), now.memory / before.memory),
  ];
}

export async function benchOverlay(): Promise<BenchRow[]> {
  const small = { workers: 47, tasks: 700, services: 1, overlay: true };
  return [
    await growth('overlay: 47 to 470 workers, 700 to 7000 tasks', small, { workers: 470, tasks: 7_000 }, 9.3),
  ];
}

const base: Size = { workers: 200, tasks: 2_100, services: 7 };

/** One suite for each way to grow, with its budget. */
export const growthSuites = (
  [
    ['nodes', '200 to 2000 workers', { workers: 2_000 }, 3.4],
    ['tasks', '2100 to 21000 tasks', { tasks: 21_000 }, 7.6],
    ['both', '200 workers and 2100 tasks to 2000 and 21000', { workers: 2_000, tasks: 21_000 }, 8.3],
    ['services', '7 to 70 services', { services: 70 }, 1.37],
    ['time', 'a wait of 90 s to 900 s', { wait: '900s' }, 1.9],
  ] as const
).map(
  ([name, what, change, atMost]) =>
    [`growth/${name}`, async () => [await growth(`growth: ${what}`, base, change, atMost)]] as const,
);

/** Compares the workload at two sizes. The startup of the process does not count, as it would hide growth. */
async function growth(name: string, size: Size, change: Partial<Size>, atMost: number): Promise<BenchRow> {
  const startup = (await median({ workers: 0, tasks: 1, services: 1 })).cpu;
  const small = await median(size);
  const large = await measureWorkload({ ...size, ...change });
  const ratio = (large.cpu - startup) / (small.cpu - startup);
  return {
    name,
    figure: `${usageText(small)} to ${usageText(large)}`,
    ratio: `${ratio.toFixed(1)} times`,
    value: ratio,
    atMost,
  };
}

/** Short runs vary most, so they are repeated. */
async function median(size: Size): Promise<Usage> {
  const runs: Usage[] = [];
  while (runs.length < rounds) runs.push(await measureWorkload(size));
  runs.sort((a, b) => a.cpu - b.cpu);
  return runs[(rounds - 1) / 2] ?? { cpu: Number.NaN, memory: Number.NaN };
}

async function measureWorkload(size: Size): Promise<Usage> {
  const folder = mkdtempSync(join(tmpdir(), 'swarmlab-bench-'));
  const file = join(folder, 'workload.mjs');
  const source = `import { workload } from ${JSON.stringify(compiled)};\nexport default workload(${JSON.stringify(sized(size, { ...size, ...tiny }))});\n`;
  writeFileSync(file, source);
  try {
    return await measureCommand('.', ['run', file]);
  } finally {
    rmSync(folder, { recursive: true });
  }
}
