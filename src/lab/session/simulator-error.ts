// Messages for internal errors of the simulator. These are bugs in swarmlab, not user errors.

import { BrokenInvariant } from '../../simulation/invariants/harness/invariant.ts';
import { WorldError } from '../../simulation/sim/world.ts';
import { formatTime } from '../base/time.ts';
import type { Session } from './session.ts';

/** Whether the error leaves the world unusable. */
export function isSimulatorError(error: unknown): boolean {
  return error instanceof BrokenInvariant || error instanceof WorldError;
}

/** The message for a simulator error, with the causal chain for an invariant violation; otherwise undefined. */
export function simulatorErrorText(error: unknown, { swarm: { world } }: Session): string | undefined {
  if (error instanceof BrokenInvariant) {
    const causes = world.lastCauses.map((cause) => `\n  ${cause}`).join('');
    return `at ${formatTime(world.now)}: an invariant was violated, which is a bug in swarmlab: ${error.invariant} (${error.id}): ${error.details}${causes}`;
  }
  if (error instanceof WorldError)
    return `the simulation crashed, which is a bug in swarmlab: ${error.message}`;
  return undefined;
}
