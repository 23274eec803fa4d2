// Checks the invariants in each world of a session, and remembers those that could not be checked.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { watchInvariants, withUnchecked } from '../../simulation/invariants/harness/watch.ts';
import type { Feature } from './features.ts';

export class InvariantWatch implements Feature {
  /** Which invariants could not be checked, and why. Undefined if all were. */
  unchecked: string | undefined;

  watch(swarm: Swarm): void {
    watchInvariants(swarm, undefined, (text) => {
      this.unchecked = withUnchecked(this.unchecked, text);
    });
  }

  continueFrom(original: InvariantWatch): void {
    this.unchecked = original.unchecked;
  }
}
