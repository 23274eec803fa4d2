// Receives Ctrl-C while the main thread is busy with a synchronous run, during which Node.js calls no signal listener.
//
// A worker thread sleeps inside scripts with `breakOnSigint`. That option takes SIGINT away from the listeners of the
// process, and ends the innermost such script. The scripts are nested, so that SIGINT is never without a handler.
// The main thread does not use the option itself, because ending its code at any point could break a stream or a cache.

import process from 'node:process';
import { abandonRuns, abandonRunsWhen } from '../../tools/io/abandon.ts';

/** How long runs may continue after Ctrl-C, in milliseconds. Short runs still end, such as those that a report repeats. */
const grace = 2_000;
/** npm forwards a SIGINT that the terminal has sent already. A SIGINT within this many milliseconds is such a copy. */
const copyDelay = 500;
/** Each copy ends one of the nested scripts. */
const maxCopies = 8;
/** If the thread has not started after this many milliseconds, Ctrl-C takes effect only between two runs. */
const startTimeout = 5_000;

const listener = `
const { runInThisContext } = require('node:vm');
const { parentPort, workerData: { pressedAt, isReady } } = require('node:worker_threads');
const sleep = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
globalThis.listen = (depth) => {
  if (depth < 0) {
    Atomics.store(isReady, 0, 1);
    Atomics.notify(isReady, 0);
  } else {
    try {
      return runInThisContext('listen(' + (depth - 1) + ')', { breakOnSigint: true });
    } catch {
      pressedAt[0] ||= Date.now();
      if (Date.now() > pressedAt[0] + ${copyDelay}) return;
      parentPort.postMessage('SIGINT');
    }
  }
  sleep();
};
listen(${maxCopies});
process.kill(process.pid, 'SIGINT');
`;

/**
 * The first Ctrl-C calls the SIGINT listeners of the process, and abandons the runs after a grace period. The second
 * ends the process. Add a listener before this call, because Node.js replaces the handler when it gets its first one.
 * @returns a function that ends the thread. Undefined if Node.js permits none: Ctrl-C then takes effect between two runs
 */
export function receiveCtrlC(): (() => Promise<unknown>) | undefined {
  if (process.permission?.has('worker') === false) return undefined;
  const pressedAt = new Float64Array(new SharedArrayBuffer(Float64Array.BYTES_PER_ELEMENT));
  const isReady = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  const timeLeft = (): number => (pressedAt[0] || Number.POSITIVE_INFINITY) + grace - Date.now();
  const { Worker } = process.getBuiltinModule('node:worker_threads');
  const thread = new Worker(listener, { eval: true, execArgv: [], workerData: { pressedAt, isReady } });
  thread.once('message', () => {
    process.emit('SIGINT', 'SIGINT');
    setTimeout(abandonRuns, Math.max(0, timeLeft())).unref();
  });
  thread.unref();
  // The message waits for the end of the run, and the caller of the run must know why it was abandoned.
  abandonRunsWhen(() => timeLeft() <= 0 && process.emit('SIGINT', 'SIGINT'));
  Atomics.wait(isReady, 0, 0, startTimeout);
  return () => thread.terminate();
}
