// Operations that keep a copy of a world, and go back to it.

import { text } from '../base/validate.ts';
import type { Session } from '../session/session.ts';

export function fork(session: Session, name: string): void {
  text('the name of a fork', name);
  session.forks.set(name, session.save());
  session.forkSeeds.delete(name);
}

/** @param read gives the saved session if no fork has the name */
export function loadWorld(session: Session, name: string, read: (name: string) => string): void {
  text('the world to load', name);
  session.load(session.forks.get(name) ?? read(name));
  const seed = session.forkSeeds.get(name);
  if (seed !== undefined) session.reseed(seed);
}
