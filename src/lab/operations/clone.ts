// Copies a session into a new one, to clone a lab from `createLab`.

import type { Session } from '../session/session.ts';
import { SavedWorlds } from './worlds.ts';

/**
 * The original must have no running command and no injected faults.
 * @param seed the clone's new seed. If undefined, the clone continues exactly as the original would.
 * @throws ScenarioFailure if a property cannot carry over
 */
export function cloneSession(original: Session, clone: Session, seed: string | undefined): void {
  clone.continueFrom(original);
  clone.properties.continueFrom(original.properties);
  if (seed === undefined) return;
  clone.feature(SavedWorlds).reseed(seed);
  clone.reseed(seed);
}
