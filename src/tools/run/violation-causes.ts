// Finds the cause of each property violation in a run, for reports and suggested fixes. The cause is read
// from the swarm at the moment of the violation, because the swarm keeps changing afterwards.

import type { Cause } from '../../lab/observe/cause/cause.ts';
import { causeAmong, causeOf, isBlocked, type Question } from '../../lab/observe/cause/cause-of.ts';
import { quorumCause } from '../../lab/observe/cause/votes.ts';
import { ContainerTracker } from '../../lab/observe/running.ts';
import { boundsOf } from '../../lab/properties/bounds.ts';
import { type Condition, isAboutRequests, serviceOf } from '../../lab/properties/conditions/condition.ts';
import { isAboutManagers } from '../../lab/properties/dependencies.ts';
import type { PropertyFailure } from '../../lab/properties/failure.ts';
import type { ProbedCondition } from '../../lab/properties/properties.ts';
import type { Session } from '../../lab/session/session.ts';
import { stepErrorText } from './optional-step.ts';

/** The current cause. Undefined if the condition is about no service, and the managers are not to blame. */
export function violationCause(
  failure: Partial<PropertyFailure>,
  { condition, probe }: ProbedCondition,
  session: Session,
): Cause | undefined {
  const { swarm, inspector, properties } = session;
  if (condition === undefined) return causeAmong(swarm, probe.reads?.() ?? []);
  if (isAboutManagers(condition)) return quorumCause(swarm);
  const services = swarm.state()?.list('service') ?? [];
  const isConvergence = condition.kind === 'all converged' || condition.kind === 'converged';
  // Examine the service at which requests broke, else the named service, else the first unconverged service.
  const service =
    probe.brokenAt?.() ??
    serviceOf(condition) ??
    (isConvergence ? services.find(({ spec }) => !inspector.converged(spec.name))?.spec.name : undefined);
  if (service === undefined) return isConvergence ? quorumCause(swarm) : undefined;
  const { operator = 'always' } = properties.results.find(({ text }) => text === failure.property) ?? {};
  const { atLeast, hasUpperBound } = boundsOf({ operator, condition });
  // If the lower bound on containers is met, the violation is attributed to the upper bound.
  const hasEnough = hasUpperBound && ContainerTracker.of(swarm).count(service).healthy >= atLeast;
  const isDataLost = condition.kind === 'keeps its data' && !failure.never && !probe.holds();
  return causeOf(swarm, {
    service,
    atLeast,
    about: isDataLost ? 'data' : hasEnough ? 'surplus' : aspectOf(condition),
  });
}

function aspectOf(condition: Condition): Question['about'] {
  if (isAboutRequests(condition)) return 'requests';
  return condition.kind === 'image' || condition.kind === 'update' ? 'update' : undefined;
}

/** The key for the cause at the managers, among the names of services. No service has this name. */
const managersKey = '';

export class ViolationCauses {
  /** The manager that led at the first scheduled fault. */
  firstLeader: string | undefined;
  readonly #byFailure = new Map<PropertyFailure, Cause | undefined>();
  /**
   * The causes just before each repair of a fault. If a repair comes too late, the swarm at the violation
   * shows only the recovery. For example, a pinned service has a limit of 60 s, and its machine returns after
   * 58 s. At 60 s its task may be merely starting, so the cause from before the repair is used: no suitable
   * node.
   */
  readonly #beforeRepairs: {
    readonly at: number;
    readonly causes: ReadonlyMap<string, Cause | undefined>;
  }[] = [];

  /** One sentence for each error that `attempt` has caught. */
  readonly errors = new Set<string>();

  /**
   * Calls code that explains a failure. Returns undefined if it throws, because its error must not replace
   * the failure.
   */
  attempt<Result>(explain: () => Result): Result | undefined {
    try {
      return explain();
    } catch (error) {
      this.errors.add(stepErrorText('explain the failure', error));
      return undefined;
    }
  }

  /** Wraps the listeners of the session's faults, so call it after the other listeners are set. */
  watch(session: Session): void {
    const { faults } = session;
    const { onLine, beforeFault } = faults;
    faults.beforeFault = (fault) => {
      if (faults.schedule.faults.length === 0) this.firstLeader = session.swarm.leader();
      beforeFault(fault);
    };
    faults.onLine = (line, isRepair) => {
      if (isRepair) this.attempt(() => this.#noteCauses(session));
      onLine(line, isRepair);
    };
  }

  /** Undefined if nothing is known beyond what the property has observed. */
  of(failure: PropertyFailure): Cause | undefined {
    return this.#byFailure.get(failure);
  }

  add(failure: PropertyFailure, probed: ProbedCondition, session: Session): void {
    const cause = failure.verdict === 'not tested' ? undefined : violationCause(failure, probed, session);
    const result = session.properties.results.find(({ text }) => text === failure.property);
    // Only repairs during the last outage count. An `eventually` outage starts after the last repair.
    const since =
      result?.operator === 'eventually'
        ? Number.POSITIVE_INFINITY
        : (result?.outages.at(-1)?.from ?? failure.at);
    const service = cause === undefined || cause.kind === 'no quorum' ? managersKey : cause.service.spec.name;
    const isRecovering = cause === undefined ? isAboutManagers(probed.condition) : showsOnlyRecovery(cause);
    const earlier = this.#beforeRepairs
      .filter(({ at }) => isRecovering && at >= since)
      .map(({ causes }) => causes.get(service))
      .findLast((each) => each !== undefined && !['unknown', 'replaced'].includes(each.kind));
    this.#byFailure.set(failure, earlier ?? cause);
  }

  /** Records the current cause for each service by its name, and for the managers under `managersKey`. */
  #noteCauses({ swarm }: Session): void {
    const names = (swarm.state()?.list('service') ?? []).map(({ spec }) => spec.name);
    const causes = new Map([managersKey, ...names].map((service) => [service, causeOf(swarm, { service })]));
    this.#beforeRepairs.push({ at: swarm.world.now, causes });
  }
}

/** Whether the cause shows only that the service is recovering, and not what took it down. */
function showsOnlyRecovery(cause: Cause): boolean {
  if (cause.kind !== 'shortfall') return cause.kind === 'unknown' || cause.kind === 'replaced';
  // If no machine is unavailable, the scheduler has yet to see a machine that has just returned.
  if (cause.obstacle.kind === 'no node') return cause.obstacle.outages.length === 0;
  return (
    !isBlocked(cause) &&
    cause.loss?.kind !== 'machine' &&
    ['starting', 'undecided', 'restart delay'].includes(cause.obstacle.kind)
  );
}
