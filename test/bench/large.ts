// The workload of `sim-scenarios/large/swarm3k.ts`, run through the command line: at its full size, and at smaller
// sizes to see how its cost grows.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Size } from '../../sim-scenarios/large/swarm3k.ts';
import { besideBase, buildOfBase, cpuTime } from './base-release.ts';
import type { BenchRow } from './budget.ts';
import { measureCommand, type Usage, usageText } from './cli-run.ts';
import { isSmall, sized } from './size.ts';

const cli = 'dist/cli.js';
const swarm3k = 'sim-scenarios/large/swarm3k.ts';
const compiled = new URL('../../sim-scenarios/large/swarm3k.js', import.meta.url);

const rounds = sized(3, 1);
const tiny = { workers: 2, tasks: 70 };

/** Most of the time is spent waiting for memory, so a heap that fits in the cache would be no reference. */
export async function benchSwarm3k(): Promise<BenchRow[]> {
  const started = isSmall ? 1 : cpuTime(buildOfBase(), [process.execPath, cli, 'run', swarm3k]);
  const { cpu, memory } = isSmall ? measureWorkload(base) : measureCommand(cli, ['run', swarm3k]);
  const before = await started;
  const figure = `${cpu.toFixed(0)} s`;
  return [
    besideBase('swarm3k: 4700 workers, 70000 tasks', figure, cpu / before),
    {
      name: 'swarm3k: peak memory',
      figure: `${memory.toFixed(0)} MB`,
      value: memory,
      kind: 'size',
    },
  ];
}

export async function benchOverlay(): Promise<BenchRow[]> {
  const small = { workers: 47, tasks: 700, services: 1, overlay: true };
  return [growth('overlay: 47 to 470 workers, 700 to 7000 tasks', small, { workers: 470, tasks: 7_000 })];
}

const base: Size = { workers: 200, tasks: 2_100, services: 7 };

/** One suite for each row of the growth table. */
export const growthSuites = (
  [
    ['nodes', '200 to 2000 workers', { workers: 2_000 }],
    ['tasks', '2100 to 21000 tasks', { tasks: 21_000 }],
    ['both', '200 workers and 2100 tasks to 2000 and 21000', { workers: 2_000, tasks: 21_000 }],
    ['services', '7 to 70 services', { services: 70 }],
    ['time', 'a wait of 90 s to 900 s', { wait: '900s' }],
  ] as const
).map(
  ([name, what, change]) =>
    [`growth/${name}`, async () => [growth(`growth: ${what}`, base, change)]] as const,
);

/** Compares the workload at two sizes. The startup of the process does not count, as it would hide growth. */
function growth(name: string, size: Size, change: Partial<Size>): BenchRow {
  const startup = median({ workers: 0, tasks: 1, services: 1 }).cpu;
  const small = median(size);
  const large = measureWorkload({ ...size, ...change });
  const ratio = (large.cpu - startup) / (small.cpu - startup);
  return {
    name,
    figure: `${usageText(small)} to ${usageText(large)}`,
    ratio: `${ratio.toFixed(1)} times`,
    value: ratio,
    kind: 'relative cost',
  };
}

/** Short runs vary most, so they are repeated. */
function median(size: Size): Usage {
  const runs = Array.from({ length: rounds }, () => measureWorkload(size)).sort((a, b) => a.cpu - b.cpu);
  return runs[(rounds - 1) / 2] ?? { cpu: Number.NaN, memory: Number.NaN };
}

function measureWorkload(size: Size): Usage {
  const folder = mkdtempSync(join(tmpdir(), 'swarmlab-bench-'));
  const file = join(folder, 'workload.mjs');
  const source = `import { workload } from ${JSON.stringify(compiled)};\nexport default workload(${JSON.stringify(sized(size, { ...size, ...tiny }))});\n`;
  writeFileSync(file, source);
  try {
    return measureCommand(cli, ['run', file]);
  } finally {
    rmSync(folder, { recursive: true });
  }
}
