// `npm run bench [-- SUITE ... --strict --record --small --row TEXT]`: runs the named suites, or all, on the compiled
// code and prints the results. A busy machine can miss a budget, so that fails the run only with --strict. --record
// writes the results to the manual, and by default runs only the suites that the manual lists.

import { fork, type StdioOptions } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { type BenchRow, isMet } from './budget.ts';
import { benchCauses } from './causes.ts';
import { benchFlaws } from './flaws.ts';
import { interfaceSuites } from './interfaces/suites.ts';
import { benchInvariants } from './invariants.ts';
import { benchOverlay, benchSwarm3k, growthSuites } from './large.ts';
import { benchLibrary } from './library.ts';
import { manual, suitesIn, withFigures } from './manual.ts';
import { benchPage } from './page.ts';
import { benchRaft } from './raft.ts';
import { releaseSuites } from './releases.ts';
import { benchScheduler } from './scheduler.ts';
import { benchServe } from './serve.ts';
import { isSmall } from './size.ts';
import { benchStart } from './start.ts';
import { benchSystems } from './systems.ts';
import { benchTolerance } from './tolerance.ts';
import { benchTraffic } from './traffic.ts';
import { benchWaiting } from './waiting.ts';
import { benchWorld } from './world.ts';

/** The suites, in the order in which they run. */
const suites: ReadonlyMap<string, (row: string) => Promise<BenchRow[]>> = new Map([
  ['start', benchStart],
  ['world', benchWorld],
  ['raft', benchRaft],
  ['scheduler', benchScheduler],
  ['traffic', benchTraffic],
  ['waiting', benchWaiting],
  ['library', benchLibrary],
  ...interfaceSuites,
  ['serve', benchServe],
  ['swarm3k', benchSwarm3k],
  ['overlay', benchOverlay],
  ...growthSuites,
  ['flaws', benchFlaws],
  ['causes', benchCauses],
  ['systems', benchSystems],
  ['tolerance', benchTolerance],
  ['invariants', benchInvariants],
  ...releaseSuites,
  ['page', benchPage],
]);

const flag = { type: 'boolean', default: false } as const;
const { values: flags, positionals } = parseArgs({
  options: { strict: flag, record: flag, small: flag, row: { type: 'string', default: '' } },
  allowPositionals: true,
});
const chosen =
  flags.record && positionals.length === 0 ? suitesIn(readFileSync(manual, 'utf8')) : positionals;
/** `growth` selects `growth/nodes`, `growth/tasks` and so on. */
const selects = (arg: string, suite: string) => suite === arg || suite.startsWith(`${arg}/`);
const unknown = chosen.filter((arg) => ![...suites.keys()].some((suite) => selects(arg, suite)));
if (unknown.length > 0) {
  process.stderr.write(`no such suite: ${unknown.join(', ')}; there are: ${[...suites.keys()].join(', ')}\n`);
  process.exit(2);
}

if (isSmall && (flags.strict || flags.record)) {
  process.stderr.write('the figures of --small mean nothing: remove --strict and --record\n');
  process.exit(2);
}

if (flags.record && flags.row !== '') {
  process.stderr.write('the manual shows the worst row of a whole suite: remove --row or --record\n');
  process.exit(2);
}

const results = new Map<string, readonly BenchRow[]>();
for (const [name, run] of suites) {
  if (chosen.length === 0 || chosen.some((arg) => selects(arg, name)))
    results.set(name, await (process.send ? run(flags.row) : runInProcess(name)));
}
const rows = [...results.values()].flat();
if (process.send) process.send(rows);
else if (!isSmall) process.stdout.write(table(rows));
if (flags.record) writeFileSync(manual, withFigures(readFileSync(manual, 'utf8'), results));
if (flags.strict && !rows.every(isMet)) process.exitCode = 1;

/**
 * Runs a suite in its own process, so that the heap and JIT state of other suites cannot affect it. If it crashes, the
 * run fails, but the results of the other suites are still printed.
 */
async function runInProcess(name: string): Promise<BenchRow[]> {
  const start = performance.now();
  let measured: BenchRow[] | undefined;
  const stdio: StdioOptions = ['ignore', 'ignore', 'inherit', 'ipc'];
  const args = [name, `--row=${flags.row}`, ...(isSmall ? ['--small'] : [])];
  const child = fork(new URL(import.meta.url), args, { stdio });
  child.on('message', (received: BenchRow[]) => {
    measured = received;
  });
  const [exitCode] = await once(child, 'close');
  process.stderr.write(`${name}: ${((performance.now() - start) / 1_000).toFixed(0)} s\n`);
  if (exitCode !== 0 || measured === undefined) process.exitCode = 1;
  return measured ?? [{ name, figure: 'the suite has crashed', value: 1, atMost: 0 }];
}

/** The rows in aligned columns. */
function table(rows: readonly BenchRow[]): string {
  const lines = [
    ['BENCHMARK', 'FIGURE', 'RATIO', 'BUDGET', 'MET'],
    ...rows.map((row) => [
      row.name,
      row.figure,
      row.ratio ?? '-',
      String(row.atMost),
      isMet(row) ? 'yes' : 'NO',
    ]),
  ];
  const widths =
    lines[0]?.map((_, column) => Math.max(...lines.map((line) => line[column]?.length ?? 0))) ?? [];
  return lines
    .map(
      (line) =>
        `${line
          .map((cell, column) => cell.padEnd(widths[column] ?? 0))
          .join('  ')
          .trimEnd()}\n`,
    )
    .join('');
}
