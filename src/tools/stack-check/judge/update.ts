// Judges updates: whether a good image rolls out without an outage, and whether a bad image is contained. The
// `ServiceTrial` is one service in one trial (a simulated update), and `seen` is what was observed there.
// `seen.shortfall` is set if the service did not recover by itself. In a violation, `breaks` is the symptom,
// and `cause` is the path of the stack file key at fault. A bare `{ reason }` means "not tested".

import { lockedRefusal } from '../../../simulation/model/images/refusals.ts';
import { dataLockOf } from '../../project/services/behaviour.ts';
import { hasHealthCheck, type StackService, startsFirst } from '../../project/services/services.ts';
import { isReadyWhenRunning } from '../../project/services/timing.ts';
import { type Message, msg } from '../catalogue/message.ts';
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
  type ServiceTrial,
  type Violation,
} from './violation.ts';

export const updateJudges = [goodUpdate, badUpdate];

const updateConfig = ['deploy', 'update_config'];

function goodUpdate(subject: ServiceTrial): Judgement {
  const { trial, seen, took } = subject;
  if (trial.group !== 'new image' && trial.group !== 'leader lost during an update') return undefined;
  if (seen.update === undefined) return { reason: msg('updateNotStarted') };
  // Tasks wait because the leader's machine is gone. The trials that only lose a machine judge that.
  if (trial.group !== 'new image' && (seen.awaitsLostTask || (seen.shortfall?.pending ?? 0) > 0))
    return trial.isRepeat ? undefined : notApplicable(msg('updateAwaitsMachine'));
  const violation = trial.group === 'new image' ? (incomplete(subject) ?? outage(subject)) : undefined;
  // Swarm stops an update whose new task is lost with its machine. `recovery` judges what runs afterwards.
  if (violation !== undefined || hasUpdateEnded(seen)) return violation;
  return { reason: msg('updateInProgress', took) };
}

/** Finds a stopped update, or one whose task waits for a node or an address. Any other is only slow. */
function incomplete(subject: ServiceTrial): Violation | undefined {
  const { service, seen } = subject;
  const { update, shortfall, rejection } = seen;
  const stuck = { name: 'update-stuck', concern: 'change' } as const;
  if (update === 'completed') return undefined;
  if (update !== 'updating') {
    const breaks = msg('updateStops', service.name, update?.endsWith('paused') === true);
    const lock = startsFirst(service) && !rejection ? dataLockOf(service) : undefined;
    if (lock !== undefined)
      return {
        ...stuck,
        breaks,
        why: msg('whyImageExits', service.image, lockedRefusal(lock)),
        cause: [...updateConfig, 'order'],
      };
    return { ...stuck, breaks, why: rejection || msg('newTaskFails'), cause: updateConfig };
  }
  const breaks = msg('updateNeverEnds', service.name);
  const full = shortfall && networkFull(shortfall, subject.swarm);
  if (full !== undefined) return { ...stuck, breaks, ...full };
  if (shortfall?.obstacle?.kind !== 'no node') return undefined;
  const { error } = shortfall;
  const guesses = roomGuess(subject, stuck.name, shortfall.obstacle);
  return startsFirst(service)
    ? {
        ...stuck,
        breaks,
        guesses,
        why: msg('noRoomBeside', error),
        cause: [...updateConfig, 'order'],
      }
    : {
        ...stuck,
        breaks,
        guesses,
        why: msg('notScheduled', error),
        cause: ['deploy', 'placement'],
      };
}

/** Finds an outage during an update, if the user's files ask for none, as with several replicas. */
function outage(subject: ServiceTrial): Violation | undefined {
  const { service, seen } = subject;
  const { name, needsZeroDowntime } = service;
  const { requests, downtime } = seen;
  const outageSeconds = outageOf(subject) ?? (needsZeroDowntime ? downtime : 0);
  const reason =
    outageSeconds > 0 && asksForContinuity(service) ? outageReason(subject, outageSeconds) : undefined;
  if (reason === undefined) return undefined;
  return {
    name: 'update-loses',
    concern: 'change',
    ...reason,
    ...(outageSeconds === requests?.silence
      ? { breaks: msg('updateLosesRequests', name, outageSeconds), measured: requests }
      : { breaks: msg('downInUpdate', name, service.role === 'quorum member', outageSeconds) }),
  };
}

/**
 * The setting that causes the outage; undefined if the outage is tolerated. If the startup time is only
 * assumed, it determines the reported length of the outage, but is not compared with a limit.
 */
