// The cause of a violation, in one sentence.

import { blockingTaskError, convergenceBlocker } from '../../lab/observe/blockers.ts';
import { quorumProbe } from '../../lab/properties/conditions/quorum.ts';
import type { PropertyFailure } from '../../lab/properties/failure.ts';
import { timeText } from '../../lab/session/faults/schedule.ts';
import type { Session } from '../../lab/session/session.ts';

/** What was observed, and for a service what keeps Swarm from restoring it. */
export function causeOf(
  { promise, found, verdict }: PropertyFailure,
  { swarm, properties, lab }: Session,
): string {
  const { service, within = 0 } = properties.results.find(({ text }) => text === promise) ?? {};
  if (service === undefined || within === 0 || verdict === 'not tested') return found;
  const quorum = quorumProbe(swarm);
  if (!quorum.holds()) return `${found}, and without a quorum no task is replaced: ${quorum.found()}`;
  const blocker =
    convergenceBlocker(swarm, service) ?? blockingTaskError(swarm, service, (name) => lab.converged(name));
  if (blocker !== undefined) return found.includes(blocker) ? found : `${found}: ${blocker}`;
  return `${found}, and the limit of ${timeText(within)} is over`;
}
