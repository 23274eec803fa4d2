// Violations during updates: whether a good image is rolled out without an outage, and a bad one is contained.

import { isOutOfAddresses } from '../../project/deploy/task-error.ts';
import { hasHealthCheck, type StackService, startsFirst } from '../../project/services/services.ts';
import { isReadyWhenRunning } from '../../project/services/timing.ts';
import { seconds } from '../report/format.ts';
import { hasUpdateEnded } from '../trials/service-observer.ts';
import { badTag } from '../trials/trials.ts';
import { badReleaseGuess, healthCheckGuess, roomGuess, startupGuess } from './guesses.ts';
import { asksForContinuity, mayRestart, outageLimit, outageOf } from './outage.ts';
import { networkFull } from './start.ts';
import {
  blocked,
  type Judgement,
  notApplicable,
  type Reason,
  type Subject,
  type Violation,
} from './violation.ts';

const updateConfig = ['deploy', 'update_config'];

export function goodUpdate(subject: Subject): Judgement {
  const { trial, seen, took } = subject;
  if (trial.group !== 'new image' && trial.group !== 'leader lost during an update') return undefined;
  if (seen.update === undefined) return { reason: 'the update did not start' };
  // What the service does without that machine is judged in the trials that only lose a machine.
  if (trial.group !== 'new image' && seen.shortfall !== undefined && seen.shortfall.pending > 0)
    return notApplicable('no other machine can run its task, so the update waits for the lost one');
  const violation = trial.group === 'new image' ? (incomplete(subject) ?? outage(subject)) : undefined;
  // Swarm stops an update whose new task is lost with its machine. `recovery` judges what runs afterwards.
  if (violation !== undefined || hasUpdateEnded(seen)) return violation;
  return { reason: `the update was still in progress after ${seconds(took)}` };
}

/** An update that is only slow has no task that waits for a machine. */
function incomplete(subject: Subject): Violation | undefined {
  const { service, seen } = subject;
  const { update, shortfall, rejection } = seen;
  const stuck = { name: 'update-stuck', promise: 'change' } as const;
  if (update === 'completed') return undefined;
  if (update !== 'updating') {
    const ending = update === 'paused' ? 'pauses' : 'is rolled back';
    const breaks = `the update of ${service.name} ${ending} although the image works`;
    return { ...stuck, breaks, why: rejection || 'a new task fails', cause: updateConfig };
  }
  const error = shortfall?.pendingError ?? '';
  if (error === '') return undefined;
  const breaks = `the update of ${service.name} never finishes`;
  if (isOutOfAddresses(error)) return { ...stuck, breaks, ...networkFull(error, subject.swarm) };
  const guesses = roomGuess(subject, stuck.name, error);
  return startsFirst(service)
    ? {
        ...stuck,
        breaks,
        guesses,
        why: `start-first needs room for a new task beside the old one: ${error}`,
        cause: [...updateConfig, 'order'],
      }
    : {
        ...stuck,
        breaks,
        guesses,
        why: `the new task cannot be scheduled: ${error}`,
        cause: ['deploy', 'placement'],
      };
}

function outage(subject: Subject): Violation | undefined {
  const { service, seen } = subject;
  const { name, needsZeroDowntime } = service;
  const { requests, downtime } = seen;
  const lost = outageOf(subject) ?? (needsZeroDowntime ? downtime : 0);
  const reason = lost > 0 && asksForContinuity(service) ? whyLost(subject, lost) : undefined;
  if (reason === undefined) return undefined;
  const lacks = service.role === 'quorum member' ? 'has no quorum' : 'is down';
  return {
    name: 'update-loses',
    promise: 'change',
    ...reason,
    ...(lost === requests?.lostSeconds
      ? { breaks: `${name} loses ${seconds(lost)} of requests during an update`, measured: requests }
      : { breaks: `${name} ${lacks} for ${seconds(lost)} during an update` }),
  };
}

/**
 * What the file lacks; undefined if the outage is tolerated. A startup time that is only assumed gives the length of
 * an outage, and is not compared with a limit.
 */
