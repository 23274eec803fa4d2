// Violations during updates: whether a good image is rolled out without an outage, and a bad one is contained.

import { parseDuration, second } from '../../model/duration.ts';
import { seconds } from '../report/format.ts';
import { definesHealthCheck, type StackService, startsFirst } from '../services.ts';
import { isOutOfAddresses } from '../task-error.ts';
import { badTag } from '../trials.ts';
import { hasUpdateEnded, missingPath } from './recovery.ts';
import { networkFull } from './start.ts';
import { blocked, type Judgement, notApplicable, type Subject, type Violation } from './violation.ts';

/** The most that an update may lose, in seconds of requests. */
const maxLostSeconds = 5;
/** The same limit if the leader is lost during the update. */
const maxLostSecondsLeaderless = 10;

/** The limit for a slow image without a health check, which loses about its startup time in every update. */
const maxLostSecondsUnchecked = 2;

const updateConfig = ['deploy', 'update_config'];

export function goodUpdate(subject: Subject): Judgement {
  const { trial, seen, took } = subject;
  if (trial.group !== 'new image' && trial.group !== 'leader lost during an update') return undefined;
  if (seen.update === undefined) return { reason: 'the update did not start' };
  // What the service does without that machine is judged in the trials that only lose a machine.
  if (trial.group !== 'new image' && seen.shortfall !== undefined && seen.shortfall.pending > 0)
    return notApplicable('no other machine can run its task, so the update waits for the lost one');
  const violation = (trial.group === 'new image' ? incomplete(subject) : undefined) ?? outage(subject);
  // Swarm stops an update whose new task is lost with its machine. `recovery` judges what runs afterwards.
  if (violation !== undefined || hasUpdateEnded(seen)) return violation;
  return { reason: `the update was still in progress after ${seconds(took)}` };
}

/** Downtime is expected with a single replica, unless the user has asked for start-first. */
function expectsDowntime(service: StackService): boolean {
  return service.replicas < 2 && !startsFirst(service);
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
    const why = rejection || 'a new task fails';
    const missing = missingPath(subject);
    if (missing === undefined) return { ...stuck, breaks, why, cause: updateConfig };
    return { ...missing, breaks: `${missing.breaks}, so its update ${ending}` };
  }
  const error = shortfall?.pendingError ?? '';
  if (error === '') return undefined;
  const breaks = `the update of ${service.name} never finishes`;
  if (isOutOfAddresses(error)) return { ...stuck, breaks, ...networkFull(error) };
  return startsFirst(service)
    ? {
        ...stuck,
        breaks,
        why: `start-first needs room for a new task beside the old one: ${error}`,
        cause: [...updateConfig, 'order'],
      }
    : { ...stuck, breaks, why: `the new task cannot be scheduled: ${error}`, cause: ['deploy', 'placement'] };
}

function outage(subject: Subject): Violation | undefined {
  const { service, trial, seen } = subject;
  const { requests, downtime } = seen;
  const { name, role, replicas, probe, profile } = service;
  const isLeaderLost = trial.group !== 'new image';
  const limit = isLeaderLost ? maxLostSecondsLeaderless : updateLimit(service);
  const loses = { name: 'update-loses', promise: 'change' } as const;
  // No update order protects a single replica from the loss of its machine.
  if (expectsDowntime(service) || (isLeaderLost && replicas < 2)) return undefined;
  if (role === 'quorum member' && replicas > 2 && downtime > limit)
    return {
      ...loses,
      ...whyLost(subject, downtime),
      breaks: `${name} has no quorum for ${seconds(downtime)} during an update`,
    };
  // The clients of a cluster know all of its members.
  if (role === 'quorum member' && probe?.kind === 'dependency') return undefined;
  // A metrics exporter that restarts only misses a scrape.
  if ((profile.kind === 'exporter' || profile.kind === 'cadvisor') && profile.isStartupAssumed)
    return undefined;
  if (requests === undefined || requests.lostSeconds <= limit) return undefined;
  return {
    ...loses,
    ...whyLost(subject, requests.lostSeconds),
    breaks: `${name} loses ${seconds(requests.lostSeconds)} of requests during an update`,
    measured: requests,
  };
}

/** The loss is sampled, so without the lower limit chance would decide for a startup time near the limit. */
function updateLimit(service: StackService): number {
  const isSlow = parseDuration(service.profile.respondsAfter) >= maxLostSeconds * second;
  return isSlow && !hasHealthCheck(service) ? maxLostSecondsUnchecked : maxLostSeconds;
}

