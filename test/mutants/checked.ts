// Measures which mutants `swarmlab check` finds on its own, using generated swarms, invariants and properties.
// Each mutant gets its own build of the CLI, which is run as a user would run it.

import { spawn, spawnSync } from 'node:child_process';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { build } from 'vite';
import { readOutcomes } from '../../src/campaign/outcome.ts';
import { embeddedPlan } from '../../src/session/export/embedded.ts';
import { readPlan } from '../../src/session/plan/read.ts';
import { applyMutant, type Mutant } from './mutant.ts';
import { root } from './tests.ts';

/** The first seed that failed. */
export interface SeedFailure {
  readonly seed: string;
  readonly promise: string;
  readonly found: string;
}

/** The result for one mutant. */
export interface CheckResult {
  readonly mutant: Mutant;
  /** Undefined when all seeds have passed. */
  readonly broken: SeedFailure | undefined;
  /** The number of commands in the shrunk counterexample. */
  readonly lines: number;
}

/** The timeout per seed, in milliseconds. A seed takes seconds and shrinking up to a minute, unless it hangs. */
const seedTimeout = 120_000;

/**
 * For each mutant, runs seeds until one fails, then shrinks that run.
 * @param known for each mutant ID, a seed that found it before; it is tried first
 * @throws Error if a mutant cannot run, or if the seed also fails without it
 */
export async function check(
  mutants: readonly Mutant[],
  seeds: number,
  known: ReadonlyMap<string, string>,
  onResult: (checked: CheckResult) => void,
): Promise<CheckResult[]> {
  const results: CheckResult[] = [];
  try {
    for (const mutant of mutants) {
      await buildWith(mutant);
      const first = known.get(mutant.id);
      const broken = (first && (await firstFailure(first))) || (await firstFailure(`1..${seeds}`));
      if (broken !== undefined && / is not defined$/.test(broken.found))
        throw new Error(`${mutant.id} cannot run: ${broken.found}`);
      const checked = { mutant, broken, lines: broken === undefined ? 0 : shrunkLength(broken.seed) };
      onResult(checked);
      results.push(checked);
    }
    const used = new Set(results.flatMap(({ broken }) => broken?.seed ?? []));
    await buildWith(undefined);
    const before = used.size > 0 && (await firstFailure([...used].join()));
    if (before)
      throw new Error(`seed ${before.seed} fails without a mutant: ${before.promise}: ${before.found}`);
    return results;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** The build goes below the project root so that it can resolve its packages. */
const folder = join(root, 'build', 'mutants', String(process.pid));

/** Script lines that do not count as commands: cluster setup, waits, and logins to other machines. */
const boilerplate =
  /^(?:#|lab cluster |lab wait to \S+$|ssh \S+ <<|cd \/lab$|LINES$|wait$|trap wait EXIT$|$)/;

const command = ['--max-semi-space-size=64', join(folder, 'cli.js'), 'check', '--seeds'];

/** Builds the `swarmlab` command as it is shipped, with or without a mutant. */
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
          return applyMutant(mutant, readFileSync(id, 'utf8'));
        },
      },
    ],
  });
}

/** @returns the number of commands in the shrunk script; 0 if the swarm fails to form */
function shrunkLength(seed: string): number {
  const { stdout } = spawnSync(process.execPath, [...command, seed], {
    encoding: 'utf8',
    timeout: seedTimeout,
    killSignal: 'SIGKILL',
  });
  if (!stdout.includes(`seed ${seed}: `)) return Number.POSITIVE_INFINITY;
  const [, script = ''] = /This script reproduces it:\n((?: .*\n|\n)*)/.exec(stdout) ?? [];
  const plan = embeddedPlan(script.replace(/^ {4}/gm, ''));
  if (plan !== undefined) return readPlan(plan).lines.length;
  return script.split('\n').filter((line) => !boilerplate.test(line.trim())).length;
}

async function firstFailure(seeds: string): Promise<SeedFailure | undefined> {
  const child = spawn(process.execPath, [...command, seeds, '--json'], { stdio: ['ignore', 'pipe', 'pipe'] });
  const ended = new Promise<number | null>((resolve) => child.once('close', resolve));
  let stderr = '';
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    stderr += text;
  });
  let seed = Number.parseInt(seeds, 10) - 1;
  let timedOut = false;
  const stop = (): void => {
    timedOut = true;
    child.kill('SIGKILL');
  };
  let timer = setTimeout(stop, seedTimeout);
  try {
    for await (const line of createInterface({ input: child.stdout })) {
      clearTimeout(timer);
      timer = setTimeout(stop, seedTimeout);
      const [outcome] = readOutcomes(line, 'swarmlab check');
      if (outcome === undefined) continue;
      seed = Number(outcome.seed);
      if (outcome.broken === undefined) continue;
      const { promise, found } = outcome.broken;
      return { seed: outcome.seed, promise, found };
    }
    const code = await ended;
    const next = String(seed + 1);
    if (timedOut) return { seed: next, promise: 'every run ends', found: 'it does not' };
    if (code === 0) return undefined;
    return { seed: next, promise: 'the command ends by itself', found: stderr.trim() };
  } finally {
    clearTimeout(timer);
    child.kill('SIGKILL');
  }
}
