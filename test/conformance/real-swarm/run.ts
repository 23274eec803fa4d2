// The suites `real-swarm` and `returns`: they run bash scripts in the simulator, and compare their output with what the same
// scripts printed on real Docker Engines. See README.md.

import { readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { runScript } from '../../support/run-script.ts';
import {
  type Comparison,
  closest,
  compareOutput,
  countRange,
  durations,
  lossPattern,
  normalize,
  type Tolerance,
} from './compare.ts';
import { compareDistributions, countObservations } from './distribution.ts';
import { KNOWN_DIFFERENCES, NO_OLD_TASK } from './known-differences.ts';
import { applyChange, VERSION_CHANGES } from './version-changes.ts';

/** A recording is one outcome of several, so a script agrees if it does with one of these seeds. */
const SEEDS = ['1', '2', '3'];
/** The seeds whose outputs make up a distribution. */
const MANY_SEEDS = Array.from({ length: 20 }, (_, i) => String(i + 1));

export interface Script {
  readonly name: string;
  readonly path: string;
  readonly tolerance: Tolerance | 'distribution';
}

const HERE = dirname(fileURLToPath(import.meta.url));

const SCRIPTS: readonly Script[] = [
  ...scriptsIn(join(HERE, 'scripts'), durations),
  ...scriptsIn(join(HERE, 'generated'), durations),
  ...scriptsIn(join(HERE, 'mesh'), lossPattern),
  ...scriptsIn(join(HERE, 'races'), countRange),
];
const RETURNS = ['returns', 'proxy'].flatMap((folder) => scriptsIn(join(HERE, folder), 'distribution'));

export const scriptNames = SCRIPTS.map(({ name }) => name);
export const returnNames = RETURNS.map(({ name }) => name);

export function scriptsIn(folder: string, tolerance: Script['tolerance']): Script[] {
  return readdirSync(folder)
    .filter((file) => file.endsWith('.sh') && file !== 'lib.sh')
    .sort()
    .map((file) => ({ name: basename(file, '.sh'), path: join(folder, file), tolerance }));
}

export function runRealSwarm(print: (line: string) => void, names: readonly string[]): Promise<boolean> {
  const selected = [...SCRIPTS, ...RETURNS].filter(({ name }) => names.includes(name));
  return compareScripts(print, selected);
}

/** Prints the differing lines of each script and a summary. Returns true if there are scripts and all agree. */
export async function compareScripts(
  print: (line: string) => void,
  scripts: readonly Script[],
): Promise<boolean> {
  let [failed, operations, differing, observed, agreeing] = [0, 0, 0, 0, 0];
  for (const script of scripts) {
    const comparison = await compareScript(print, script).catch(toFailure);
    operations += comparison.operations;
    differing += comparison.differingOperations;
    observed += comparison.observations?.all ?? 0;
    agreeing += comparison.observations?.agreeing ?? 0;
    if (comparison.lines.length === 0) continue;
    failed += 1;
    print([`real-swarm: ${script.name}`, ...comparison.lines].join('\n    '));
  }
  if (operations > 0) print(`real-swarm: ${differing} of ${operations} generated operations differ`);
  if (observed > 0) print(`real-swarm: ${agreeing} of ${observed} observations agree`);
  print(`real-swarm: ${scripts.length - failed} passed, ${failed} failed`);
  return failed === 0 && scripts.length > 0;
}

interface Result extends Comparison {
  /** Of a distribution. Known differences do not count as agreeing. */
  readonly observations?: { readonly all: number; readonly agreeing: number };
}

function toFailure(error: unknown): Result {
  return {
    lines: [error instanceof Error ? error.message : String(error)],
    operations: 0,
    differingOperations: 0,
  };
}

/** The comparison of the closest seed, or of all seeds together. */
async function compareScript(print: (line: string) => void, script: Script): Promise<Result> {
  const recordings = recordingsOf(script);
  if (script.tolerance === 'distribution') {
    const outputs: string[] = [];
    for (const seed of MANY_SEEDS) outputs.push(...(await outputOf(script, seed)));
    const recorded = recordings.flat().filter((line) => !NO_OLD_TASK.test(line));
    const differences = compareDistributions(recorded, outputs);
    const all = countObservations([...recorded, ...outputs]);
    const lines = differences.filter((line) => {
      const known = KNOWN_DIFFERENCES.find(
        (each) =>
          each.script === script.name && each.observations.some((what) => line.startsWith(`${what}: `)),
      );
      if (known !== undefined) print(`known in ${script.name} (${known.cause}): ${line}`);
      return known === undefined;
    });
    const observations = { all, agreeing: all - differences.length };
    return { lines, operations: 0, differingOperations: 0, observations };
  }
  const comparisons: Comparison[] = [];
  for (const seed of SEEDS) {
    const comparison = compareOutput(recordings, await outputOf(script, seed), script.tolerance);
    if (comparison.lines.length === 0) return comparison;
    comparisons.push(comparison);
  }
  return closest(comparisons);
}

async function outputOf({ path }: Script, seed: string): Promise<string[]> {
  let output = '';
  const append = (text: string): void => {
    output += text;
  };
  await runScript(path, { seed, out: append, err: append });
  return normalize(output);
}

/** NAME.1.txt, NAME.2.txt and so on, brought up to the version that the simulator follows. */
function recordingsOf({ name, path }: Script): string[][] {
  const folder = dirname(path);
  const changes = VERSION_CHANGES.filter(({ script }) => script === name);
  return readdirSync(folder)
    .filter((file) => /^(.*)\.\d+\.txt$/.exec(file)?.[1] === name)
    .sort()
    .map((file) => changes.reduce(applyChange, normalize(readFileSync(join(folder, file), 'utf8'))));
}
