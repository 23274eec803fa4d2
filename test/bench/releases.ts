// CPU times beside those of an earlier release. The two commands run side by side, so that both meet the same machine.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import type { BenchRow } from './budget.ts';

interface Comparison {
  readonly commit: string;
  /** It runs in the folder of each build. */
  readonly command: () => readonly string[];
  /** Short runs vary most, so they are repeated. Default: 1. */
  readonly rounds?: number;
}

const [release030, release060, release090] = ['7aa0c83', '795f84e4', '76e8d5a5'];
const swarmlab = [process.execPath, 'dist/cli.js'];
const sites = resolve('test/bench/eight-sites.yml');

function search(name: string, flags: string): Comparison {
  return {
    commit: release060,
    command: () => [...swarmlab, name, sites, '--processes', '1', ...flags.split(' ')],
  };
}

function largeSwarm(): readonly string[] {
  const file = resolve('build/large-swarm.mjs');
  const source = `import { workload } from './sim-scenarios/large/swarm3k.js';
export default workload({ workers: 2000, tasks: 28000, services: 7 });`;
  writeFileSync(file, source);
  return [...swarmlab, 'run', file];
}

/** The first test of the testing guide. In the folder of a build, `swarmlab` names that build. */
const propertyTest = `import { holds, plans } from 'swarmlab/testing';
const setup = ['docker service create --name web --replicas 3 nginx'];
await holds('web.running >= 1 within 2m', 'eventually web.running = 3')
  .assert(plans({ managers: [3, 5], workers: [2, 3, 4, 5, 6], setup }), { seed: 1 });`;

const comparisons: Readonly<Record<string, Comparison>> = {
  tolerance: search('tolerance', '--up-to 1'),
  campaign: search('campaign', '--seeds 1..20 --json'),
  counterexample: search('campaign', '--seeds 2 --verbose'),
  start: { commit: release060, command: () => ['npm', 'start'], rounds: 3 },
  check: { commit: release060, command: () => [...swarmlab, 'check', sites] },
  scenario: {
    commit: release090,
    command: () => [...swarmlab, 'run', 'sim-scenarios/random-faults.ts', '--seeds', '1..20'],
    rounds: 3,
  },
  tour: { commit: release090, command: () => ['npm', 'start'], rounds: 5 },
  'property-test': {
    commit: release090,
    command: () => [process.execPath, '--input-type=module', '-e', propertyTest],
  },
  placements: { ...search('campaign', '--seeds 1..20 --json'), commit: release090 },
  large: { commit: release030, command: largeSwarm },
};

export const releaseSuites = Object.entries(comparisons).map(
  ([name, comparison]) => [`releases/${name}`, () => compare(name, comparison)] as const,
);

async function compare(name: string, comparison: Comparison): Promise<BenchRow[]> {
  const { commit } = comparison;
  const release = buildOf(commit);
  const words = comparison.command();
  const [before, now] = await Promise.all([
    cpuTime(release, words, comparison),
    cpuTime('.', words, comparison),
  ]);
  return [
    {
      name: `${name}, beside ${commit}`,
      figure: `${now.toFixed(1)} s, was ${before.toFixed(1)} s`,
      ratio: `${(now / before).toFixed(3)}: ${(before / now).toFixed(2)} times as fast`,
      value: now / before,
      kind: 'side by side',
    },
  ];
}

/** Builds a commit of this repository once, with the packages of its own lock file. */
function buildOf(commit: string): string {
  const folder = resolve('build/releases', commit);
  const stamp = `${folder}/dist/complete`;
  if (existsSync(stamp)) return folder;
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const input = execFileSync('git', ['archive', commit, '.', ':!test'], { maxBuffer: 2 ** 30 });
  execFileSync('tar', ['-x'], { cwd: folder, input });
  execFileSync('npm', ['ci', '--ignore-scripts', '--silent'], { cwd: folder });
  if (commit === release060) liftShrinkTime(`${folder}/src/apps/cli/campaign/findings.ts`);
  execFileSync('node_modules/.bin/vite', ['build', '--logLevel', 'error'], { cwd: folder });
  // A build that fails leaves a part of its output behind.
  writeFileSync(stamp, '');
  return folder;
}

/** That release stops shrinking after a minute, and would then do less work than this one. */
function liftShrinkTime(file: string): void {
  writeFileSync(file, readFileSync(file, 'utf8').replace('shrinkTime = 60_000', 'shrinkTime = Infinity'));
}

/** The least of all rounds, in seconds. Bash measures it, because that includes the processes that npm starts. */
async function cpuTime(cwd: string, words: readonly string[], { rounds = 1 }: Comparison): Promise<number> {
  const script = 'TIMEFORMAT="%U %S"; time "$@" >/dev/null';
  const env = { ...process.env, NODE_OPTIONS: '', LC_ALL: 'C' };
  let least = Number.POSITIVE_INFINITY;
  for (let round = 0; round < rounds; round++) {
    const child = spawn('bash', ['-c', script, 'bash', ...words], { cwd, env });
    const [errors, [status]] = await Promise.all([text(child.stderr), once(child, 'close')]);
    // A search that finds a violation exits with 1.
    if (status > 1 || errors.includes('internal error'))
      throw new Error(`${words.join(' ')} exited with ${status} in ${cwd}: ${errors}`);
    const [user, system] = errors.trim().split(/\s/).slice(-2);
    least = Math.min(least, Number(user) + Number(system));
  }
  return least;
}
