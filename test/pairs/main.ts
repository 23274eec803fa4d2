// `npm run pairs`: tests each sound system and its flawed twin with the built package. It then makes each fix that
// is called tested in the flawed twin, and repeats the same command. See docs/dev/pairs.md.

import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import {
  asEdits,
  fixesIn,
  isCalledTested,
  partsOf,
  type Sources,
  settingsIn,
  withParts,
} from './apply-fix.ts';
import { type Trial, trialsOf } from './trials.ts';

const pathOf = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
const { values: flags, positionals: ids } = parseArgs({
  allowPositionals: true,
  options: {
    quick: { type: 'boolean', default: false },
    only: { type: 'string' },
    seed: { type: 'string', default: '1' },
    'other-seeds': { type: 'string', default: '0' },
    from: { type: 'string', default: pathOf('.') },
  },
});
const reports = pathOf('../../build/pairs');
const firstSeed = Number(flags.seed);

interface Pair {
  readonly id: string;
  readonly via: string;
  /** The extension of the file that is tested. Default: `sh`. */
  readonly file?: keyof Sources;
  readonly properties: readonly string[];
  readonly flags?: readonly string[];
  readonly faults?: object;
  /** A pattern that the report of the flawed twin must match, outside its fixes. */
  readonly cause: string;
  /** A pattern for the fix of the sound twin, or an equally good one. */
  readonly fix?: string;
  /** Set if the flawed twin passes. Its pass must then match `cause` and `fix`. */
  readonly passes?: true;
  /** Why the sound twin may fail in Docker too. */
  readonly canFail?: string;
}

type Twin = 'sound' | 'flawed';
type Variant = Pick<Trial, 'sources' | 'seed' | 'minSeeds'> & { readonly set?: readonly string[] };

function commandOf(
  { via, properties, flags: own = [], faults }: Pair,
  file: string,
  { seed, minSeeds = 0, set = [] }: Variant,
): string[] {
  const usual = via === 'tolerance' ? (flags.quick ? 1 : 5) : flags.quick ? 10 : 100;
  const numRuns = via === 'run' ? usual : Math.max(usual, minSeeds);
  if (via === 'holds') {
    const options = JSON.stringify({ properties, faults, seed, numRuns });
    return [...process.execArgv.map(absolute), pathOf('holds.ts'), file, options];
  }
  return [
    ...[pathOf('../../dist/cli.js'), via, file, ...own],
    ...set.flatMap((each) => ['--set', each]),
    ...properties.flatMap((each) => ['--property', each]),
    ...(via === 'run' ? [] : ['--processes', '1']),
    ...['--seeds', `${seed}..${seed + numRuns - 1}`],
  ];
}

function absolute(argument: string): string {
  return argument.startsWith('./') ? join(process.cwd(), argument) : argument;
}

function sourcesOf({ id }: Pair, twin: Twin): Sources {
  return Object.fromEntries(
    ['sh', 'ts', 'yml'].flatMap((extension) => {
      const path = join(flags.from, id, `${twin}.${extension}`);
      return existsSync(path) ? [[extension, readFileSync(path, 'utf8')]] : [];
    }),
  );
}

/** Tests the sources in a copy of the pair's folder, which is called `name`, and saves the report there. */
function run(pair: Pair, twin: Twin, name: string, variant: Variant) {
  const cwd = join(reports, pair.id, name);
  cpSync(join(flags.from, pair.id), cwd, {
    recursive: true,
    filter: (path) => !/^(sound|flawed)\./.test(basename(path)),
  });
  for (const [extension, text] of Object.entries(variant.sources))
    writeFileSync(join(cwd, extension === 'settings' ? 'swarmlab.yml' : `${twin}.${extension}`), text);
  const command = commandOf(pair, `${twin}.${pair.file ?? 'sh'}`, variant);
  const { stdout, stderr, status } = spawnSync(process.execPath, command, { cwd, encoding: 'utf8' });
  // `run` prints its report on standard error.
  const report = stdout + stderr;
  writeFileSync(join(cwd, 'report.txt'), report);
  return { report, hasPassed: status === 0 };
}

