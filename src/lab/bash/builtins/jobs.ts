// Job control: `wait`, `kill`, `jobs` and `fg`.

import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { Killed, type Process, type Signal, signals, turn, until } from '../processes.ts';
import type { Job, Shell } from '../shell.ts';
import { runWords } from '../simple-command.ts';
import { signalName } from './flow.ts';

/** `%1`, `%%`, a process ID. */
function find(shell: Shell, word: string): Process | undefined {
  if (word === '%%' || word === '%+') return shell.jobs.at(-1)?.proc;
  if (word.startsWith('%')) return shell.jobs.find(({ number }) => String(number) === word.slice(1))?.proc;
  const pid = Number(word);
  return shell.jobs.find(({ proc }) => proc.pid === pid)?.proc ?? shell.system.processes.find(pid);
}

function forget(shell: Shell, proc: Process): void {
  const at = shell.jobs.findIndex((job) => job.proc === proc);
  if (at >= 0) shell.jobs.splice(at, 1);
}

export function* wait(shell: Shell, args: readonly string[]): Fiber<number> {
  const isAny = args.includes('-n');
  const words = args.filter((arg) => !arg.startsWith('-'));
  const named = words.map((word) => find(shell, word));
  const all = words.length === 0 ? shell.jobs.map(({ proc }) => proc) : named;
  if (isAny && all.length > 0) {
    yield until(() => shell.pendingSignals.length > 0 || all.some((proc) => proc?.status !== undefined));
    const done = all.find((proc) => proc?.status !== undefined);
    if (done === undefined) return 127;
    forget(shell, done);
    return shell.proc.adoptStatus(done);
  }
  let status = isAny ? 127 : 0;
  for (const [i, proc] of all.entries()) {
    if (proc === undefined) {
      yield* shell.printError(`wait: pid ${words[i]} is not a child of this shell`);
      status = 127;
      continue;
    }
    yield until(() => shell.pendingSignals.length > 0 || proc.status !== undefined);
    // A trapped signal interrupts the wait.
    const [signal] = shell.pendingSignals;
    if (proc.status === undefined && signal !== undefined) return 128 + signals[signal];
    if (i === words.length - 1) status = shell.proc.adoptStatus(proc);
    forget(shell, proc);
  }
  return status;
}

export function* kill(shell: Shell, args: readonly string[]): Fiber<number> {
  let signal: string | undefined = 'TERM';
  const rest = [...args];
  const [first = ''] = rest;
  if (first === '-l' || first === '-L') {
    yield* shell.write(1, `${Object.keys(signals).join(' ')}\n`);
    return 0;
  }
  if (/^-[sn]$/.test(first)) signal = signalName(rest.splice(0, 2)[1] ?? '');
  else if (/^-\w+$/.test(first)) signal = first === '-0' ? '0' : signalName((rest.shift() ?? '').slice(1));
  if (first === '-0') rest.shift();
  if (signal === undefined) {
    yield* shell.printError(`kill: ${first.slice(1)}: invalid signal specification`);
    return 1;
  }
  let status = 0;
  for (const word of rest.filter((each) => each !== '--')) {
    const proc = word === String(shell.mainId) ? shell.proc : find(shell, word);
    const service = shell.system.serviceOf?.(shell.host, Number(word));
    if (service !== undefined) {
      if (isSignal(signal)) status ||= yield* runWords(shell, ['pkill', `-${signal}`, service], true);
    } else if (proc === undefined || (proc.status !== undefined && proc !== shell.proc)) {
      yield* shell.printError(`kill: (${word}) - No such process`);
      status = 1;
    } else if (isSignal(signal)) proc.kill(signal);
  }
  // The signal may be for this shell itself.
  yield turn;
  return status;
}

function isSignal(name: string): name is Signal {
  return name in signals;
}

function stateOf({ proc: { status } }: Job): string {
  if (status === undefined) return 'Running';
  return status === 0 ? 'Done' : `Exit ${status}`;
}

function lineOf(job: Job, { jobs: all }: Shell): string {
  const place = all.length - 1 - all.indexOf(job);
  const end = job.proc.status === undefined ? ' &' : '';
  return `[${job.number}]${'+-'.charAt(place) || ' '}  ${stateOf(job).padEnd(24)}${job.text}${end}\n`;
}

export function* jobs(shell: Shell, args: readonly string[]): Fiber<number> {
  for (const job of [...shell.jobs]) {
    const isRunning = job.proc.status === undefined;
    if (args.includes('-r') && !isRunning) continue;
    yield* shell.write(1, args.includes('-p') ? `${job.proc.pid}\n` : lineOf(job, shell));
    if (!isRunning) forget(shell, job.proc);
  }
  return 0;
}

/** Reports the jobs that have ended since the last prompt. */
export function* reportEndedJobs(shell: Shell): Fiber<void> {
  for (const job of shell.jobs.filter(({ proc }) => proc.status !== undefined)) {
    yield* shell.write(2, lineOf(job, shell));
    forget(shell, job.proc);
  }
}

/** Waits for a job as if it had been started without `&`. */
export function* foreground(shell: Shell, [word = '%%']: readonly string[]): Fiber<number> {
  const proc = find(shell, word);
  if (proc === undefined) {
    yield* shell.printError(`fg: ${word === '%%' ? 'current' : word}: no such job`);
    return 1;
  }
  try {
    yield until(() => proc.status !== undefined);
  } catch (error) {
    if (error instanceof Killed) proc.kill(error.signal);
    throw error;
  }
  forget(shell, proc);
  return shell.proc.adoptStatus(proc);
}