function outageReason(subject: ServiceTrial, outageSeconds: number): Reason | undefined {
  const { service } = subject;
  const { respondsAfter, stated } = service.profile;
  // Blame the update order or parallelism first. Skip that for a single writer, unless the user demands zero
  // downtime: its replicas do not stand in for each other, which is a finding of its own.
  const stopped =
    service.role !== 'single writer' || service.needsZeroDowntime ? allStoppedFirst(service) : undefined;
  if (stopped !== undefined) return stopped;
  const isStartupAssumed = stated.respondsAfter === undefined;
  const isTooLong = outageSeconds > outageLimit(subject);
  // With a health check or an immediate startup, a task can answer as soon as it counts as running.
  if (isReadyWhenRunning(service))
    return isTooLong && hasHealthCheck(service)
      ? {
          why: msg('stopBeforeResponse'),
          cause: updateConfig,
          guesses: startupGuess(service),
        }
      : undefined;
  // Otherwise it gets requests too early. `mayRestart`: the service is allowed the outage of one restart.
  const isTolerated = isStartupAssumed ? mayRestart(service) : !isTooLong;
  if (isTolerated) return undefined;
  const reason = withoutHealthCheck(service, msg('readyTooEarly', isStartupAssumed, respondsAfter));
  return reason && { ...reason, guesses: [...(reason.guesses ?? []), ...startupGuess(service)] };
}

/** Returns a reason if an update stops all old replicas first. A `parallelism` of 0 means all at once. */
export function allStoppedFirst(service: StackService): Reason | undefined {
  const { spec, replicas } = service;
  const { parallelism = 1 } = spec.update ?? {};
  if (startsFirst(service) || (parallelism !== 0 && parallelism < replicas)) return undefined;
  return replicas === 1
    ? { why: msg('onlyReplicaStops'), cause: [...updateConfig, 'order'] }
    : { why: msg('allReplicasStop'), cause: [...updateConfig, 'parallelism'] };
}

/** Undefined if the service has a health check. */
function withoutHealthCheck(service: StackService, consequence: Message): Reason | undefined {
  if (hasHealthCheck(service)) return undefined;
  const isDisabled = service.spec.task.container.healthCheck?.test[0] === 'NONE';
  return {
    why: msg('noHealthCheck', isDisabled, consequence),
    guesses: healthCheckGuess(service),
    cause: ['healthcheck'],
  };
}

function badUpdate(subject: ServiceTrial): Judgement {
  const { service, trial, seen } = subject;
  if (trial.group !== 'bad image') return undefined;
  const { requests, readyImages, update } = seen;
  if (update === undefined) return { reason: msg('updateNotStarted') };
  const isDown = readyImages.every((image) => image.includes(badTag));
  if (!isDown && update === 'updating')
    return (seen.shortfall?.pending ?? 0) > 0
      ? blocked(msg('updateAwaitsRoom'))
      : { reason: msg('updateNotFinished') };
  // Report no finding. A note in the report says how long the service would be down.
  if (isBadReleaseTolerated(service)) return undefined;
  const isRolledBack = update.startsWith('rollback');
  // Without a health check, a replica in a crash loop gets its share of the requests each time it starts.
  const keepsFailing = !isRolledBack && seen.backAfter === undefined && !hasHealthCheck(service);
  const losesRequests = requests !== undefined && (keepsFailing || requests.silence > outageLimit(subject));
  if (!isDown && !losesRequests) return undefined;
  return {
    name: 'bad-image-spreads',
    concern: 'change',
    breaks: isDown
      ? msg('badImageTakesDown', service.name)
      : isRolledBack
        ? msg('losesUntilRolledBack', service.name, requests?.silence ?? 0)
        : msg('losesToBadImage', service.name),
    ...whySpreads(service),
    ...(requests && { measured: requests }),
  };
}

/**
 * Whether a bad release is not a finding. Releases of well-known images are assumed to work. For other
 * images, a manual rollback is acceptable unless the user's files ask for continuity or set `releases_work`.
 */
function isBadReleaseTolerated(service: StackService): boolean {
  const { releasesWork, stated } = service.profile;
  return releasesWork || (!asksForContinuity(service) && stated.releasesWork === undefined);
}

function whySpreads(service: StackService): Reason {
  // The file itself says to go on with a release that fails.
  if (service.spec.update?.failureAction === 'continue')
    return {
      why: msg('updateContinues'),
      cause: [...updateConfig, 'failure_action'],
    };
  const { guesses = [], ...reason } = allStoppedFirst(service) ??
    withoutHealthCheck(service, msg('healthyAtOnce')) ?? {
      why: msg('stopBeforeHealthy'),
      cause: updateConfig,
    };
  return { ...reason, guesses: [...guesses, ...badReleaseGuess(service)] };
}
