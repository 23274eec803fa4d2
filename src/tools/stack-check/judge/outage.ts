// Defines how the stack check measures an outage, and how long one may last. Every service is measured in the same way.
// Its stack file decides whether an outage during an update is a finding or only a note.

import { parseDuration, second } from '../../../simulation/model/duration.ts';
import {
  hasHostPort,
  needsExclusiveAccess,
  type StackService,
  startsFirst,
} from '../../project/services/services.ts';
import { restartTime } from '../../project/services/timing.ts';
import { badImageLifetime } from '../trials/trials.ts';
import type { ServiceTrial } from './violation.ts';

/** The outage of requests that any update may have, in seconds. */
const maxUpdateLoss = 2;
/** The seconds that swarm adds to a restart: it removes the old task from the network, and probes the new one. */
const swarmDelay = 10;
/** The seconds that swarm may take to notice a lost machine, elect a leader and schedule a replacement. */
export const replacementTime = 120;

/** The seconds of the longest outage of requests or, for a cluster, without a quorum. Undefined if neither is observed. */
export function outageOf({ service: { role, replicas, probe }, seen }: ServiceTrial): number | undefined {
  if (role !== 'quorum member') return seen.requests?.silence;
  // The clients of a cluster know all of its members.
  const lostRequests = probe?.kind === 'dependency' ? undefined : seen.requests?.silence;
  return replicas > 2 ? Math.max(seen.downtime, lostRequests ?? 0) : lostRequests;
}

/** The longest outage that the service may have in the trial, in seconds. */
export function outageLimit({ service, trial }: ServiceTrial): number {
  const restart = restartTime(service) / second + swarmDelay;
  switch (trial.group) {
    case 'new image':
      return mayRestart(service) ? restart : maxUpdateLoss;
    case 'bad image':
      // The second restart is the rollback.
      return mayRestart(service) ? 2 * restart + parseDuration(badImageLifetime) / second : maxUpdateLoss;
    case 'leader lost during an update':
      return replacementTime + 2 * restart;
    default:
      return replacementTime + restart;
  }
}

/** Whether an update may cost one restart, because no other container can take the requests meanwhile. */
export function mayRestart(service: StackService): boolean {
  const isAlone = service.replicas === 1 && !startsFirst(service);
  // Replicas without a mount for their data share no files.
  const areIndependent =
    service.role === 'single writer' &&
    service.replicas > 1 &&
    !service.storage.some(({ holdsData }) => holdsData);
  return (
    !service.needsZeroDowntime &&
    (isAlone || (needsExclusiveAccess(service) && !areIndependent) || hasHostPort(service))
  );
}

/** Whether the user's files ask that the service keeps running during an update. */
export function asksForContinuity(service: StackService): boolean {
  const { spec, replicas, probe, profile, role } = service;
  // Most global services are agents, which serve only their own machine.
  const isAgent =
    spec.mode.kind === 'global' &&
    (probe === undefined ||
      probe.kind === 'dependency' ||
      (profile.kind !== undefined && role === 'stateless'));
  return service.needsZeroDowntime || (!isAgent && (replicas > 1 || startsFirst(service)));
}
