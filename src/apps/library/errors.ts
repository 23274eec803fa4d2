// Builds the errors that the lab object of `createLab` throws. A test calls that object directly, with no scenario
// runner to print a report, so the error's message includes the report.

import {
  AssertionFailure,
  LimitFailure,
  Rejection,
  ScenarioFailure,
  WaitFailure,
} from '../../lab/base/failure.ts';
import { unmetConditions } from '../../lab/operations/conditions.ts';
import { propertyFailureText } from '../../lab/properties/failure.ts';
import type { Session } from '../../lab/session/session.ts';
import { guessNote, hasHiddenGuess, masked } from '../../tools/io/hiding/masks.ts';
import type { Row } from '../../tools/report/report.ts';
import { ViolationCauses } from '../../tools/run/violation-causes.ts';
import { causeRows, labReport, quorumRows } from './report.ts';

export class LabErrors {
  readonly #session: Session;
  readonly #setupLength: number;
  /** The report of the first violation. It is built at that moment, because the swarm keeps changing. */
  #report: string | undefined;
  /** Whether the caller has received the failures of the properties in the current world. */
  hasThrown = false;

  /** @param original the errors of the lab from which this lab was cloned */
  constructor(session: Session, original?: LabErrors) {
    this.#session = session;
    this.#setupLength = original ? original.#setupLength : session.swarm.world.journal.length;
    const causes = new ViolationCauses();
    causes.watch(session);
    session.properties.onFailure = (failure, probed) => {
      if (failure.verdict !== 'not tested')
        this.#report ??= this.#reportWith(
          causeRows(session, probed, (known) => causes.add(failure, known, session), failure),
        );
    };
    // Forget the violations of the replaced world, because the caller has already caught their errors.
    session.onWorldReplaced(() => {
      session.properties.forgetViolations();
      this.#report = undefined;
      this.hasThrown = false;
    }, /* isFirst */ true);
  }

  /** The error for the properties that have failed. */
  ofRun(text = this.#session.properties.failures.map(propertyFailureText).join('\n')): Error {
    this.hasThrown = true;
    const { thrown } = this.#session.properties;
    return new ScenarioFailure(
      this.#message(text, this.#report),
      thrown === undefined ? {} : { cause: thrown },
    );
  }

  /** Adds the seed and the report to the error of a failed command, wait or assertion, or of a reached limit. */
  complete(error: ScenarioFailure | Rejection): void {
    const session = this.#session;
    if (error instanceof Rejection) {
      // Put the report in the error's `cause`, because tests compare the message with docker's.
      const text = `at ${session.inspector.time}: the command failed`;
      const cause = new ScenarioFailure(this.#message(text, this.#reportWith(quorumRows(session.swarm))));
      cause.stack = String(cause);
      Object.defineProperty(error, 'cause', { value: cause, writable: true, configurable: true });
      if (error.remedy !== undefined) error.message += `\n${error.remedy}`;
    } else if ([WaitFailure, AssertionFailure, LimitFailure].some((kind) => error instanceof kind))
      error.message = this.#message(
        error.message,
        this.#reportWith(causeRows(session, unmetConditions.get(error))),
      );
  }

  #reportWith(causes: readonly Row[]): string {
    return labReport(this.#session.swarm, this.#setupLength, causes);
  }

  #message(text: string, report: string | undefined): string {
    const seeds = this.#session.seeds.join(', cloned with seed ');
    const lines = [masked(`${text} (seed ${seeds})`)].concat(report ?? []);
    // Add the note about masked values here: the report may have been masked earlier, and each lab has its own values.
    return lines.concat(hasHiddenGuess() ? guessNote : []).join('\n');
  }
}
