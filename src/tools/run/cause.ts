// The cause of a violation: one sentence for people, and its kind, by which reports group failures.

import { allowedMachinesOf } from '../../lab/observe/allowed-machines.ts';
import { blockingTaskError, convergenceBlocker } from '../../lab/observe/blockers.ts';
import { shouldRun } from '../../lab/observe/converged.ts';
import { type Harm, outageHarm } from '../../lab/observe/harm.ts';
import { startedContainers } from '../../lab/observe/programs.ts';
import { serviceOf } from '../../lab/properties/conditions/condition.ts';
import { quorumProbe } from '../../lab/properties/conditions/quorum.ts';
import type { PropertyFailure } from '../../lab/properties/failure.ts';
import type { ProbedCondition } from '../../lab/properties/properties.ts';
import { timeText } from '../../lab/session/faults/schedule.ts';
import type { Session } from '../../lab/session/session.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { TaskState } from '../../simulation/model/state.ts';

/** The keys are part of the JSON of sweeps. */
export const causeKinds = {
  'data lost': 'data is lost',
  'no quorum': 'the managers have no quorum',
  'no node': 'a task waits for a machine',
  'not restarted': 'a task is not restarted',
  'task error': 'a task has failed',
  'too slow': 'the outage outlasts its limit',
  interrupted: 'no outage is allowed',
} as const;

export interface Cause {
  /** One sentence, without a full stop. */
  readonly cause: string;
  /** Absent if nothing is known beyond the sentence, and in the results of earlier releases. */
  readonly causeKind?: keyof typeof causeKinds;
  /** Only for a service that has lost its data, or is down. */
  readonly harm?: Harm;
  /** For requests: the service at which they broke. */
  readonly hop?: string;
  /** For `no node`: the machines that the constraints of the service allow. */
  readonly waitsFor?: readonly string[];
}

export function causeOf(
  failure: PropertyFailure,
  probed: ProbedCondition | undefined,
  session: Session,
): Cause {
  const hop = probed?.probe.brokenAt?.();
  const cause = { ...explained(failure, probed, session), ...(hop !== undefined && { hop }) };
  const service = hop ?? (probed && serviceOf(probed.condition));
  if (cause.causeKind === 'data lost') return { ...cause, harm: 'data is lost' };
  const isDown =
    service !== undefined &&
    cause.causeKind !== undefined &&
    startedContainers(session.swarm, service).length === 0;
  return isDown ? { ...cause, harm: outageHarm(session.swarm, service) } : cause;
}

/** What was observed, and for a service what keeps Swarm from restoring it. */
function explained(
  { property, found, verdict, never }: PropertyFailure,
  probed: ProbedCondition | undefined,
  { swarm, properties, inspector }: Session,
): Cause {
  const { service: named, within = 0 } = properties.results.find(({ text }) => text === property) ?? {};
  const service = probed?.probe.brokenAt?.() ?? named;
  const quorum = quorumProbe(swarm);
  if (verdict === 'not tested') return { cause: found };
  const isAboutData = probed?.condition.kind === 'keeps its data';
  // Data that cannot be read while its task waits is not lost.
  if (isAboutData && !never && !probed.probe.holds()) return { cause: found, causeKind: 'data lost' };
  if (probed?.condition.kind === 'has quorum' && !quorum.holds())
    return { cause: found, causeKind: 'no quorum' };
  if (service === undefined) return { cause: found };
  if (within === 0 && !isAboutData) return { cause: found, causeKind: 'interrupted' };
  if (!quorum.holds()) {
    const cause = `${found}, and without a quorum no task is replaced: ${quorum.found()}`;
    return { cause, causeKind: 'no quorum' };
  }
  const abandoned = convergenceBlocker(swarm, service);
  const blocker = abandoned ?? blockingTaskError(swarm, service, (name) => inspector.converged(name));
  if (blocker === undefined && isAboutData) return { cause: found };
  if (blocker === undefined)
    return { cause: `${found}, and the limit of ${timeText(within)} is over`, causeKind: 'too slow' };
  const cause = found.includes(blocker) ? found : `${found}: ${blocker}`;
  if (abandoned !== undefined) return { cause, causeKind: 'not restarted' };
  if (!hasPendingTask(swarm, service)) return { cause, causeKind: 'task error' };
  return { cause, causeKind: 'no node', waitsFor: allowedMachinesOf(swarm, service) };
}

function hasPendingTask(swarm: Swarm, service: string): boolean {
  const state = swarm.state();
  const tasks = state?.tasksOfService(state.findByName('service', service)?.id ?? '') ?? [];
  return tasks.some((task) => shouldRun(task) && task.status.state === TaskState.Pending);
}
