// Ends a campaign or a search early, with what it has.

import process from 'node:process';

/** The longest timeout that Node.js accepts, milliseconds: 24 days. */
const maxTimeout = 2 ** 31 - 1;

export interface StopControl {
  readonly signal: AbortSignal;
  /** The process signal that interrupted the work, if any. */
  readonly received: () => NodeJS.Signals | undefined;
  readonly end: () => void;
}

/**
 * Stops the work after the runs in progress: on SIGINT, on SIGTERM, or when the time is up.
 *
 * @param time wall-clock milliseconds
 */
export function createStopControl(time?: number): StopControl {
  const stop = new AbortController();
  let received: NodeJS.Signals | undefined;
  const interrupt = (signal: NodeJS.Signals): void => {
    received = signal;
    stop.abort();
  };
  // A second Ctrl-C ends the process at once. `timeout` sends SIGTERM twice: to the process, and to its group.
  process.once('SIGINT', interrupt).on('SIGTERM', interrupt);
  const timer = time === undefined ? undefined : setTimeout(() => stop.abort(), Math.min(time, maxTimeout));
  return {
    signal: stop.signal,
    received: () => received,
    end: () => {
      process.off('SIGINT', interrupt).off('SIGTERM', interrupt);
      clearTimeout(timer);
    },
  };
}
