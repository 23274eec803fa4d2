// Chooses one cause for an outage from "readings": causes sampled at regular intervals. A single reading can mislead:
// when a time limit ends, a service that has waited a minute for its machine may just be starting.
// Every run takes these readings, so that a sweep over many seeds can group its failures by cause.

import { groupsOf } from '../../base/groups.ts';
import { byDescending } from '../../base/order.ts';
import type { Cause, Shortfall } from './cause.ts';
import { isBlocked, isSameEvent } from './cause-of.ts';

/** The cause at one moment. Undefined if nothing explains why the condition is false at that moment. */
export type Reading = Cause | undefined;

/**
 * Finds the most frequent cause. Of the readings with that cause, returns the latest with the fewest running tasks.
 * @param given the readings to choose from, taken at equal intervals, oldest first
 * @param all the readings of the whole outage
 */
export function longestCause(given: readonly Reading[], all = given): Cause | undefined {
  const readings = withoutBriefStates(given);
  const hasFailedRequests = readings.some(({ kind }) => kind === 'not serving');
  const [longest] = groupsOf(readings.toReversed(), phaseOf).toSorted(
    byDescending(
      ([{ kind }]) => kind !== 'unknown',
      // Rank finished replacements low: they are in the past, although a condition with a time window still fails.
      ([{ kind }]) => kind !== 'replaced',
      // If requests failed, how they failed explains more than the fact that an update is in progress.
      ([{ kind }]) => kind !== 'updating' || !hasFailedRequests,
      ({ length }) => length,
    ),
  );
  const [worst] = longest?.toSorted(byDescending((each) => ('running' in each ? -each.running : 0))) ?? [];
  if (worst?.kind !== 'shortfall' || worst.obstacle.kind === 'no node') return worst;
  // Take details from earlier readings. Later ones do not show where the replicas ran, or that a machine was down.
  const earlier = readings.flatMap((each) =>
    each.kind === 'shortfall' && each.service.id === worst.service.id ? each : [],
  );
  const crowding = earlier.find((each) => each.crowding !== undefined)?.crowding;
  // Report the first loss, unless the tasks are in a crash loop.
  const first = earlier.find(({ names, loss }) => loss && names.some((name) => worst.names.includes(name)));
  // Once the registry is back, readings show only the error of the last pull, so prefer one that blames the registry.
  const pull =
    worst.loss?.kind === 'error' ? earlier.findLast(({ loss }) => loss?.kind === 'registry') : undefined;
  const loss = (isCrashLoop(worst) ? pull : first)?.loss ?? worst.loss;
  const update = loss?.kind === 'registry' ? updateBefore(all) : undefined;
  const other = [update, first?.other, worst.other].find(
    (each) => each && loss && !isSameEvent(each.loss, loss),
  );
  const lost = earlier.find((each) => each.lost !== undefined)?.lost;
  return { ...worst, ...(crowding && { crowding }), ...(loss && { loss }), ...(lost && { lost }), other };
}

/**
 * Drops readings of a brief problem if nothing is wrong for most of the outage, because that problem is then not the
 * cause. They are kept for a condition that counts requests over a time window, which a brief problem can make fail.
 */
function withoutBriefStates(readings: readonly Reading[]): readonly Cause[] {
  const isProblem = (each: Reading): boolean =>
    each !== undefined && each.kind !== 'unknown' && each.kind !== 'replaced';
  // A period without problems that covers more than half of the outage must include its middle.
  const middle = Math.floor(readings.length / 2);
  const start = readings.slice(0, middle).findLastIndex(isProblem) + 1;
  const end = readings.findIndex((each, i) => i >= middle && isProblem(each));
  const calm = readings.slice(start, end < 0 ? undefined : end);
  const isMostlyCalm = 2 * calm.length > readings.length && !calm.some((each) => each && 'hasWindow' in each);
  return (isMostlyCalm ? calm : readings).filter((each) => each !== undefined);
}

/** Finds the update that stopped a task while the registry was down. Only early readings still have that task. */
function updateBefore(readings: readonly Reading[]): Shortfall['other'] {
  const first = readings.find((each) => each?.kind === 'shortfall');
  const loss = first?.loss?.kind === 'registry' ? first.loss.before : first?.loss;
  return first && loss?.kind === 'update' ? { loss, names: first.names } : undefined;
}

/** The cause of an ongoing outage. Prefers the last cause if it will not go away, because it will last longest. */
export function causeOfOpenOutage(readings: readonly Reading[]): Cause | undefined {
  const last = readings.at(-1);
  return last !== undefined && isLasting(last) ? last : longestCause(readings);
}

/** Whether a cause persists. False for a step of a recovery, such as an election, a restart delay or an update. */
export function isLasting(cause: Cause): boolean {
  if (!('service' in cause)) return cause.kind === 'no quorum';
  if (cause.kind === 'shortfall') return isBlocked(cause);
  if (cause.kind === 'not serving')
    return cause.how === 'proxy'
      ? cause.hop.problem !== 'stale address'
      : !['balancer', 'early'].includes(cause.how);
  if (cause.kind === 'updating') return cause.lost !== undefined;
  if (cause.kind === 'update stopped') return cause.service.updateStatus?.state !== 'rollback_started';
  return cause.kind !== 'replaced' && cause.kind !== 'unknown';
}

export function isCrashLoop(cause: Cause): boolean {
  return cause.kind === 'shortfall' && (cause.loss?.times ?? 0) > 1;
}

/**
 * Causes share a key if they have the same service and kind. A `replaced` task counts as a `shortfall` (too
 * few serving tasks). Shortfalls are told apart by their obstacle only if waiting will not end them. The obstacles
 * through which a crash loop passes count as one.
 */
export function causeKeyOf(cause: Cause): string {
  if (!('service' in cause)) return `managers ${cause.locked.length > 0}`;
  const isStuck = cause.kind === 'shortfall' && isBlocked({ obstacle: cause.obstacle });
  const obstacle = isStuck ? cause.obstacle.kind : isCrashLoop(cause) ? 'loop' : '';
  return `${cause.service.spec.name} ${cause.kind === 'replaced' ? 'shortfall' : cause.kind} ${obstacle}`;
}

/** A key that is equal for all readings of one phase. The restart delays and starts of a crash loop are one phase. */
function phaseOf(cause: Cause): unknown {
  if (!('service' in cause)) return [cause.kind];
  if (cause.kind === 'not serving') return [cause.service.id, cause.kind, cause.how];
  if (cause.kind === 'surplus') return [cause.service.id, cause.kind, cause.isCutOff];
  const step =
    cause.kind === 'shortfall' &&
    cause.obstacle.kind === 'starting' &&
    !isCrashLoop(cause) &&
    cause.obstacle.step;
  const obstacle = cause.kind === 'shortfall' && (isCrashLoop(cause) ? 'loop' : cause.obstacle.kind);
  // A task may wait for a node for one reason and then for another, as when its machine has just returned.
  const isAway =
    cause.kind === 'shortfall' && cause.obstacle.kind === 'no node' && cause.obstacle.outages.length > 0;
  return [cause.service.id, cause.kind, obstacle, step, isAway];
}
