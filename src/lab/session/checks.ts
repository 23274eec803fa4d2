// The assertions and waits of a session that have not succeeded. Such a check counts unless the script tests its
// exit status, which it may do much later, as in `wait $pid || ...`.

import type { Place, StatusCause } from '../bash/status-causes.ts';
import type { FailedVerdict } from '../properties/failure.ts';
import type { Session } from './session.ts';
import type { Terminal } from './terminal.ts';

/** A `lab expect`, a `lab load --max-failed` or a `lab wait`. */
export interface Check extends StatusCause {
  /** Such as `lab expect`. */
  readonly command: string;
  /** Absent for a line that was typed. */
  readonly place: Place | undefined;
  /** `not tested` if it did not run to its end. */
  verdict: FailedVerdict;
  /** Virtual time, microseconds. */
  at: number;
  message: string;
}

export interface OpenCheck {
  succeed(): void;
  fail(verdict: FailedVerdict, message: string): void;
}

/** Records a check as it begins, so that one that is killed, or still runs when the run ends, does not pass. */
export function openCheck(name: string, session: Session, { place, followStatus }: Terminal): OpenCheck {
  const check: Check = {
    command: `lab ${name}`,
    place,
    verdict: 'not tested',
    at: session.swarm.world.now,
    message: 'it did not finish, so it was not tested',
    isTested: false,
  };
  session.openChecks.add(check);
  if (name !== 'wait') session.assertedAt = check.at;
  followStatus?.(check);
  return {
    succeed: () => {
      session.openChecks.delete(check);
      session.faults.noteAssertion();
      // `expectCondition` records a `lab expect`, with its condition.
      if (name === 'load') session.properties.assertions.add({ text: check.command });
    },
    fail: (verdict, message) => Object.assign(check, { verdict, message, at: session.swarm.world.now }),
  };
}

export function checkText({ command, place, message }: Check): string {
  return `${place === undefined ? '' : `${place.file}: line ${place.line}: `}${command} failed: ${message}`;
}
