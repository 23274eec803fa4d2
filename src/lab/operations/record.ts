// Records a figure of the user's own, which `swarmlab run` prints and compares.

import { ScenarioFailure } from '../base/failure.ts';
import { number, text } from '../base/validate.ts';
import type { Session } from '../session/session.ts';

/** @throws ScenarioFailure if the name is empty, or the value is not a finite number */
export function record({ records }: Session, name: string, value: number): void {
  text('the name of a record', name);
  if (name.trim() === '') throw new ScenarioFailure('a record needs a name, such as deploy');
  number(`the value of ${name}`, value);
  if (!Number.isFinite(value)) throw new ScenarioFailure(`the value of ${name} must be finite, not ${value}`);
  records.set(name, value);
}
