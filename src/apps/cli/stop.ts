// Stops a campaign, a search or a server on a signal or at a time limit, so that it can still report results.

import process from 'node:process';

/** The longest timeout that Node.js accepts, milliseconds: 24 days. */
const maxTimeout = 2 ** 31 - 1;

export interface StopControl {
  readonly signal: AbortSignal;
  /** The process signal that interrupted the work, if any. */
  readonly received: () => NodeJS.Signals | undefined;
  /** Also stops the work after this wall-clock time, in milliseconds. */
  readonly stopAfter: (time: number) => void;
  readonly end: () => void;
}

/** Stops the work after the runs in progress: on SIGINT, on SIGTERM, or when the time is up. */
export function createStopControl(): StopControl {
  const stop = new AbortController();
  let received: NodeJS.Signals | undefined;
  const interrupt = (signal: NodeJS.Signals): void => {
    received = signal;
    stop.abort();
  };
  // A second Ctrl-C ends the process at once. `timeout` sends SIGTERM twice: to the process, and to its group.
  process.once('SIGINT', interrupt).on('SIGTERM', interrupt);
  let timer: NodeJS.Timeout | undefined;
  return {
    signal: stop.signal,
    received: () => received,
    stopAfter: (time) => {
      timer = setTimeout(() => stop.abort(), Math.min(time, maxTimeout));
    },
    end: () => {
      process.off('SIGINT', interrupt).off('SIGTERM', interrupt);
      clearTimeout(timer);
    },
  };
}
