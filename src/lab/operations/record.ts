// Records a named number from the user's script, which `swarmlab run` prints and compares.

import { ScenarioFailure } from '../base/failure.ts';
import { number, text } from '../base/validate.ts';
import type { Feature } from '../session/features.ts';
import type { Session } from '../session/session.ts';

/** The numbers that the script has recorded, in all worlds of the session. */
export class Records implements Feature {
  readonly byName = new Map<string, number>();

  continueFrom(original: Records): void {
    for (const [name, value] of original.byName) this.byName.set(name, value);
  }
}

/** @throws ScenarioFailure if the name is empty, or the value is not a finite number */
export function record(session: Session, name: string, value: number): void {
  text('the name of a record', name);
  if (name.trim() === '') throw new ScenarioFailure('a record needs a name, such as deploy');
  number(`the value of ${name}`, value);
  if (!Number.isFinite(value)) throw new ScenarioFailure(`the value of ${name} must be finite, not ${value}`);
  session.feature(Records).byName.set(name, value);
}