const counts = new Map<string, boolean[]>();

/** @param isRequired whether a "no" fails the suite */
function note(pair: Pair, question: string, answer: boolean, isRequired = true, detail = ''): void {
  counts.set(question, [...(counts.get(question) ?? []), answer]);
  if (!answer) process.stdout.write(`${pair.id}: not among the ${question}${detail && `: ${detail}`}\n`);
  if (!answer && isRequired) process.exitCode = 1;
}

function hasReplay(report: string): boolean {
  return /^ *repeat /m.test(report);
}

function testFlawed(pair: Pair): void {
  const sources = sourcesOf(pair, 'flawed');
  const { report, hasPassed } = run(pair, 'flawed', 'flawed', { sources, seed: firstSeed });
  const fixes = fixesIn(report);
  const tested = [...new Set(fixes.filter(isCalledTested))];
  const text = report.replace(/\s+/g, ' ');
  const explanation = fixes.reduce((rest, fix) => rest.replace(fix, ''), text);
  note(pair, 'flaws with their cause', new RegExp(pair.cause).test(explanation), false);
  if (pair.fix !== undefined) {
    const hasFix = new RegExp(pair.fix).test(pair.passes ? text : fixes.map(asEdits).join(' '));
    note(pair, 'flaws with the fix of their sound twin', hasFix, false);
  }
  if (pair.passes) {
    note(pair, 'flaws that pass as expected', hasPassed);
    return;
  }
  note(pair, 'flaws that are found', !hasPassed);
  note(pair, 'flaws with a replay', hasReplay(report));
  note(pair, 'flaws with a fix', fixes.length > 0, false);
  note(pair, 'flaws with a tested fix', tested.length > 0, false);
  for (const [i, fix] of tested.entries()) testFix(pair, sources, fix, `fix-${i + 1}`);
}

function testFix(pair: Pair, flawed: Sources, fix: string, name: string): void {
  const followed = 'tested fixes that can be made from their words';
  let trials: readonly Trial[];
  try {
    trials = trialsOf(flawed, fix, firstSeed, Number(flags['other-seeds']));
  } catch (error) {
    note(pair, followed, false, true, String(error));
    return;
  }
  note(pair, followed, true);
  const parts = partsOf(fix);
  const set = parts.flatMap(settingsIn);
  if (set.length > 0) {
    const sources = withParts(
      flawed,
      parts.filter((part) => settingsIn(part).length === 0),
    );
    const { hasPassed } = run(pair, 'flawed', `${name}-set`, { sources, set, seed: firstSeed });
    note(pair, 'runs with the printed --set that pass', hasPassed, true, set.join(' '));
  }
  for (const [i, { kind, objection, ...variant }] of trials.entries()) {
    const { hasPassed } = run(pair, 'flawed', `${name}-trial-${i + 1}`, variant);
    if (kind === 'without a part') note(pair, 'parts of fixes that are needed', !hasPassed, true, objection);
    else note(pair, 'runs with a tested fix that pass', hasPassed, true, objection);
  }
}

const all: readonly Pair[] = JSON.parse(readFileSync(join(flags.from, 'pairs.json'), 'utf8'));
for (const pair of all.filter(({ id }) => ids.length === 0 || ids.some((each) => id.startsWith(each)))) {
  rmSync(join(reports, pair.id), { recursive: true, force: true });
  if (flags.only !== 'flawed') {
    const { report, hasPassed } = run(pair, 'sound', 'sound', {
      sources: sourcesOf(pair, 'sound'),
      seed: firstSeed,
    });
    if (!hasPassed) note(pair, 'failed sound twins with a cause and a replay', hasReplay(report));
    note(pair, 'sound twins that pass', hasPassed, pair.canFail === undefined);
  }
  if (flags.only !== 'sound') testFlawed(pair);
}
for (const [question, answers] of counts)
  process.stdout.write(`${question}: ${answers.filter(Boolean).length} of ${answers.length}\n`);
process.stdout.write(`The systems and their reports are in ${reports}.\n`);
