// Abandons the runs of this process after Ctrl-C. An abandoned run throws, so it is neither a pass nor a failure. The
// error comes from a watcher of the world, so `finally` blocks run and no write is left half done. Code that turns an
// error into a verdict must let this error pass.

import type { SwarmWorld } from '../../simulation/cluster/types.ts';

/** Not a `ScenarioFailure`, which a search would treat as an error in the user's test. */
export class RunAbandoned extends Error {
  override readonly message = 'the run was interrupted by SIGINT';
}

const eventsPerCheck = 256;

let isDue: (() => boolean) | undefined;
let isAbandoned = false;
let onAbandoned: () => void;

/** Resolves when the runs are abandoned. */
export const abandonment = new Promise<undefined>((resolve) => {
  onAbandoned = () => resolve(undefined);
});

/** Abandons the runs in progress, and every later run. */
export function abandonRuns(): void {
  isAbandoned = true;
  onAbandoned();
}

/** Abandons the runs once `condition` is true. Each later run polls it, because a run is synchronous. */
export function abandonRunsWhen(condition: () => boolean): void {
  isDue = condition;
}

export function throwIfAbandoned(): void {
  if (isAbandoned) throw new RunAbandoned();
}

/** Makes every event of the world throw once the runs are abandoned. */
export function watchForAbandonment(world: SwarmWorld): void {
  if (isDue === undefined) return;
  world.watch({
    event: () => {
      if (world.handled % eventsPerCheck === 0 && isDue?.()) abandonRuns();
      throwIfAbandoned();
    },
  });
}

/** @returns undefined if a run of the work was abandoned */
export async function unlessAbandoned<R>(work: Promise<R>): Promise<R | undefined> {
  try {
    return await work;
  } catch (error) {
    if (error instanceof RunAbandoned) return undefined;
    throw error;
  }
}
