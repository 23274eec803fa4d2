// Startup benchmark: total process time of the built package, relative to `node -e 0`.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { BenchRow } from './budget.ts';
import { sized } from './size.ts';

const rounds = sized(15, 1);

const scenario = `export default {
  title: 'Small',
  cluster: { managers: 1, workers: 1 },
  script(lab) {
    lab.service.create('web', { image: 'nginx', replicas: 2 });
    lab.untilConverged('web');
  },
};
`;
const script = 'docker service create --name web --replicas 2 nginx\ndocker service ls\n';

export async function benchStart(): Promise<BenchRow[]> {
  const folder = mkdtempSync(join(tmpdir(), 'swarmlab-bench-'));
  const write = (name: string, text: string): string => {
    const path = join(folder, name);
    writeFileSync(path, text);
    return path;
  };
  const swarmlab = ['--max-semi-space-size=64', 'dist/cli.js'];
  const starts = [
    { what: '--help', args: [...swarmlab, '--help'], atMost: 2.2 },
    { what: 'a small .js scenario', args: [...swarmlab, 'run', write('small.js', scenario)], atMost: 7.1 },
    { what: 'a small .sh script', args: [...swarmlab, 'run', write('small.sh', script)], atMost: 8.7 },
  ];
  const empty = ['-e', '0'];
  const ratios = starts.map((): number[] => []);
  const times = starts.map((): number[] => []);
  // Interleave the runs, so that a slowdown of the machine affects all equally.
  for (let round = 0; round < rounds; round++) {
    const reference = timeOf(empty);
    for (const [i, { args }] of starts.entries()) {
      const time = timeOf(args);
      times[i]?.push(time);
      ratios[i]?.push(time / reference);
    }
  }
  rmSync(folder, { recursive: true });
  return starts.map(({ what, atMost }, i) => {
    const ratio = median(ratios[i] ?? []);
    return {
      name: `start: ${what}`,
      figure: `${median(times[i] ?? []).toFixed(0)} ms`,
      ratio: `${ratio.toFixed(1)} times`,
      value: ratio,
      atMost,
    };
  });
}

/** Milliseconds from the start of Node.js to its end. */
function timeOf(args: readonly string[]): number {
  const begun = performance.now();
  const { status, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  const time = performance.now() - begun;
  if (status !== 0) throw new Error(`node ${args.join(' ')} failed: ${stderr}`);
  return time;
}

function median(values: readonly number[]): number {
  return [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;
}
