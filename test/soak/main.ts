// The program of `.ci/soak`: `main.ts SECONDS [SEARCH...]`. Each core runs one turn after the other, always of the
// search that has had the least of its share of the time. It exits with 1 if there is a finding.

import { randomInt } from 'node:crypto';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import process from 'node:process';
import { searches } from './searches.ts';
import { type Ending, runTurn } from './turn.ts';

const [seconds, ...names] = process.argv.slice(2);
const duration = 1_000 * Number(seconds);
const allNames = searches.map(({ name }) => name);
if (!names.every((name) => allNames.includes(name))) throw new Error(`choose from ${allNames.join(', ')}`);

/** In milliseconds. It keeps one long turn from taking the time of the other searches. */
const turnLimit = Math.max(duration / 4, 120_000);
const logs = 'build/soak';
const shownLines = 60;

const accounts = searches
  .filter(({ name }) => names.length === 0 || names.includes(name))
  // A short soak does not reach the end of a list, so each soak starts at another item.
  .map((search) => ({ search, turn: randomInt(1e6), spent: 0, isRunning: false, endings: [] as Ending[] }));
type Account = (typeof accounts)[number];

const findings: string[] = [];
const print = (line: string): void => void process.stdout.write(`${line}\n`);

/** The turns in progress. */
const running = new Set<AbortController>();
const end = performance.now() + duration;
let isInterrupted = false;
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
  process.on(signal, () => {
    isInterrupted = true;
    for (const turn of running) turn.abort();
  });
}

async function takeTurn(account: Account): Promise<void> {
  const { name, commandOf } = account.search;
  const seed = randomInt(2, 1e9);
  const command = commandOf(seed, account.turn++);
  const log = `${logs}/${name}-${seed}.log`;
  const start = performance.now();
  const turn = new AbortController();
  const timer = setTimeout(() => turn.abort(), Math.min(turnLimit, end - start));
  running.add(turn);
  const ending = await runTurn(command, log, turn.signal);
  running.delete(turn);
  clearTimeout(timer);
  const time = performance.now() - start;
  account.spent += time;
  account.endings.push(ending);
  print(`${ending.padEnd(7)} ${(time / 1_000).toFixed(0).padStart(4)} s  ${command}`);
  if (ending === 'passed') rmSync(log);
  if (ending !== 'finding') return;
  findings.push(`${name}, in ${log}. To repeat it:\n  ${command}`);
  const lines = readFileSync(log, 'utf8').trimEnd().split('\n');
  print(`\n${lines.slice(-shownLines).join('\n')}\n`);
}

/** A search takes one turn at a time, because its turns may share files. */
async function useCore(): Promise<void> {
  const used = ({ spent, search }: Account): number => spent / (search.share ?? 1);
  // A timer can fire a little early, and no turn ends within a second.
  while (!isInterrupted && end - performance.now() > 1_000) {
    const [next] = accounts.filter(({ isRunning }) => !isRunning).sort((a, b) => used(a) - used(b));
    if (next === undefined) return;
    next.isRunning = true;
    await takeTurn(next);
    next.isRunning = false;
  }
}

rmSync(logs, { recursive: true, force: true });
mkdirSync(logs, { recursive: true });
await Promise.all(Array.from({ length: availableParallelism() }, useCore));

print('');
for (const { search, spent, endings } of accounts) {
  const count = (ending: Ending): number => endings.filter((each) => each === ending).length;
  const turns = `${count('passed')} passed, ${count('finding')} with a finding, ${count('stopped')} stopped`;
  print(`${search.name.padEnd(16)} ${(spent / 1_000).toFixed(0).padStart(5)} s: ${turns}`);
}
print(`\nFindings: ${findings.length}`);
for (const finding of findings) print(finding);
if (findings.length > 0 || isInterrupted) process.exitCode = 1;
