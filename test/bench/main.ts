// `npm run bench [-- SUITE ... --strict --record --small]`: runs the named suites, or all, on the compiled code and prints
// the results. A busy machine can miss a budget, so that fails the run only with --strict. --record writes the results to
// recorded.json and to the manual.

import { fork, type StdioOptions } from 'node:child_process';
import { once } from 'node:events';
import { type BenchRow, budgetOf, readRecorded, record } from './budget.ts';
import { benchCampaign, benchEightSites } from './campaign.ts';
import { benchCauses } from './causes.ts';
import { benchCheck, benchSites } from './check.ts';
import { benchCounts } from './counts.ts';
import { benchFlaws } from './flaws.ts';
import { benchInvariants } from './invariants.ts';
import { benchOverlay, benchSwarm3k, growthSuites } from './large.ts';
import { benchLibrary } from './library.ts';
import { benchPage } from './page.ts';
import { benchRaft } from './raft.ts';
import { releaseSuites } from './releases.ts';
import { benchScale } from './scale.ts';
import { benchScheduler } from './scheduler.ts';
import { benchServe } from './serve.ts';
import { isSmall } from './size.ts';
import { benchStart } from './start.ts';
import { benchSwarm } from './swarm.ts';
import { benchSystems } from './systems.ts';
import { benchTolerance } from './tolerance.ts';
import { benchTraffic } from './traffic.ts';
import { benchWaiting } from './waiting.ts';
import { benchWorld } from './world.ts';

/** The suites, in the order in which they run. */
const suites: ReadonlyMap<string, () => Promise<BenchRow[]>> = new Map([
  ['counts', benchCounts],
  ['start', benchStart],
  ['world', benchWorld],
  ['raft', benchRaft],
  ['scheduler', benchScheduler],
  ['swarm', benchSwarm],
  ['traffic', benchTraffic],
  ['waiting', benchWaiting],
  ['library', benchLibrary],
  ['serve', benchServe],
  ['scale', benchScale],
  ['swarm3k', benchSwarm3k],
  ['overlay', benchOverlay],
  ...growthSuites,
  ['campaign/small', benchCampaign],
  ['campaign/eight-sites', benchEightSites],
  ['flaws', benchFlaws],
  ['causes', benchCauses],
  ['systems', benchSystems],
  ['sites', benchSites],
  ['tolerance', benchTolerance],
  ['invariants', benchInvariants],
  ['check', benchCheck],
  ...releaseSuites,
  ['page', benchPage],
]);

const args = process.argv.slice(2);
const strict = args.includes('--strict');
const chosen = args.filter((arg) => !['--strict', '--record', '--small'].includes(arg));
/** `growth` selects `growth/nodes`, `growth/tasks` and so on. */
const selects = (arg: string, suite: string) => suite === arg || suite.startsWith(`${arg}/`);
const unknown = chosen.filter((arg) => ![...suites.keys()].some((suite) => selects(arg, suite)));
if (unknown.length > 0) {
  process.stderr.write(`no such suite: ${unknown.join(', ')}; there are: ${[...suites.keys()].join(', ')}\n`);
  process.exit(2);
}

if (isSmall && (strict || args.includes('--record'))) {
  process.stderr.write('the figures of --small mean nothing: remove --strict and --record\n');
  process.exit(2);
}

const recorded = readRecorded();
const rows: BenchRow[] = [];
for (const [name, run] of suites) {
  if (chosen.length === 0 || chosen.some((arg) => selects(arg, name)))
    rows.push(...(await (process.send ? run() : runInProcess(name))));
}
if (process.send) process.send(rows);
else if (!isSmall) process.stdout.write(table(rows));
// A row with the name of a suite stands for its crash.
if (args.includes('--record')) record(rows.filter(({ name }) => !suites.has(name)));
if (strict && rows.some((row) => !budgetOf(row, recorded).isMet)) process.exitCode = 1;

/**
 * Runs a suite in its own process, so that the heap and JIT state of other suites cannot affect it. If it crashes, the
 * run fails, but the results of the other suites are still printed.
 */
async function runInProcess(name: string): Promise<BenchRow[]> {
  const start = performance.now();
  let measured: BenchRow[] | undefined;
  const stdio: StdioOptions = ['ignore', 'ignore', 'inherit', 'ipc'];
  const child = fork(new URL(import.meta.url), [name, ...(isSmall ? ['--small'] : [])], { stdio });
  child.on('message', (received: BenchRow[]) => {
    measured = received;
  });
  await once(child, 'close');
  process.stderr.write(`${name}: ${((performance.now() - start) / 1_000).toFixed(0)} s\n`);
  if (measured !== undefined) return measured;
  process.exitCode = 1;
  return [{ name, figure: 'the suite has crashed', value: 1, kind: { atMost: 0 } }];
}

/** The rows in aligned columns. */
function table(rows: readonly BenchRow[]): string {
  const lines = [
    ['BENCHMARK', 'FIGURE', 'RATIO', 'BUDGET', 'MET'],
    ...rows.map((row) => {
      const { text, isMet } = budgetOf(row, recorded);
      return [row.name, row.figure, row.ratio ?? '-', text, isMet ? 'yes' : 'NO'];
    }),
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
