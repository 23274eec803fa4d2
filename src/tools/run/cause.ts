// Describes why a property was violated, in the form that reports and JSON results use: one sentence, and a
// kind by which reports group failures. The detailed `Cause` behind them comes from violation-causes.ts.

import { timeText } from '../../lab/base/time.ts';
import type { Cause } from '../../lab/observe/cause/cause.ts';
import { taskErrorOf } from '../../lab/observe/cause/convergence.ts';
import { type Harm, outageHarm } from '../../lab/observe/harm.ts';
import { startedContainers } from '../../lab/observe/programs.ts';
import { serviceOf } from '../../lab/properties/conditions/condition.ts';
import { quorumProbe } from '../../lab/properties/conditions/quorum.ts';
import type { PropertyFailure } from '../../lab/properties/failure.ts';
import type { ProbedCondition } from '../../lab/properties/stated-property.ts';
import type { Session } from '../../lab/session/session.ts';

/** The keys are part of the JSON of sweeps. */
export const causeKinds = {
  'data lost': 'data is lost',
  'two writers': 'two servers use one data directory',
  'no quorum': 'the managers have no quorum',
  election: 'the managers elect a leader',
  'no node': 'a task waits for a machine',
  'not restarted': 'a task is not restarted',
  'task error': 'a task has failed',
  'too slow': 'the outage outlasts its limit',
  interrupted: 'no outage is allowed',
} as const;

export interface ReportedCause {
  /** One sentence, without a full stop. */
  readonly cause: string;
  /** Absent if nothing is known beyond the sentence. */
  readonly causeKind?: keyof typeof causeKinds;
  /** Only for a service that has lost its data, or is down. */
  readonly harm?: Harm;
  /** For a property about requests: the service at which the requests failed. */
  readonly hop?: string;
  /** For `no node`: the machines that the constraints of the service allow. */
  readonly waitsFor?: readonly string[];
}

export function reportedCause(
  failure: PropertyFailure,
  probed: ProbedCondition | undefined,
  detailed: Cause | undefined,
  session: Session,
): ReportedCause {
  const hop = probed?.probe.brokenAt?.();
  const service = hop ?? (probed?.condition && serviceOf(probed.condition));
  const cause = { ...sentenceOf(failure, detailed, service, session), ...(hop !== undefined && { hop }) };
  if (cause.causeKind === 'data lost') return { ...cause, harm: 'data is lost' };
  const isDown =
    service !== undefined &&
    cause.causeKind !== undefined &&
    startedContainers(session.swarm, service).length === 0;
  return isDown ? { ...cause, harm: outageHarm(session.swarm, service) } : cause;
}

/** Combines what the property observed (`found`) with what keeps Swarm from restoring the service, if any. */
function sentenceOf(
  { property, found }: PropertyFailure,
  cause: Cause | undefined,
  service: string | undefined,
  { swarm, properties }: Session,
): ReportedCause {
  if (cause?.kind === 'data lost' || cause?.kind === 'two writers')
    return { cause: found, causeKind: cause.kind };
  const { within = 0, condition } = properties.results.find(({ text }) => text === property) ?? {};
  if (cause && !('service' in cause) && condition?.kind === 'has quorum')
    return { cause: found, causeKind: cause.kind };
  if (cause === undefined || service === undefined) return { cause: found };
  // `keeps its data` has no time limit, so its failure is never `interrupted` or `too slow`. Data that is
  // only unreadable while its task waits is not lost either.
  const isAboutData = condition?.kind === 'keeps its data';
  if (within === 0 && !isAboutData) return { cause: found, causeKind: 'interrupted' };
  if (!('service' in cause)) {
    if (cause.kind === 'election')
      return { cause: `${found}, and without a leader no task is replaced`, causeKind: 'election' };
    const quorum = quorumProbe(swarm);
    const state = quorum.holds() ? 'it has returned too late' : quorum.found();
    return { cause: `${found}, and without a quorum no task is replaced: ${state}`, causeKind: 'no quorum' };
  }
  const error = taskErrorOf(swarm, cause);
  if (error === undefined)
    return isAboutData
      ? { cause: found }
      : { cause: `${found}, and the limit of ${timeText(within)} is over`, causeKind: 'too slow' };
  const sentence = found.includes(error) ? found : `${found}: ${error}`;
  const obstacle = cause.kind === 'shortfall' ? cause.obstacle : undefined;
  if (obstacle?.kind === 'no node')
    return { cause: sentence, causeKind: 'no node', waitsFor: obstacle.allowed };
  return { cause: sentence, causeKind: obstacle?.kind === 'not restarted' ? 'not restarted' : 'task error' };
}