function hasHealthCheck(service: StackService): boolean {
  return definesHealthCheck(service) || service.profile.hasHealthCheck === true;
}

type Reason = Pick<Violation, 'why' | 'cause' | 'assumes'>;

/** Blames the startup time only for a loss that it can account for. */
function whyLost({ service, trial }: Subject, lostSeconds: number): Reason {
  const { respondsAfter, isStartupAssumed } = service.profile;
  const responds = isStartupAssumed ? 'is assumed to respond' : 'responds';
  if (stopsAllAtOnce(service) && !startsFirst(service))
    return { why: 'all replicas are stopped at the same time', cause: [...updateConfig, 'parallelism'] };
  const stoppedEarly = { why: 'old replicas stop before the new ones respond', cause: updateConfig };
  const startupLoss = (service.replicas * parseDuration(respondsAfter)) / second + maxLostSeconds;
  if (lostSeconds <= startupLoss)
    return (
      withoutHealthCheck(
        service,
        `a new container counts as ready at once, but ${responds} only after ${respondsAfter}`,
      ) ?? stoppedEarly
    );
  if (trial.group === 'new image') return stoppedEarly;
  return {
    why: 'replicas that the update has stopped, or that ran on the lost machine, are replaced only after the managers have a new leader',
    cause: ['deploy', 'replicas'],
  };
}

function stopsAllAtOnce({ spec: { update }, replicas }: StackService): boolean {
  return replicas > 1 && update !== undefined && (update.parallelism === 0 || update.parallelism >= replicas);
}

/** Undefined if the service has a health check. */
function withoutHealthCheck(service: StackService, consequence: string): Reason | undefined {
  if (hasHealthCheck(service)) return undefined;
  const isDisabled = service.spec.task.container.healthCheck?.test[0] === 'NONE';
  return {
    why: `the stack file ${isDisabled ? 'disables the' : 'defines no'} health check, so ${consequence}`,
    ...(service.profile.hasHealthCheck === undefined &&
      !isDisabled && {
        assumes: 'the image has no HEALTHCHECK of its own (set healthcheck in swarmlab.yml)',
      }),
    cause: ['healthcheck'],
  };
}

export function badUpdate({ service, trial, seen }: Subject): Judgement {
  if (trial.group !== 'bad image') return undefined;
  const { requests, readyImages, update, downtime } = seen;
  if (update === undefined) return { reason: 'the update did not start' };
  const isDown = readyImages.every((image) => image.includes(badTag));
  const lostSeconds = requests?.lostSeconds ?? downtime;
  if (!isDown && update === 'updating')
    return (seen.shortfall?.pending ?? 0) > 0
      ? blocked('the update waits for room')
      : { reason: 'the update did not finish' };
  // Without a health check, a replica in a crash loop gets its share of the requests each time it starts.
  const keepsFailing =
    !update.startsWith('rollback') && seen.backAfter === undefined && !hasHealthCheck(service);
  const losesRequests = requests !== undefined && (keepsFailing || lostSeconds > maxLostSeconds);
  if (!isDown && !losesRequests) return undefined;
  if (expectsDowntime(service))
    return isDown ? notApplicable('a single replica stays down until you roll back') : undefined;
  if (service.spec.mode.kind === 'global' && service.probe === undefined)
    return notApplicable('an agent on each machine stays down until you roll back');
  if (service.profile.kind !== undefined)
    return notApplicable('releases of well-known images are assumed to work');
  return {
    name: 'bad-image-spreads',
    promise: 'change',
    breaks: isDown
      ? `a bad image takes ${service.name} down until you roll back`
      : `${service.name} loses ${update.startsWith('rollback') ? `${seconds(lostSeconds)} of requests before a bad image is rolled back` : 'requests to a bad image until you roll back'}`,
    ...whySpreads(service),
    ...(requests && { measured: requests }),
  };
}

function whySpreads(service: StackService): Reason {
  if (stopsAllAtOnce(service))
    return { why: 'all replicas are replaced at the same time', cause: [...updateConfig, 'parallelism'] };
  const action = [...updateConfig, 'failure_action'];
  if (service.spec.update?.failureAction === 'continue')
    return { why: 'the update continues although the new tasks fail', cause: action };
  return (
    withoutHealthCheck(service, 'each new container counts as healthy as soon as it starts') ?? {
      why: 'old replicas stop before the new ones have proved to be healthy',
      cause: updateConfig,
    }
  );
}
