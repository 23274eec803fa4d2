// Operations that keep a copy of a world, and go back to it.

import { text } from '../base/validate.ts';
import type { Feature } from '../session/features.ts';
import type { Session } from '../session/session.ts';

interface SavedWorld {
  readonly text: string;
  /** In a clone with a seed, a world that is older than the clone continues with that seed. */
  readonly seed?: string;
}

/** The worlds that `lab fork` has saved. */
export class SavedWorlds implements Feature {
  readonly byName = new Map<string, SavedWorld>();

  continueFrom(original: SavedWorlds): void {
    for (const [name, world] of original.byName) this.byName.set(name, world);
  }

  reseed(seed: string): void {
    for (const [name, { text }] of this.byName) this.byName.set(name, { text, seed });
  }
}

export function fork(session: Session, name: string): void {
  text('the name of a fork', name);
  session.feature(SavedWorlds).byName.set(name, { text: session.save() });
}

/** @param read gives the saved session if no fork has the name */
export function loadWorld(session: Session, name: string, read: (name: string) => string): void {
  text('the world to load', name);
  const saved = session.feature(SavedWorlds).byName.get(name);
  session.load(saved?.text ?? read(name));
  if (saved?.seed !== undefined) session.reseed(saved.seed);
}
