// Stops a run that computes without end, such as `while (true) {}` in a scenario. Busy JavaScript handles
// no timers or signals, so a worker thread interrupts the main thread every second through the Node.js
// inspector. Starting that thread adds a third to a small run, so only files that may loop get one.

import { closeSync, readFileSync, writeSync } from 'node:fs';
import process from 'node:process';
import { Worker } from 'node:worker_threads';
import { exitCodes } from '../../lab/base/exit-codes.ts';
import { formatTime } from '../../lab/base/time.ts';
import type { SwarmWorld } from '../../simulation/cluster/types.ts';
import { withLocation } from './source-location.ts';
import { eraseLine } from './status-line.ts';

/** Milliseconds between two checks. */
const interval = 1_000;
/** The CPU time that a run may use without progress, in seconds. */
const maxStalledSeconds = 5;
/** Deep enough to reach the user's file from a loop in code that it calls. */
const maxFrames = 200;
const name = 'swarmlabWatchdog';

/** The worker thread. It makes the main thread call the check, whatever that thread is doing. */
const observer = `
const { Session } = require('node:inspector');
const { workerData: lock } = require('node:worker_threads');
setInterval(() => {
  if (Atomics.exchange(lock, 0, 1) === 1) return;
  try {
    const session = new Session();
    session.connectToMainThread();
    session.post('Runtime.evaluate', { expression: 'globalThis.${name}?.()' });
    session.disconnect();
  } finally {
    Atomics.store(lock, 0, 0);
  }
}, ${interval});
`;

let hasObserver = false;

function startObserver(): void {
  if (hasObserver) return;
  hasObserver = true;
  // The observer holds the lock while it is connected. If the process exits then, Node.js prints that it is
  // waiting for the debugger. So the exit waits for the lock, and keeps it.
  const lock = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  process.on('exit', () => {
    while (Atomics.exchange(lock, 0, 1) === 1) Atomics.wait(lock, 0, 1, 1);
  });
  new Worker(observer, { eval: true, execArgv: [], workerData: lock }).unref();
}

/**
 * Watches a scenario file. Call it before loading the file, whose top level may loop too.
 *
 * @returns the callback that registers the world of each run
 */
export function watchScenarioFile(file: string): (world: SwarmWorld) => void {
  let current: SwarmWorld | undefined;
  if (mayBeEndless(sourceOf(file))) {
    watch(
      () => current?.handled ?? 0,
      (stack) => {
        const when =
          current === undefined ? '' : ` at ${formatTime(current.now)}, with seed ${current.seed}:`;
        return `${withLocation(file, stack)}:${when} stopped: the scenario keeps computing while no virtual time passes`;
      },
    );
  }
  return (world) => {
    current = world;
  };
}

function sourceOf(file: string): string {
  try {
    return readFileSync(file, 'latin1');
  } catch {
    // The loader reports the error.
    return '';
  }
}

/** Whether a module has a loop that only its condition ends, or imports local files that may have one. */
function mayBeEndless(text: string): boolean {
  return /\bwhile\b|\bdo\s*\{|\bfor\s*\([^)]*;|['"]\.\.?\//.test(text);
}

/** Call it when the user's code has ended. What the process computes next says nothing about that code. */
export function stopWatching(): void {
  Reflect.deleteProperty(globalThis, name);
}

/**
 * Replaces the previous watch. A stalled run ends the process with exit code 1.
 *
 * @param progress returns a number that changes as long as the run makes progress
 * @param message returns the error message, given the stack of the stalled code
 */
function watch(progress: () => number, message: (stack: string | undefined) => string): void {
  let [lastProgress, cpuAtProgress] = [Number.NaN, 0];
  Reflect.set(globalThis, name, () => {
    const { user, system } = process.cpuUsage();
    const now = progress();
    if (now !== lastProgress) [lastProgress, cpuAtProgress] = [now, user + system];
    if (user + system - cpuAtProgress < maxStalledSeconds * 1e6) return;
    Error.stackTraceLimit = maxFrames;
    // The terminal may show a progress line.
    if (process.stderr.isTTY) writeSync(process.stderr.fd, eraseLine);
    writeSync(process.stderr.fd, `${message(new Error().stack)}\n`);
    // Otherwise Node.js would print that it is waiting for the debugger to disconnect.
    closeSync(process.stderr.fd);
    process.exit(exitCodes.failed);
  });
  startObserver();
}
