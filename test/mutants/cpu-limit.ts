// Ends a process that hangs. The limit is on CPU time, so that a busy machine does not cause false alarms.

import process from 'node:process';
import { Worker } from 'node:worker_threads';

/** The signal that ends the process. */
export const hangSignal = 'SIGALRM';

/** Node.js flags. The simulation allocates many short-lived objects, and a mutant may allocate without end. */
export const heapFlags = ['--max-semi-space-size=64', '--max-old-space-size=2048'];

/** The limit for an unmutated seed or test file, in seconds. */
export const baselineSeconds = 600;

/** The limit for a mutated run, given the CPU time of the unmutated run. Both are in seconds. */
export function hangSeconds(baseline: number): number {
  return 20 + 10 * baseline;
}

/** Runs in a thread of its own, because an endless loop in the main thread would block a timer. */
const watchdog = `
const { workerData: deadline } = require('node:worker_threads');
setInterval(() => {
  const { user, system } = process.cpuUsage();
  if ((user + system) / 1e6 > deadline[0]) process.kill(process.pid, '${hangSignal}');
}, 500);
`;

let deadline: Float64Array | undefined;

/** The CPU time that this process has used, in seconds. */
export function cpuTime(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

/** Allows this process `seconds` more CPU time, in place of any earlier limit. */
export function limitCpuTime(seconds: number): void {
  const isWatched = deadline !== undefined;
  deadline ??= new Float64Array(new SharedArrayBuffer(Float64Array.BYTES_PER_ELEMENT));
  deadline[0] = cpuTime() + seconds;
  if (!isWatched) new Worker(watchdog, { eval: true, workerData: deadline, execArgv: [] }).unref();
}
