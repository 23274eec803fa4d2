// Copies a session: its world, and all that the session has observed of the run so far.

import { DataObserver } from '../observe/data/observer.ts';
import { copyFirstTasks } from '../observe/first-tasks.ts';
import { copyFailedTasks } from '../observe/forgotten-failures.ts';
import type { Session } from '../session/session.ts';
import { copyRestarts } from './idle-faults.ts';
import { addLateImage } from './late-images.ts';

/**
 * What a clone and a fork of a search both copy. Fibers cannot be copied, and the caller copies properties and faults.
 * @param copy a new session
 */
export function copySession(original: Session, copy: Session): void {
  copy.continueFrom(original);
  copyFirstTasks(original.swarm, copy.swarm);
  DataObserver.of(copy.swarm.world).continueFrom(DataObserver.of(original.swarm.world).history);
  copyFailedTasks(original.swarm, copy.swarm);
  copyRestarts(original, copy);
  for (const [name, world] of original.forks) copy.forks.set(name, world);
  for (const [name, seed] of original.forkSeeds) copy.forkSeeds.set(name, seed);
  for (const [name, value] of original.records) copy.records.set(name, value);
  for (const image of original.describedImages) copy.describedImages.add(image);
  for (const [image, describedAt] of original.lateImages) addLateImage(copy, image, describedAt);
  copy.unchecked = original.unchecked;
}

/**
 * Clones the session of a created lab. The original must have no running command and no injected faults.
 * @param seed without one, the clone continues as the original would
 * @throws ScenarioFailure if a property cannot carry over
 */
export function cloneSession(original: Session, clone: Session, seed: string | undefined): void {
  copySession(original, clone);
  clone.properties.continueFrom(original.properties);
  if (seed === undefined) return;
  for (const name of clone.forks.keys()) clone.forkSeeds.set(name, seed);
  clone.reseed(seed);
}
