// Tracks a session's checks: assertions and waits that have not succeeded, and refused `lab` commands of a script. Such
// a check fails the run unless the script tests its exit status, possibly much later, as in `wait $pid || ...`.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import type { Place, StatusCause } from '../bash/status-causes.ts';
import type { FailedVerdict } from '../properties/failure.ts';
import type { Session } from './session.ts';
import type { Terminal } from './terminal.ts';

export interface Check extends StatusCause {
  /**
   * An assertion is a `lab expect` or a `lab load --max-failed`. A wait is recorded once it has failed. An injected
   * fault may have caused a `refusal under faults`, as when it has moved the container that `lab kill` names.
   * So that kind counts as handled, until a run without faults has the same refusal.
   */
  readonly kind: 'assertion' | 'wait' | 'refusal' | 'refusal under faults';
  /** The command's name, such as `lab expect`. For a refusal, the whole command in quotes. */
  readonly command: string;
  /** Absent for a line that was typed. */
  readonly place: Place | undefined;
  /** `not tested` if it did not run to its end. */
  verdict: FailedVerdict;
  /** Virtual time, microseconds. */
  at: number;
  message: string;
  /**
   * Set if a condition was refused for an unknown name, and the script has treated it as false. Returns false once that
   * name exists, and the refusal then does not count.
   */
  isUnreadable?: () => boolean;
}

/** What a session knows about the assertions and waits of its workload, in all of its worlds. */
export class Checks {
  /** The assertions that have not succeeded, and the waits that have failed. */
  readonly open = new Set<Check>();
  /** When the workload last made an assertion, in microseconds of virtual time. */
  assertedAt: number | undefined;
  /** The latest `lab expect`, unless it held. `found` is absent if it is malformed or has an unknown name. */
  unmetExpectation:
    | { readonly words: readonly string[]; readonly isNegated: boolean; readonly found?: string }
    | undefined;
  /** These actions run before each `lab expect` with a built-in condition, to try out a fix. */
  readonly beforeExpect: BeforeExpect[] = [];
  /** The exemptions that `all settled with exemptions` has needed, by name. Undefined unless the test states it. */
  exemptions: Set<string> | undefined;

  /**
   * The assertions, waits and refusals that fail the run. Read them at the end of the run: until then an assertion may still
   * finish, or the script may test its exit status.
   */
  get failed(): readonly Check[] {
    return [...this.open].filter(({ isTested, isUnreadable }) => !isTested && isUnreadable?.() !== false);
  }
}

export type BeforeExpect = (words: readonly string[], isNegated: boolean) => Fiber<void> | undefined;

export interface OpenCheck {
  succeed(): void;
  /** @param isMalformed the check has a wrong flag or an unknown name, so it has tested nothing */
  fail(verdict: FailedVerdict, message: string, isMalformed?: boolean): void;
}

/**
 * Records a check as it begins, so that it does not pass if it is killed or is still running when the run ends.
 * @internal
 */
export function openCheck(name: string, session: Session, { place, followStatus }: Terminal): OpenCheck {
  const check: Check = {
    kind: name === 'wait' ? 'wait' : 'assertion',
    command: `lab ${name}`,
    place,
    verdict: 'not tested',
    at: session.swarm.world.now,
    message: 'it did not finish, so it was not tested',
    isTested: false,
  };
  session.checks.open.add(check);
  if (name !== 'wait') session.checks.assertedAt = check.at;
  followStatus?.(check);
  return {
    succeed: () => {
      session.checks.open.delete(check);
      // Forget the earlier, failed attempts of a polling loop.
      for (const other of session.checks.open)
        if (other.isTested && other.kind === check.kind && isOnSameLine(other, check))
          session.checks.open.delete(other);
      session.faults.noteAssertion();
      // `expectCondition` records a `lab expect`, with its condition.
      if (name === 'load') session.properties.assertions.add({ text: check.command });
    },
    fail: (verdict, message, isMalformed = false) => {
      const needsHandler = isMalformed && place !== undefined && !session.faults.hasInjected;
      Object.assign(check, { verdict, message, needsHandler, at: session.swarm.world.now });
    },
  };
}

/** Records that a script's `lab` command was refused. */
export function addRefusal(
  { command, place }: Pick<Check, 'command' | 'place'>,
  reason: string,
  remedy: string | undefined,
  session: Session,
): Check {
  const check: Check = {
    kind: session.faults.hasInjected ? 'refusal under faults' : 'refusal',
    command,
    place,
    verdict: 'not tested',
    at: session.swarm.world.now,
    message: remedy === undefined ? reason : `${reason.replace(/[^.?]$/, '$&.')} ${remedy}`,
    isTested: session.faults.hasInjected,
    needsHandler: true,
  };
  session.checks.open.add(check);
  return check;
}

export function isOnSameLine(
  { place: one }: Pick<Check, 'place'>,
  { place: other }: Pick<Check, 'place'>,
): boolean {
  return one?.file === other?.file && one?.line === other?.line;
}

/** Counts the failed assertions and waits that a script or a `catch` has handled, and that do not fail the run. */
export function handledFailures({ checks, properties }: Session): number {
  const handled = [...checks.open].filter(
    ({ kind, isTested }) => (kind === 'assertion' || kind === 'wait') && isTested,
  );
  return handled.length + properties.assertions.state.unmet.size;
}

export function checkText({ kind, command, place, message }: Check): string {
  const remedy = kind === 'wait' ? '. If the wait may fail, append "|| true"' : '';
  return `${place === undefined ? '' : `${place.file}: line ${place.line}: `}${command} failed: ${message}${remedy}`;
}
