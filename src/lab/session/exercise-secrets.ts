// What a session hides from a learner during an exercise, so that the learner has to find the fault.

import { ScenarioFailure } from '../base/failure.ts';
import type { Feature } from './features.ts';

export class ExerciseSecrets implements Feature {
  readonly isAboutWorld = true;
  /** Whether the commands that have set up this world are hidden. */
  isPastConcealed = false;
  /** While `refusal` is set, a request for an explanation fails with that message. Copies share this object. */
  explanations: { refusal?: string | undefined } = {};

  continueFrom(original: ExerciseSecrets): void {
    this.isPastConcealed = original.isPastConcealed;
    this.explanations = original.explanations;
  }

  /** @throws ScenarioFailure while nothing may be explained */
  requireExplanations(): void {
    if (this.explanations.refusal !== undefined) throw new ScenarioFailure(this.explanations.refusal);
  }
}
