// `npm run mutants`: injects the bugs of a catalogue one at a time and verifies that each is caught, by the
// tests or (with --check) by `swarmlab check` alone. Exits with 1 if a mutant survives, if an anchor does not
// occur exactly once, or if the test that caught a mutant also fails without it.

import { readFileSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { type CheckResult, check } from './checked.ts';
import type { Mutant } from './mutant.ts';
import { type Cells, type Column, caughtCells, checkedCells, seedsIn, withCells } from './page.ts';
import { raftMutants } from './raft.ts';
import { serviceMutants } from './services.ts';
import { checkAnchors, type Result, runMutants, sample } from './suite.ts';

const catalogues: ReadonlyMap<string, readonly Mutant[]> = new Map([
  ['raft', raftMutants],
  ['services', serviceMutants],
]);

const page = new URL('../../docs/mutants.md', import.meta.url);
const usage = 'npm run mutants -- raft|services [--check] [--sample N --by TEXT] [--only M-6,M-7] [--write]';

/** Limits for `swarmlab check`, per mutant: seeds to try, and commands in the shrunk counterexample. */
const seeds = 200;
const maxLines = 12;

/** The mutants that `swarmlab check` has found before, with their seeds. */
const known = seedsIn(readFileSync(page, 'utf8'));

const print = (line: string): void => {
  process.stdout.write(`${line}\n`);
};

interface Options {
  /** The name of the catalogue. */
  readonly name: string;
  readonly catalogue: readonly Mutant[];
  /** The mutants selected for this run. */
  readonly mutants: readonly Mutant[];
  /** Use `swarmlab check` instead of the tests. */
  readonly check: boolean;
  readonly write: boolean;
}

/** @throws Error for invalid arguments */
function readOptions(words: readonly string[]): Options {
  const { values, positionals } = parseArgs({
    args: [...words],
    allowPositionals: true,
    options: {
      sample: { type: 'string' },
      by: { type: 'string' },
      only: { type: 'string' },
      check: { type: 'boolean', default: false },
      write: { type: 'boolean', default: false },
    },
  });
  const name = positionals.join(' ');
  const catalogue = catalogues.get(name);
  if (catalogue === undefined) throw new Error(`the catalogues are ${[...catalogues.keys()].join(' and ')}`);
  const { only, by, check, write } = values;
  if ((values.sample === undefined) !== (by === undefined))
    throw new Error('--sample and --by must be used together');
  const options = { name, catalogue, check, write };
  if (only !== undefined) {
    return { ...options, mutants: only.split(',').map((id) => withId(catalogue, id)) };
  }
  if (by === undefined) return { ...options, mutants: catalogue };
  const count = Number(values.sample);
  if (!Number.isInteger(count) || count < 1) throw new Error('--sample must be a positive integer');
  return {
    ...options,
    mutants: sample(
      catalogue.filter(({ id }) => !check || known.has(id)),
      count,
      by,
    ),
  };
}

function withId(catalogue: readonly Mutant[], id: string): Mutant {
  const found = catalogue.find((mutant) => mutant.id === id);
  if (found === undefined) throw new Error(`there is no mutant ${id}`);
  return found;
}

function printMutant({ id, title }: Mutant, caught: string | undefined): void {
  print(`${id.padEnd(5)} ${title}\n      ${caught ?? 'SURVIVED'}`);
}

function printResult({ mutant, finding }: Result): void {
  printMutant(mutant, finding && `${finding.file}: ${finding.test}`);
}

function printCheckResult({ mutant, broken, lines }: CheckResult): void {
  printMutant(mutant, broken && `seed ${broken.seed}, ${lines} lines: ${broken.promise}: ${broken.found}`);
}

function writePage({ name, catalogue }: Options, column: Column, cells: Cells): void {
  const text = readFileSync(page, 'utf8');
  writeFileSync(page, withCells(text, `## The \`${name}\` catalogue`, catalogue, column, cells));
}

/** @returns whether every mutant that must be caught was caught */
async function run(options: Options): Promise<boolean> {
  const { catalogue, mutants, write } = options;
  checkAnchors(catalogue);
  let survived: number;
  let passed: boolean;
  if (options.check) {
    const results = await check(mutants, seeds, known, printCheckResult);
    passed = results.every(({ mutant, broken, lines }) =>
      broken === undefined ? !known.has(mutant.id) : lines <= maxLines,
    );
    survived = results.filter(({ broken }) => broken === undefined).length;
    if (write) writePage(options, '`swarmlab check`', checkedCells(results));
  } else {
    const results = await runMutants(mutants, printResult);
    survived = results.filter(({ finding }) => finding === undefined).length;
    passed = survived === 0;
    if (write) writePage(options, 'caught by', caughtCells(results));
  }
  print(`${mutants.length - survived} caught, ${survived} survived`);
  return passed;
}

try {
  process.exitCode = (await run(readOptions(process.argv.slice(2)))) ? 0 : 1;
} catch (error) {
  print(`${error instanceof Error ? error.message : error}\nusage: ${usage}`);
  process.exitCode = 1;
}
