// Builds the errors of a created lab. No runner stands between such a lab and its test, so the error has the report.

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
  /** The report of the first violation. The swarm goes on changing, so it is written at once. */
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
    // The caller has caught the violations of the former world.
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

  /** Adds the seed and the report to the error of a call, unless the call itself was wrong. */
  complete(error: ScenarioFailure | Rejection): void {
    const session = this.#session;
    if (error instanceof Rejection) {
      // Tests compare the message with docker's, so the report is its cause.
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
    // The report may have been masked earlier, and the values are those of this lab alone.
    return lines.concat(hasHiddenGuess() ? guessNote : []).join('\n');
  }
}
