// The suites `real-swarm`, `outcomes` and `returns`: they run bash scripts in the simulator, and compare their
// output with what the same scripts printed on real Docker Engines. See README.md.

import { readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { runScript } from '../../support/run-script.ts';
import {
  type Comparison,
  type Criteria,
  compareOutcomes,
  formatComparison,
  type Observation,
} from './compare.ts';
import { knownCause, NOT_OBSERVED } from './known-differences.ts';
import {
  normalize,
  type Reader,
  readLines,
  readLosses,
  readNumberedLines,
  readSections,
} from './observations.ts';
import { readRequestLosses } from './request-losses.ts';
import { applyChange, VERSION_CHANGES } from './version-changes.ts';

export const MAX_SEEDS = 20;

interface Method extends Criteria {
  readonly read: Reader;
  /** After this many seeds, a script stops as soon as it agrees. */
  readonly minSeeds: number;
}

export interface Script extends Method {
  readonly name: string;
  readonly path: string;
}

export const SECTIONS: Method = { read: readSections, minSeeds: 1 };
/** Seed 1 avoids the races of updates, so it cannot show their usual outcome. */
const TRIALS: Method = { read: readLines, minSeeds: 2 };
/** Three real trials often miss the most frequent of an update's many outcomes. */
export const RANDOM_UPDATES: Method = { ...TRIALS, usualShare: 1 / 5 };
const DISTRIBUTIONS: Method = { read: readLines, minSeeds: MAX_SEEDS, comparesOdds: true };

const HERE = dirname(fileURLToPath(import.meta.url));

const ownScripts = (method: Method, ...folders: string[]): Script[] =>
  folders.flatMap((folder) => scriptsIn(join(HERE, folder), method));

const QUICK_SCRIPTS = [
  ...ownScripts(SECTIONS, 'scripts', 'generated'),
  ...ownScripts({ ...SECTIONS, read: readLosses }, 'mesh'),
  ...ownScripts({ ...TRIALS, read: readNumberedLines }, 'races'),
];

const ALL_SCRIPTS = [
  ...QUICK_SCRIPTS,
  ...ownScripts(TRIALS, 'trials', 'elections', 'membership', 'restarts', 'history', 'known', 'limits'),
  ...ownScripts(RANDOM_UPDATES, 'random-updates', 'disturbed-updates'),
].map((script) => ({ ...script, minSeeds: 5 }));

export const realSwarmSuite = suiteOf(QUICK_SCRIPTS);
/** For the gate. The full run has `outcomes`, with every script. */
export const sampleSuite = suiteOf(QUICK_SCRIPTS.filter((_, i) => i % 5 === 0));
export const outcomesSuite = suiteOf(ALL_SCRIPTS);
export const returnsSuite = suiteOf([
  ...ownScripts(DISTRIBUTIONS, 'returns', 'proxy'),
  ...ownScripts({ read: readRequestLosses, minSeeds: 5 }, 'requests'),
]);

/** A part of the suite is a script, or a folder of scripts. */
function suiteOf(scripts: readonly Script[]) {
  const partsOf = ({ name, path }: Script) => [name, basename(dirname(path))];
  return {
    parts: [...new Set(scripts.flatMap(partsOf))],
    run: (print: (line: string) => void, names: readonly string[]): Promise<boolean> =>
      compareScripts(
        print,
        scripts.filter((script) => partsOf(script).some((part) => names.includes(part))),
      ),
  };
}

export function scriptsIn(folder: string, method: Method): Script[] {
  return readdirSync(folder)
    .filter((file) => file.endsWith('.sh') && file !== 'lib.sh')
    .sort()
    .map((file) => ({ name: basename(file, '.sh'), path: join(folder, file), ...method }));
}

/** Prints the differences of each script and a summary. Returns true if there are scripts and all agree. */
export async function compareScripts(
  print: (line: string) => void,
  scripts: readonly Script[],
): Promise<boolean> {
  const all: Comparison[] = [];
  let failed = 0;
  for (const script of scripts) {
    const problems: string[] = [];
    const comparisons = await compareScript(script).catch((error: unknown) => {
      problems.push(error instanceof Error ? error.message : String(error));
      return [];
    });
    all.push(...comparisons);
    for (const comparison of comparisons.filter(differs)) {
      const cause = knownCause(script.name, comparison);
      if (cause === undefined) problems.push(formatComparison(comparison));
      else print(`known in ${script.name} (${cause}): ${formatComparison(comparison)}`);
    }
    if (problems.length === 0) continue;
    failed += 1;
    print([`real-swarm: ${script.name}`, ...problems].join('\n    '));
  }
  for (const line of [...figuresOf(all), `${scripts.length - failed} passed, ${failed} failed`])
    print(`real-swarm: ${line}`);
  return failed === 0 && scripts.length > 0;
}

function differs({ reasons }: Comparison): boolean {
  return reasons.length > 0;
}

/** Known differences count against each figure. */
function figuresOf(all: readonly Comparison[]): string[] {
  const recorded = all.flatMap(({ real }) => [...new Set(real)]).length;
  const missing = all.flatMap((each) => each.missing).length;
  const unanimous = all.filter(({ real }) => new Set(real).size === 1);
  return [
    `${recorded - missing} of ${recorded} recorded outcomes occur`,
    `${unanimous.filter(({ isUsual }) => isUsual).length} of ${unanimous.length} outcomes that all real trials gave are usual here`,
    `${all.length - all.filter(differs).length} of ${all.length} observations agree`,
  ];
}

async function compareScript(script: Script): Promise<Comparison[]> {
  const recordings = recordingsOf(script);
  const observe = (output: readonly string[]): Observation[] =>
    script.read(output, recordings).filter(({ what }) => !NOT_OBSERVED.test(what));
  const recorded = recordings.flatMap(observe);
  const simulated: Observation[] = [];
  for (let seed = 1; ; seed++) {
    simulated.push(...observe(await outputOf(script, String(seed))));
    const comparisons = compareOutcomes(recorded, simulated, script);
    const agrees = comparisons.filter(differs).every((each) => knownCause(script.name, each) !== undefined);
    if (seed >= (agrees ? script.minSeeds : MAX_SEEDS)) return comparisons;
  }
}

export async function outputOf({ path }: Pick<Script, 'path'>, seed: string): Promise<string[]> {
  let output = '';
  const append = (text: string): void => {
    output += text;
  };
  await runScript(path, { seed, out: append, err: append });
  return normalize(output);
}

/** NAME.1.txt, NAME.2.txt and so on, brought up to the version that the simulator follows. */
export function recordingsOf({ name, path }: Pick<Script, 'name' | 'path'>): string[][] {
  const folder = dirname(path);
  const changes = VERSION_CHANGES.filter(({ script }) => script === name);
  return readdirSync(folder)
    .filter((file) => /^(.*)\.\d+\.txt$/.exec(file)?.[1] === name)
    .sort()
    .map((file) => changes.reduce(applyChange, normalize(readFileSync(join(folder, file), 'utf8'))));
}
