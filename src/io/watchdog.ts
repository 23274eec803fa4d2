// Stops a run that computes without end, as `while (true) {}` in a scenario does. Nothing else could: while JavaScript runs, its process hears no
// timer and no signal. The second thread takes a third of the time in which a small run has ended, so only what needs it has one. Part of the rim: a second thread looks at the first every second, through Node.js's inspector.

import { closeSync, writeSync } from 'node:fs';
import process from 'node:process';
import { Worker } from 'node:worker_threads';
import { exitCodes } from '../base/exit-codes.ts';

/** Milliseconds between two looks. */
const pause = 1_000;
/** Between the loop and the file that is to be named. */
const mostFrames = 200;
const name = 'swarmlabWatchdog';

/** The second thread: it has the first call a function, wherever that is. */
const observer = `
const { Session } = require('node:inspector');
setInterval(() => {
  const session = new Session();
  session.connectToMainThread();
  session.post('Runtime.evaluate', { expression: 'globalThis.${name}?.()' }, () => session.disconnect());
}, ${pause});
`;

/** Whether a module may compute without end: it has a loop that nothing but its condition ends, or files of its own that may have one. */
export function mayBeEndless(text: string): boolean {
  return /\bwhile\b|\bdo\s*\{|\bfor\s*\([^)]*;|['"]\.\.?\//.test(text);
}

export interface Watched {
  /** A number that changes as long as the run gets on. */
  readonly progress: () => number;
  /** What it may compute while it does not, in time of the processor. */
  readonly seconds: number;
  /** What to say once it does not. @param stack where it is */
  readonly verdict: (stack: string | undefined) => string;
}

let thread: Worker | undefined;

/** Watches from now on, in place of what was watched before. A run that gets nowhere ends the process, with exit code 1. */
export function watch({ progress, seconds, verdict }: Watched): void {
  let [seen, begun] = [Number.NaN, 0];
  Reflect.set(globalThis, name, () => {
    const { user, system } = process.cpuUsage();
    const now = progress();
    if (now !== seen) [seen, begun] = [now, user + system];
    if (user + system - begun < seconds * 1e6) return;
    Error.stackTraceLimit = mostFrames;
    writeSync(process.stderr.fd, `${verdict(new Error().stack)}\n`);
    // Node.js would add that it waits for a debugger.
    closeSync(process.stderr.fd);
    process.exit(exitCodes.failed);
  });
  thread ??= new Worker(observer, { eval: true, execArgv: [] });
  thread.unref();
}
