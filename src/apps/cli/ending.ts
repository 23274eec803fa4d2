// Ends every command: it sets the exit code, and handles signals and an output that cannot be written.
//
// Node.js calls the listener of a signal only between two synchronous steps, and a run is one step. So a signal ends the
// process at once until the command has something to report. The command then calls `deferSignals`, and a signal only
// asks it to stop after the run in progress, and to report what it has. A closed or failed output asks the same.
// Only Ctrl-C also ends a long run (ctrl-c.ts).

import { once } from 'node:events';
import { closeSync } from 'node:fs';
import { constants } from 'node:os';
import process from 'node:process';
import { isatty } from 'node:tty';
import { exitCodes } from '../../lab/base/exit-codes.ts';
import { yieldToTimers } from '../../tools/io/event-loop.ts';
import { receiveCtrlC } from './ctrl-c.ts';

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
/** The standard descriptors that were terminals at the start. */
const terminals = [0, 1, 2].filter(isatty);

interface Ending {
  readonly stop: AbortController;
  /** Why the command was asked to stop, such as `SIGTERM`. */
  interruption?: string;
  /** Set once the command has returned. */
  exitCode?: number;
  /** `closed` means that the reader has left, as `head` does. */
  output: 'open' | 'closed' | 'failed';
  /** Set while signals are deferred. */
  stopListening?: (() => Promise<void>) | undefined;
  allowsClosedOutput?: true;
  hasSkippedDiagnosis?: true;
  /** Set if the command cannot stop by itself. It ends the process. */
  exit?: ((signal: NodeJS.Signals | undefined) => Promise<void>) | undefined;
}

/** Outside `runToEnd`, the command counts as having returned. */
let ending: Ending = { stop: new AbortController(), output: 'open', exitCode: exitCodes.passed };

/** Runs a command, and sets the exit code. That is 0 only if the command has returned 0, and its output was written. */
export async function runToEnd(command: () => Promise<number>): Promise<void> {
  ending = { stop: new AbortController(), output: 'open' };
  // These listeners stay, because a write can fail after the command has returned.
  process.stdout.off('error', onStdoutError).on('error', onStdoutError);
  process.stderr.off('error', onWriteError).on('error', onWriteError);
  process.once('exit', onEarlyExit);
  process.off('exit', closeLostTerminals).on('exit', closeLostTerminals);
  try {
    ending.exitCode = await command();
  } finally {
    process.off('exit', onEarlyExit);
    // The copy of a Ctrl-C may still arrive, and must not replace the exit code.
    if (ending.interruption !== 'SIGINT') await ending.stopListening?.();
  }
  if (ending.hasSkippedDiagnosis)
    process.stderr.write(
      `note: ${ending.interruption} cut the diagnosis short, so the report may have unneeded faults, and lack the odds or a fix\n`,
    );
  setExitCode();
}

/** From now on, a signal does not end the process. @returns aborted when the command is asked to stop */
export function deferSignals(): AbortSignal {
  listenTo(signals);
  return ending.stop.signal;
}

/** Lets a signal end the process at once again. @returns false if the command has been asked to stop */
export async function stopDeferring(): Promise<boolean> {
  if (!(await mayContinue())) return false;
  await ending.stopListening?.();
  return true;
}

/** Lets a waiting signal arrive. @returns false if the command has been asked to stop */
export async function mayContinue(): Promise<boolean> {
  // The event loop reads signals between two of its turns, and the first may be the current one.
  await yieldToTimers();
  await yieldToTimers();
  return ending.interruption === undefined;
}

/** As `mayContinue`, before work that only improves a report. If that is left out, a note follows the report. */
export async function mayDiagnose(): Promise<boolean> {
  if (await mayContinue()) return true;
  ending.hasSkippedDiagnosis = true;
  return false;
}

/** Waits until the command is asked to stop. */
export async function untilStopped(): Promise<undefined> {
  const signal = deferSignals();
  if (!signal.aborted) await once(signal, 'abort');
}

/** @param done what was tested, such as `3 of 10 runs` */
export function interruptionText(done: string): string | undefined {
  const { interruption } = ending;
  return interruption && `interrupted by ${interruption} after ${done}: the rest is not tested`;
}

/** For a command without a verdict, such as a listing. It succeeds although its reader leaves early. */
export function allowClosedOutput(): void {
  ending.allowsClosedOutput = true;
}

/**
 * For a dialogue, which waits for input: a request to stop ends the process.
 * @param save called before that. On a terminal, Ctrl-C belongs to the dialogue
 */
export function exitWhenStopped(save?: () => Promise<unknown>): void {
  ending.exit = async (signal) => {
    ending.exit = undefined;
    await save?.();
    ending.exitCode = signal === undefined ? exitCodes.passed : 128 + constants.signals[signal];
    setExitCode();
    process.exit();
  };
  if (save !== undefined) listenTo(signals.filter((signal) => signal !== 'SIGINT' || !process.stdin.isTTY));
}

function listenTo(wanted: readonly NodeJS.Signals[]): void {
  if (ending.stopListening !== undefined || ending.exitCode !== undefined) return;
  for (const signal of wanted) process.on(signal, onSignal);
  const endThread = wanted.includes('SIGINT') ? receiveCtrlC() : undefined;
  ending.stopListening = async () => {
    ending.stopListening = undefined;
    for (const signal of wanted) process.off(signal, onSignal);
    await endThread?.();
  };
}

function onSignal(signal: NodeJS.Signals): void {
  interrupt(signal, signal);
}

function onStdoutError(error: NodeJS.ErrnoException): void {
  if (ending.output !== 'failed' && !isClosed(error))
    process.stderr.write(
      `error: standard output cannot be written (${error.message.split(',')[0]}): correct that, or send it elsewhere\n`,
    );
  onWriteError(error);
}

function onWriteError(error: NodeJS.ErrnoException): void {
  if (ending.output !== 'failed') ending.output = isClosed(error) ? 'closed' : 'failed';
  if (ending.exitCode === undefined) interrupt(isClosed(error) ? 'a closed output' : 'a failed write');
  else setExitCode();
}

function isClosed({ code }: NodeJS.ErrnoException): boolean {
  // The pipes of Node.js's own child processes are sockets. Windows reports `EOF`.
  return ['EPIPE', 'ECONNRESET', 'ENOTCONN', 'EOF'].includes(code ?? '');
}

function interrupt(reason: string, signal?: NodeJS.Signals): void {
  ending.interruption ??= reason;
  ending.stop.abort();
  void ending.exit?.(signal);
}

function setExitCode(): void {
  const { exitCode, output, allowsClosedOutput } = ending;
  const isDelivered = output === 'open' || (output === 'closed' && allowsClosedOutput);
  process.exitCode = exitCode || (isDelivered ? exitCodes.passed : exitCodes.failed);
}

/** At its exit, Node.js restores the settings of each open terminal, and aborts if the user has closed that terminal. */
function closeLostTerminals(): void {
  for (const descriptor of terminals.filter((each) => !isatty(each))) {
    try {
      closeSync(descriptor);
    } catch {
      // The watchdog has closed stderr already.
    }
  }
}

/** A user's scenario may call `process.exit`. */
function onEarlyExit(code: number): void {
  if (code !== exitCodes.passed || ending.exitCode !== undefined) return;
  process.stderr.write('error: the process was ended before the verdict: remove any call of process.exit\n');
  process.exitCode = exitCodes.failed;
}
