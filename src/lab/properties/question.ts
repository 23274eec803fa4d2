// Turns an unmet condition into a `Question`: the service to examine, and which aspect of it. The searches for the
// cause of a violation and for the phases of an outage both start from that question.

import { causeAmong, type Question } from '../observe/cause/cause-of.ts';
import type { Wait } from '../observe/outages/phases.ts';
import { sharedWaitsOf } from '../observe/outages/wait-watcher.ts';
import { ContainerTracker } from '../observe/running.ts';
import { boundsOf } from './bounds.ts';
import { type Condition, isAboutRequests, type Operator, serviceOf } from './conditions/condition.ts';
import type { Probe } from './conditions/probe.ts';
import { isAboutManagers } from './dependencies.ts';
import type { PropertyHost } from './host.ts';
import type { Monitor } from './monitor.ts';

/** The question has no service if the condition is about the managers. Undefined if it is about no service either. */
export function questionOf(
  operator: Operator,
  condition: Condition,
  probe: Probe,
  { swarm, inspector }: PropertyHost,
): Question | undefined {
  if (isAboutManagers(condition)) return {};
  const services = swarm.state()?.list('service') ?? [];
  const isConvergence = condition.kind === 'all converged' || condition.kind === 'converged';
  // Examine the service at which requests broke, else the named service, else the first unconverged service.
  const service =
    probe.brokenAt?.() ??
    serviceOf(condition) ??
    (isConvergence ? services.find(({ spec }) => !inspector.converged(spec.name))?.spec.name : undefined);
  if (service === undefined) return isConvergence ? {} : undefined;
  const { atLeast, hasUpperBound } = boundsOf({ operator, condition });
  // If the lower bound on containers is met, the violation is attributed to the upper bound.
  const hasEnough = hasUpperBound && ContainerTracker.of(swarm).count(service).healthy >= atLeast;
  return { service, atLeast, about: hasEnough ? 'surplus' : aspectOf(condition), hop: probe.hop?.() };
}

function aspectOf(condition: Condition): Question['about'] {
  if (isAboutRequests(condition)) return 'requests';
  return condition.kind === 'image' || condition.kind === 'update' ? 'update' : undefined;
}

/** The question of a monitor. For a condition in TypeScript, picks the first service it reads that has a problem. */
export function currentQuestion(
  { result, probe }: Pick<Monitor, 'result' | 'probe'>,
  host: PropertyHost,
): Question | undefined {
  if (result.condition !== undefined) return questionOf(result.operator, result.condition, probe, host);
  const cause = causeAmong(host.swarm, probe.reads?.() ?? []);
  return cause && ('service' in cause ? { service: cause.service.spec.name } : {});
}

/**
 * Returns everything that the service of a monitor is waiting for now, such as a node or a restart delay. It does so
 * even while the property is met, because a wait that still continues then is not the one that ended the outage.
 */
export function currentWaits(monitor: Monitor, host: PropertyHost): readonly Wait[] {
  const question = currentQuestion(monitor, host);
  return question === undefined ? [] : sharedWaitsOf(host.swarm, question);
}