function whyLost(subject: Subject, lost: number): Reason | undefined {
  const { service } = subject;
  const { respondsAfter, stated } = service.profile;
  // The replicas of a single writer do not stand in for each other, which is a finding of its own.
  const stopped =
    service.role !== 'single writer' || service.needsZeroDowntime ? allStoppedFirst(service) : undefined;
  if (stopped !== undefined) return stopped;
  const isAssumed = stated.respondsAfter === undefined;
  const isTooLong = lost > outageLimit(subject);
  if (isReadyWhenRunning(service))
    return isTooLong && hasHealthCheck(service)
      ? {
          why: 'old replicas stop before the new ones respond',
          cause: updateConfig,
          guesses: startupGuess(service),
        }
      : undefined;
  if (isAssumed ? mayRestart(service) : !isTooLong) return undefined;
  const responds = isAssumed ? 'is assumed to respond' : 'responds';
  const reason = withoutHealthCheck(
    service,
    `a new container counts as ready at once, but ${responds} only after ${respondsAfter}`,
  );
  return reason && { ...reason, guesses: [...(reason.guesses ?? []), ...startupGuess(service)] };
}

/** Undefined if an old replica runs while the first new one starts. Only then can a health check help. */
export function allStoppedFirst(service: StackService): Reason | undefined {
  const { spec, replicas } = service;
  const { parallelism = 1 } = spec.update ?? {};
  if (startsFirst(service) || (parallelism !== 0 && parallelism < replicas)) return undefined;
  return replicas === 1
    ? { why: 'its only replica is stopped before the new one starts', cause: [...updateConfig, 'order'] }
    : { why: 'all replicas are stopped at the same time', cause: [...updateConfig, 'parallelism'] };
}

/** Undefined if the service has a health check. */
function withoutHealthCheck(service: StackService, consequence: string): Reason | undefined {
  if (hasHealthCheck(service)) return undefined;
  const isDisabled = service.spec.task.container.healthCheck?.test[0] === 'NONE';
  return {
    why: `the stack file ${isDisabled ? 'disables the' : 'defines no'} health check, so ${consequence}`,
    guesses: healthCheckGuess(service),
    cause: ['healthcheck'],
  };
}

export function badUpdate(subject: Subject): Judgement {
  const { service, trial, seen } = subject;
  if (trial.group !== 'bad image') return undefined;
  const { requests, readyImages, update } = seen;
  if (update === undefined) return { reason: 'the update did not start' };
  const isDown = readyImages.every((image) => image.includes(badTag));
  if (!isDown && update === 'updating')
    return (seen.shortfall?.pending ?? 0) > 0
      ? blocked('the update waits for room')
      : { reason: 'the update did not finish' };
  // The report notes how long such a service would be down.
  if (isBadReleaseTolerated(service)) return undefined;
  const isRolledBack = update.startsWith('rollback');
  // Without a health check, a replica in a crash loop gets its share of the requests each time it starts.
  const keepsFailing = !isRolledBack && seen.backAfter === undefined && !hasHealthCheck(service);
  const losesRequests =
    requests !== undefined && (keepsFailing || requests.lostSeconds > outageLimit(subject));
  if (!isDown && !losesRequests) return undefined;
  return {
    name: 'bad-image-spreads',
    promise: 'change',
    breaks: isDown
      ? `a bad image takes ${service.name} down until you roll back`
      : `${service.name} loses ${isRolledBack ? `${seconds(requests?.lostSeconds ?? 0)} of requests before a bad image is rolled back` : 'requests to a bad image until you roll back'}`,
    ...whySpreads(service),
    ...(requests && { measured: requests }),
  };
}

/** The releases of well-known images work. For others, the file has to ask for more than a rollback by hand. */
function isBadReleaseTolerated(service: StackService): boolean {
  const { releasesWork, stated } = service.profile;
  return releasesWork || (!asksForContinuity(service) && stated.releasesWork === undefined);
}

function whySpreads(service: StackService): Reason {
  // The file itself says to go on with a release that fails.
  if (service.spec.update?.failureAction === 'continue')
    return {
      why: 'the update continues although the new tasks fail',
      cause: [...updateConfig, 'failure_action'],
    };
  const { guesses = [], ...reason } = allStoppedFirst(service) ??
    withoutHealthCheck(service, 'each new container counts as healthy as soon as it starts') ?? {
      why: 'old replicas stop before the new ones have proved to be healthy',
      cause: updateConfig,
    };
  return { ...reason, guesses: [...guesses, ...badReleaseGuess(service)] };
}
