// Job control: `wait`, `kill`, `jobs` and `fg`.

import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { BuiltinError } from '../errors.ts';
import { isSignal, Killed, type Process, signalStatus, stopSignals, turn, until } from '../processes.ts';
import type { Job, Shell } from '../shell.ts';
import { runWords } from '../simple-command.ts';
import { builtinOptions } from './arguments.ts';
import { listSignals, numberedSignals, signalName } from './trap.ts';

/** `%1`, `%%`, a process ID. */
function find(shell: Shell, word: string): Process | undefined {
  if (word === '%%' || word === '%+') return shell.jobs.at(-1)?.proc;
  if (word === '%-') return (shell.jobs.at(-2) ?? shell.jobs.at(-1))?.proc;
  if (word.startsWith('%')) return shell.jobs.find(({ number }) => String(number) === word.slice(1))?.proc;
  const pid = Number(word);
  if (shell.lastJob?.pid === pid) return shell.lastJob;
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
    if (proc.status === undefined && signal !== undefined) return signalStatus(signal);
    if (i === words.length - 1) status = shell.proc.adoptStatus(proc);
    forget(shell, proc);
  }
  return status;
}

export function* kill(shell: Shell, args: readonly string[]): Fiber<number> {
  const rest = [...args];
  const [first = ''] = rest;
  if (first === '-l' || first === '-L') return yield* translateSignals(shell, rest.slice(1));
  let signal = 'TERM';
  if (/^-[sn]$/.test(first)) signal = signalName(rest.splice(0, 2)[1] ?? '');
  else if (/^-\w+$/.test(first)) signal = signalName((rest.shift() ?? '').slice(1));
  if (rest.length === 0)
    throw new BuiltinError('usage: kill [-s sigspec | -n signum | -sigspec] pid | jobspec ...', 2);
  let status = 0;
  for (const word of rest.filter((each) => each !== '--')) {
    const proc = find(shell, word);
    const service = shell.system.serviceOf?.(shell.host, Number(word));
    if (service !== undefined) {
      if (isSignal(signal)) status ||= yield* runWords(shell, ['pkill', `-${signal}`, service], true);
    } else if (proc === undefined || (proc.status !== undefined && proc !== shell.proc)) {
      yield* shell.printError(`kill: (${word}) - No such process`);
      status = 1;
    } else if (stopSignals.includes(signal)) {
      yield* shell.printError(shell.omit('kill', { what: 'suspending a job is not simulated' }));
      status = 1;
    } else if (isSignal(signal))
      proc.kill(
        signal,
        proc.shells.has(Number(word)) && Number(word) !== proc.pid ? Number(word) : undefined,
      );
  }
  // The signal may be for this shell itself.
  yield turn;
  return status;
}

/** `kill -l`: the number of each name, and the name of each number or exit status. */
function* translateSignals(shell: Shell, words: readonly string[]): Fiber<number> {
  if (words.length === 0) return yield* listSignals(shell);
  for (const word of words) {
    const number = Number(word) > 128 ? Number(word) - 128 : Number(word);
    yield* shell.write(
      1,
      `${Number.isNaN(number) ? numberedSignals.indexOf(signalName(word)) : signalName(String(number))}\n`,
    );
  }
  return 0;
}

/** `wait` no longer waits for these jobs. */
export function* disown(shell: Shell, args: readonly string[]): Fiber<number> {
  yield* [];
  if (args.includes('-h')) return 0;
  if (args.includes('-a')) shell.jobs.length = 0;
  for (const word of args.length === 0 ? ['%%'] : args) {
    const proc = find(shell, word);
    if (proc !== undefined) forget(shell, proc);
  }
  return 0;
}

function stateOf({ proc: { status } }: Job): string {
  if (status === undefined) return 'Running';
  return status === 0 ? 'Done' : `Exit ${status}`;
}

function lineOf(job: Job, shell: Shell): string {
  const all = [...shell.parentJobs, ...shell.jobs];
  const place = all.length - 1 - all.indexOf(job);
  const end = job.proc.status === undefined ? ' &' : '';
  return `[${job.number}]${'+-'.charAt(place) || ' '}  ${stateOf(job).padEnd(24)}${job.text}${end}\n`;
}

export function* jobs(shell: Shell, args: readonly string[]): Fiber<number> {
  const { letters } = builtinOptions(args, '', 'lnprs');
  for (const job of [...shell.parentJobs, ...shell.jobs]) {
    const isRunning = job.proc.status === undefined;
    if (letters.has('r') && !isRunning) continue;
    yield* shell.write(1, letters.has('p') ? `${job.proc.pid}\n` : lineOf(job, shell));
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
  if (proc === undefined) throw new BuiltinError(`${word === '%%' ? 'current' : word}: no such job`);
  try {
    yield until(() => proc.status !== undefined);
  } catch (error) {
    if (error instanceof Killed) proc.kill(error.signal);
    throw error;
  }
  forget(shell, proc);
  return shell.proc.adoptStatus(proc);
}
