// What `swarmlab check` alone finds of the planted bugs: it draws swarm after swarm, and its invariants and promises judge. Each mutant has a build of
// its own, run as a user would run it.

import { spawn, spawnSync } from 'node:child_process';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { build } from 'vite';
import { readOutcomes } from '../../src/campaign/outcome.ts';
import { type Mutant, plant } from './mutant.ts';
import { root } from './tests.ts';

/** The first seed in which something was wrong. */
export interface Broken {
  readonly seed: string;
  readonly promise: string;
  readonly found: string;
}

/** What became of one mutant. */
export interface Checked {
  readonly mutant: Mutant;
  /** Undefined when all seeds have passed. */
  readonly broken: Broken | undefined;
  /** How many lines are typed in the shortest script that the command has found. */
  readonly lines: number;
}

/** A seed takes seconds at most, and its shortest script a minute: only a run without an end takes this long, milliseconds. */
const longestSeed = 120_000;

/**
 * Draws swarms with each mutant until one breaks something, and lets the command shorten that run.
 * @param known by mutant, a seed that has found it before: that one is tried first
 * @throws Error when a mutant cannot run, or when the seed would have failed without it
 */
export async function check(
  mutants: readonly Mutant[],
  seeds: number,
  known: ReadonlyMap<string, string>,
  tell: (checked: Checked) => void,
): Promise<Checked[]> {
  const results: Checked[] = [];
  try {
    for (const mutant of mutants) {
      await buildWith(mutant);
      const first = known.get(mutant.id);
      const broken = (first && (await firstBroken(first))) || (await firstBroken(`1..${seeds}`));
      if (broken !== undefined && / is not defined$/.test(broken.found))
        throw new Error(`${mutant.id} cannot run: ${broken.found}`);
      const checked = { mutant, broken, lines: broken === undefined ? 0 : shortest(broken.seed) };
      tell(checked);
      results.push(checked);
    }
    const used = new Set(results.flatMap(({ broken }) => broken?.seed ?? []));
    await buildWith(undefined);
    const before = used.size > 0 && (await firstBroken([...used].join()));
    if (before)
      throw new Error(`seed ${before.seed} fails without a mutant: ${before.promise}: ${before.found}`);
    return results;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Below the root its packages are found. */
const folder = join(root, 'build', 'mutants', String(process.pid));

/** What a script has besides the lines of its plan: the cluster, their times, and logins at other machines. */
const frame = /^(?:#|lab cluster |lab wait to \S+$|ssh \S+ <<|cd \/lab$|LINES$|wait$|$)/;

const command = ['--max-semi-space-size=64', join(folder, 'cli.js'), 'check', '--seeds'];

/** Builds the `swarmlab` command as users get it, with a bug or without. */
async function buildWith(mutant: Mutant | undefined): Promise<void> {
  await build({
    root,
    logLevel: 'error',
    build: { outDir: folder, emptyOutDir: true, license: false },
    plugins: [
      {
        name: 'plant',
        enforce: 'pre',
        load(id) {
          if (mutant === undefined || id !== join(root, mutant.file)) return undefined;
          return plant(mutant, readFileSync(id, 'utf8'));
        },
      },
    ],
  });
}

/** @returns how many lines are typed in the script that the command prints; none where the swarm does not even form */
function shortest(seed: string): number {
  const { stdout } = spawnSync(process.execPath, [...command, seed], {
    encoding: 'utf8',
    timeout: longestSeed,
    killSignal: 'SIGKILL',
  });
  if (!stdout.includes(`seed ${seed}: `)) return Number.POSITIVE_INFINITY;
  const [, script = ''] = /This script reproduces it:\n(.*?)\nWhat happened last:/s.exec(stdout) ?? [];
  return script.split('\n').filter((line) => !frame.test(line.trim())).length;
}

async function firstBroken(seeds: string): Promise<Broken | undefined> {
  const child = spawn(process.execPath, [...command, seeds, '--json'], { stdio: ['ignore', 'pipe', 'pipe'] });
  const ended = new Promise<number | null>((resolve) => child.once('close', resolve));
  let complaints = '';
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    complaints += text;
  });
  let seed = Number.parseInt(seeds, 10) - 1;
  let isEndless = false;
  const stop = (): void => {
    isEndless = true;
    child.kill('SIGKILL');
  };
  let timer = setTimeout(stop, longestSeed);
  try {
    for await (const line of createInterface({ input: child.stdout })) {
      clearTimeout(timer);
      timer = setTimeout(stop, longestSeed);
      const [outcome] = readOutcomes(line, 'swarmlab check');
      if (outcome === undefined) continue;
      seed = Number(outcome.seed);
      if (outcome.broken === undefined) continue;
      const { promise, found } = outcome.broken;
      return { seed: outcome.seed, promise, found };
    }
    const code = await ended;
    const next = String(seed + 1);
    if (isEndless) return { seed: next, promise: 'every run ends', found: 'it does not' };
    if (code === 0) return undefined;
    return { seed: next, promise: 'the command ends by itself', found: complaints.trim() };
  } finally {
    clearTimeout(timer);
    child.kill('SIGKILL');
  }
}
