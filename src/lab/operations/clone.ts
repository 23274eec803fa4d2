// Clones the session of a created lab.

import type { Session } from '../session/session.ts';
import { SavedWorlds } from './worlds.ts';

/**
 * The original must have no running command and no injected faults.
 * @param seed without one, the clone continues as the original would
 * @throws ScenarioFailure if a property cannot carry over
 */
export function cloneSession(original: Session, clone: Session, seed: string | undefined): void {
  clone.continueFrom(original);
  clone.properties.continueFrom(original.properties);
  if (seed === undefined) return;
  clone.feature(SavedWorlds).reseed(seed);
  clone.reseed(seed);
}
