// The one standard for outages. What a service may lose depends on its program and its data, and never on its
// update order or its number of replicas, so the more available of two setups never gets the worse verdict.

import { parseDuration, second } from '../../model/duration.ts';
import { badImageLifetime } from '../deploy-lines.ts';
import type { StackService } from '../services.ts';
import { restartTime, startupTime } from '../timing.ts';
import type { Subject } from './violation.ts';

/** What any update may lose, in seconds of requests. */
const maxUpdateLoss = 2;
/** A program that responds in less time than this can simply be restarted. */
const quickStartup = 5 * second;
/** The seconds that swarm adds to a restart: it removes the old task from the network, and probes the new one. */
const swarmDelay = 10;
/** The seconds that swarm may take to notice a lost machine, elect a leader and schedule a replacement. */
export const replacementTime = 120;

/** The seconds of failed requests or, for a cluster, without a quorum. Undefined if neither is observed. */
export function outageOf({ service: { role, replicas, probe }, seen }: Subject): number | undefined {
  if (role !== 'quorum member') return seen.requests?.lostSeconds;
  // The clients of a cluster know all of its members.
  const lostRequests = probe?.kind === 'dependency' ? undefined : seen.requests?.lostSeconds;
  return replicas > 2 ? Math.max(seen.downtime, lostRequests ?? 0) : lostRequests;
}

/** The longest outage that the service may have in the trial, in seconds. */
export function outageLimit({ service, trial }: Subject): number {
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

/** Whether an update may cost one restart: that is brief, or the new container cannot run beside the old one. */
export function mayRestart(service: StackService): boolean {
  const { profile, role, storage, spec, replicas } = service;
  const hasOnlyCopy = profile.needsVolume && replicas === 1;
  return (
    startupTime(service) < quickStartup ||
    hasOnlyCopy ||
    profile.writer === 'single' ||
    role === 'quorum member' ||
    storage.some(({ holdsData }) => holdsData) ||
    service.usesHostNetwork ||
    (spec.endpoint?.ports.some(({ publishMode }) => publishMode === 'host') ?? false)
  );
}
