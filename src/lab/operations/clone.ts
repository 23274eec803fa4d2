// Clones the session of a created lab: its world, and all that the session has observed of the run so far.

import { copyFirstTasks } from '../observe/first-tasks.ts';
import { copyFailedTasks } from '../observe/forgotten-failures.ts';
import type { Session } from '../session/session.ts';
import { copyRestarts } from './idle-faults.ts';

/**
 * The original must have no running command and no injected faults, because fibers cannot be copied.
 * @param clone a new session
 * @param seed without one, the clone continues as the original would
 * @throws ScenarioFailure if a property cannot carry over
 */
export function cloneSession(original: Session, clone: Session, seed: string | undefined): void {
  clone.continueFrom(original);
  copyFirstTasks(original.swarm, clone.swarm);
  copyFailedTasks(original.swarm, clone.swarm);
  copyRestarts(original, clone);
  for (const [name, world] of original.forks) {
    clone.forks.set(name, world);
    const forkSeed = seed ?? original.forkSeeds.get(name);
    if (forkSeed !== undefined) clone.forkSeeds.set(name, forkSeed);
  }
  for (const image of original.describedImages) clone.describedImages.add(image);
  clone.heldCount = original.heldCount;
  clone.unchecked = original.unchecked;
  clone.properties.continueFrom(original.properties);
  if (seed !== undefined) clone.reseed(seed);
}
