// Counts the runs that this process simulates.

import { Properties } from '../../../src/lab/properties/properties.ts';
import { Session } from '../../../src/lab/session/session.ts';

export interface Work {
  /** With those that only help to plan a search. */
  readonly runs: number;
  /** The runs that reached their verdict with the digest of an earlier verdict. */
  readonly repeatedRuns: number;
}

/** The action must make its runs one after the other. */
export async function countWork(action: () => Promise<unknown>): Promise<Work> {
  const { onWorldReplaced } = Session.prototype;
  const { finish } = Properties.prototype;
  const verdicts: (string | undefined)[] = [];
  let runs = 0;
  let current: Session | undefined;
  // The runner gives its session a `valueWatcher`, and then calls this method. Forks and deployments have none.
  Session.prototype.onWorldReplaced = function (...args) {
    if (this !== current && this.valueWatcher !== undefined) [runs, current] = [runs + 1, this];
    onWorldReplaced.apply(this, args);
  };
  Properties.prototype.finish = function (options) {
    finish.call(this, options);
    verdicts.push(current?.swarm.world.digest);
  };
  try {
    await action();
  } finally {
    Session.prototype.onWorldReplaced = onWorldReplaced;
    Properties.prototype.finish = finish;
  }
  return { runs, repeatedRuns: verdicts.length - new Set(verdicts).size };
}
