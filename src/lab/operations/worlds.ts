// Operations that save a copy of a world, and restore it.

import { text } from '../base/validate.ts';
import type { Feature } from '../session/features.ts';
import type { Session } from '../session/session.ts';

interface SavedWorld {
  readonly text: string;
  /** The seed with which the world continues. Set in a clone with a new seed, for worlds saved before the cloning. */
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

/** @param read returns the saved session if no fork has the name */
export function loadWorld(session: Session, name: string, read: (name: string) => string): void {
  text('the world to load', name);
  const saved = session.feature(SavedWorlds).byName.get(name);
  session.load(saved?.text ?? read(name));
  if (saved?.seed !== undefined) session.reseed(saved.seed);
}
