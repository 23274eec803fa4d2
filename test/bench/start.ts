// Startup benchmark: the CPU time of small first runs of the built package, relative to `node -e 0`. The limits are
// fixed, so that a slow drift over several releases shows.

import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { BenchRow } from './budget.ts';
import { sized } from './size.ts';

const rounds = sized(11, 1);

const steps = "lab.service.create('web', { image: 'nginx', replicas: 2 }); lab.untilConverged('web');";
const cluster = '{ managers: 1, workers: 1 }';
const files = {
  'small.sh': 'docker service create --name web --replicas 2 nginx\ndocker service ls\n',
  'small.ts': `export default { title: 'Small', cluster: ${cluster}, script(lab) { ${steps} } };`,
  'lab.mjs': `import { createLab } from 'swarmlab'; const lab = createLab(${cluster}); ${steps}`,
  'testing.mjs': "import 'swarmlab/testing';",
};

const cli = resolve('dist/cli.js');
const starts = [
  { what: '--help', args: [cli, '--help'], atMost: 2.2 },
  { what: 'a small .sh script', args: [cli, 'run', 'small.sh'], atMost: 6.5 },
  { what: 'a small .ts scenario', args: [cli, 'run', 'small.ts'], atMost: 5.5 },
  { what: 'a small createLab program', args: ['lab.mjs'], atMost: 4.5 },
  { what: 'an import of swarmlab/testing', args: ['testing.mjs'], atMost: 5.5 },
];

export async function benchStart(): Promise<BenchRow[]> {
  const folder = mkdtempSync(join(tmpdir(), 'swarmlab-bench-'));
  mkdirSync(join(folder, 'node_modules'));
  symlinkSync(resolve('.'), join(folder, 'node_modules/swarmlab'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const references: number[] = [];
  const times = starts.map((): number[] => []);
  // Interleave the runs, so that a slowdown of the machine affects all equally.
  for (let round = 0; round < rounds; round++) {
    references.push(timeOf(folder, ['-e', '0']));
    for (const [i, { args }] of starts.entries()) times[i]?.push(timeOf(folder, args));
  }
  rmSync(folder, { recursive: true });
  return starts.map(({ what, atMost }, i) => {
    const time = median(times[i] ?? []);
    const ratio = time / median(references);
    return {
      name: `start: ${what}`,
      figure: `${time.toFixed(0)} ms`,
      ratio: `${ratio.toFixed(1)} times`,
      value: ratio,
      atMost,
    };
  });
}

/** The user and system time of a process of Node.js, in milliseconds. */
function timeOf(cwd: string, args: readonly string[]): number {
  const script = 'TIMEFORMAT="%U %S"; time "$@" >/dev/null';
  const options = { cwd, encoding: 'utf8', env: { ...process.env, LC_ALL: 'C' } } as const;
  const { status, stderr } = spawnSync('bash', ['-c', script, 'bash', process.execPath, ...args], options);
  if (status !== 0) throw new Error(`node ${args.join(' ')} failed: ${stderr}`);
  const [user, system] = stderr.trim().split(/\s/).slice(-2);
  return (Number(user) + Number(system)) * 1_000;
}

function median(values: readonly number[]): number {
  return [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;
}
