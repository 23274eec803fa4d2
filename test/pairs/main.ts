// `npm run pairs`: tests each sound script and its flawed twin with the built package. It then makes each fix that
// is called tested in the flawed script, and repeats the same command. See docs/dev/pairs.md.

import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { fixesIn, isCalledTested, withFix } from './apply-fix.ts';
import pairs from './pairs.json' with { type: 'json' };

const { values: flags, positionals: ids } = parseArgs({
  allowPositionals: true,
  options: {
    quick: { type: 'boolean', default: false },
    only: { type: 'string' },
    seed: { type: 'string', default: '1' },
    'other-seeds': { type: 'string', default: '0' },
  },
});
const pathOf = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
const reports = pathOf('../../build/pairs');
const firstSeed = Number(flags.seed);

interface Pair {
  readonly id: string;
  readonly via: string;
  readonly properties: readonly string[];
  readonly flags?: readonly string[];
  readonly faults?: object;
  /** A pattern that the report of the flawed twin must match. */
  readonly cause: string;
  /** Why the sound twin may fail in Docker too. */
  readonly canFail?: string;
}

function commandOf({ via, properties, flags: own = [], faults }: Pair, file: string, seed: number): string[] {
  const numRuns = flags.quick ? 10 : 100;
  if (via === 'holds') {
    const options = JSON.stringify({ properties, faults, seed, numRuns });
    return [...process.execArgv.map(absolute), pathOf('holds.ts'), file, options];
  }
  const seeds = via !== 'tolerance' ? numRuns : flags.quick ? 1 : 5;
  return [
    ...[pathOf('../../dist/cli.js'), via, file, ...own],
    ...properties.flatMap((each) => ['--property', each]),
    ...(via === 'run' ? [] : ['--processes', '1']),
    ...['--seeds', `${seed}..${seed + seeds - 1}`],
  ];
}

function absolute(argument: string): string {
  return argument.startsWith('./') ? join(process.cwd(), argument) : argument;
}

/** Saves the script and its report under `name`. */
function run(pair: Pair, name: string, script: string, seed: number) {
  const cwd = join(reports, pair.id);
  mkdirSync(cwd, { recursive: true });
  writeFileSync(join(cwd, `${name}.sh`), script);
  const { stdout, stderr, status } = spawnSync(process.execPath, commandOf(pair, `${name}.sh`, seed), {
    cwd,
    encoding: 'utf8',
  });
  // `run` prints its report on standard error.
  const report = stdout + stderr;
  writeFileSync(join(cwd, `${name}-seed-${seed}.txt`), report);
  return { report, hasPassed: status === 0 };
}

const counts = new Map<string, boolean[]>();

/** @param isRequired whether a "no" fails the suite */
function note(pair: Pair, question: string, answer: boolean, isRequired = true): void {
  counts.set(question, [...(counts.get(question) ?? []), answer]);
  if (!answer) process.stdout.write(`${pair.id}: not among the ${question}\n`);
  if (!answer && isRequired) process.exitCode = 1;
}

function hasReplay(report: string): boolean {
  return /^ +repeat /m.test(report);
}

function testFlawed(pair: Pair, script: string): void {
  const { report, hasPassed } = run(pair, 'flawed', script, firstSeed);
  const fixes = fixesIn(report);
  const tested = [...new Set(fixes.filter(isCalledTested))];
  note(pair, 'flaws that are found', !hasPassed);
  note(pair, 'flaws with a replay', hasReplay(report));
  note(pair, 'flaws with their cause', new RegExp(pair.cause).test(report.replace(/\s+/g, ' ')), false);
  note(pair, 'flaws with a fix', fixes.length > 0, false);
  note(pair, 'flaws with a tested fix', tested.length > 0, false);
  // No seed is in two ranges.
  const seeds = Array.from({ length: 1 + Number(flags['other-seeds']) }, (_, i) => firstSeed + 1000 * i);
  for (const [i, fix] of tested.entries())
    for (const seed of seeds)
      note(
        pair,
        'runs with a tested fix that pass',
        run(pair, `fixed-${i + 1}`, withFix(script, fix), seed).hasPassed,
      );
}

const all: readonly Pair[] = pairs;
for (const pair of all.filter(({ id }) => ids.length === 0 || ids.some((each) => id.startsWith(each)))) {
  const scriptOf = (twin: string): string => readFileSync(pathOf(`${pair.id}/${twin}.sh`), 'utf8');
  if (flags.only !== 'flawed') {
    const { report, hasPassed } = run(pair, 'sound', scriptOf('sound'), firstSeed);
    if (!hasPassed) note(pair, 'failed sound twins with a cause and a replay', hasReplay(report));
    note(pair, 'sound twins that pass', hasPassed, pair.canFail === undefined);
  }
  if (flags.only !== 'sound') testFlawed(pair, scriptOf('flawed'));
}
for (const [question, answers] of counts)
  process.stdout.write(`${question}: ${answers.filter(Boolean).length} of ${answers.length}\n`);
process.stdout.write(`The scripts and their reports are in ${reports}.\n`);
