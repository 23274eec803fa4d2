// Runs a test once, and gives each of its properties a verdict with its cause or its recovery time.

import type { CheckedRun } from '../campaign/check-test.ts';
import { checkSubject, type Subject } from '../campaign/random-run.ts';
import { blockingTaskError, convergenceBlocker } from '../observe/blockers.ts';
import { quorumProbe } from '../properties/conditions/quorum.ts';
import type { FailedVerdict, PropertyFailure } from '../properties/failure.ts';
import type { Test } from '../run/test.ts';
import { timeText } from '../session/faults/schedule.ts';
import type { Session } from '../session/session.ts';

export interface Failure {
  readonly verdict: FailedVerdict;
  readonly at: number;
  readonly cause: string;
}

/** `recovery` is the longest outage since the fault, in microseconds. */
export type Verdict = { readonly verdict: 'held'; readonly recovery: number } | Failure;

/** The property of a workload that makes assertions after `lab faults begin`. */
export const assertions = 'the workload and its assertions succeed';

export interface JudgedRun {
  readonly checked: CheckedRun;
  /** Why the workload did not reach its end, if no violation is the reason. */
  readonly workloadFailure: string | undefined;
  readonly failedAssertion: Failure | undefined;
  /** @param property its text, or `assertions` */
  verdictOf(property: string): Verdict;
}

export async function judgeRun(subject: Subject, test: Pick<Test, 'seed' | 'faults'>): Promise<JudgedRun> {
  const causes = new Map<PropertyFailure, string>();
  let wasOverdue = false;
  const isOverdue = (session: Session): boolean => {
    wasOverdue ||= subject.isOverdue?.(session) === true;
    return wasOverdue;
  };
  // The swarm goes on changing after a violation, so the cause is read at once. Each failure has a story line.
  const onSession = (session: Session): void =>
    void session.listen(() => {
      for (const failure of session.properties.failures)
        if (!causes.has(failure)) causes.set(failure, causeOf(failure, session));
    });
  const checked = await checkSubject({ ...subject, isOverdue }, test, { onSession });
  const { session, failure, error, location } = checked.run;
  const { properties, faults, swarm } = session;
  const [assertion] = session.failedAssertions;
  const failedAssertion = assertion && {
    verdict: assertion.verdict,
    at: assertion.at,
    cause: assertion.message,
  };
  const message = wasOverdue ? 'it still waits long after the fault' : failure?.message;
  const workloadFailure = message && (location === undefined ? message : `${location}: ${message}`);
  const notTested = (cause: string): Failure => ({ verdict: 'not tested', at: swarm.world.now, cause });
  const verdictOf = (property: string): Verdict => {
    const failed = properties.failures.find(({ promise }) => promise === property);
    if (failed !== undefined)
      return {
        verdict: failed.verdict ?? 'violated',
        at: failed.at,
        cause: causes.get(failed) ?? failed.found,
      };
    if (error !== undefined) return notTested(error instanceof Error ? error.message : String(error));
    if (property === assertions) {
      if (failedAssertion !== undefined) return failedAssertion;
      // The assertions of a scenario throw, and those after a failed line never run.
      if (workloadFailure !== undefined)
        return { verdict: 'violated', at: checked.run.workloadEnd, cause: workloadFailure };
      return properties.endsRun
        ? notTested('a violation ended the run first')
        : { verdict: 'held', recovery: 0 };
    }
    const results = properties.results.filter(({ text }) => text === property);
    if (results.length === 0) return notTested('the workload ended before it stated the property');
    const faultAt = (faults.beganAt ?? 0) + (faults.schedule.faults[0]?.start ?? Number.POSITIVE_INFINITY);
    const outages = results.flatMap((result) => result.outages);
    const lengths = outages.map(({ from, to = from }) => (to > faultAt ? to - from : 0));
    return { verdict: 'held', recovery: Math.max(0, ...lengths) };
  };
  return { checked, workloadFailure, failedAssertion, verdictOf };
}

/** What was observed, and for a service what keeps Swarm from restoring it. */
function causeOf({ promise, found, verdict }: PropertyFailure, { swarm, properties, lab }: Session): string {
  const { service, within = 0 } = properties.results.find(({ text }) => text === promise) ?? {};
  if (service === undefined || within === 0 || verdict === 'not tested') return found;
  const quorum = quorumProbe(swarm);
  if (!quorum.holds()) return `${found}, and without a quorum no task is replaced: ${quorum.found()}`;
  const blocker =
    convergenceBlocker(swarm, service) ?? blockingTaskError(swarm, service, (name) => lab.converged(name));
  if (blocker !== undefined) return found.includes(blocker) ? found : `${found}: ${blocker}`;
  return `${found}, and the limit of ${timeText(within)} is over`;
}
