// Diagnoses each violation of a run at its moment, because the swarm goes on changing afterwards.

import { type Condition, isAboutRequests, serviceOf } from '../../../lab/properties/conditions/condition.ts';
import type { PropertyFailure } from '../../../lab/properties/failure.ts';
import type { Session } from '../../../lab/session/session.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { Service } from '../../../simulation/model/objects.ts';
import type { Cause } from '../cause.ts';
import type { Diagnosis } from './diagnosis.ts';
import { lostQuorum, pendingTask, replicasText, wantedReplicas } from './obstacles.ts';
import { failingRequests } from './requests.ts';
import { disruptiveUpdate, failingTask, lostData, missingReplicas, surplusContainers } from './services.ts';
import { failedUpdate, slowUpdate } from './updates.ts';

/** The obstacles at one moment. */
interface Obstacles {
  readonly at: number;
  readonly quorum: Diagnosis | undefined;
  /** By the ID of the service. */
  readonly pending: ReadonlyMap<string, Diagnosis | undefined>;
}

/** The conditions that a lack of replicas makes false. */
const aboutReplicas: ReadonlySet<Condition['kind']> = new Set([
  'running',
  'responds',
  'success',
  'converged',
  'all converged',
  'tasks',
]);

export class Diagnoses {
  /** The manager that led at the first scheduled fault. */
  firstLeader: string | undefined;
  readonly #byFailure = new Map<PropertyFailure, Diagnosis | undefined>();
  readonly #counts = new Set<PropertyFailure>();
  /** A fault may be repaired too late. At the violation, the swarm then shows the recovery and not the cause. */
  readonly #beforeRepairs: Obstacles[] = [];

  /** Call it after the other listeners of the session's faults are set. */
  watch(session: Session): void {
    const { faults } = session;
    const { onLine, beforeFault } = faults;
    faults.beforeFault = (fault) => {
      if (faults.schedule.faults.length === 0) this.firstLeader = session.swarm.leader();
      beforeFault(fault);
    };
    faults.onLine = (line, isRepair) => {
      if (isRepair) this.#beforeRepairs.push(obstaclesIn(session));
      onLine(line, isRepair);
    };
  }

  /** Undefined if nothing is known beyond what the property has observed. */
  of(failure: PropertyFailure): Diagnosis | undefined {
    return this.#byFailure.get(failure);
  }

  /** Whether the property has observed only a number of containers, which its diagnosis explains. */
  explainsCount(failure: PropertyFailure): boolean {
    return this.#counts.has(failure) && this.of(failure) !== undefined;
  }

  add(failure: PropertyFailure, condition: Condition, cause: Cause, session: Session): void {
    const result = session.properties.results.find(({ text }) => text === failure.property);
    if (condition.kind === 'running' && !failure.never) this.#counts.add(failure);
    const since = result?.outages.at(-1)?.from ?? failure.at;
    // The time of `eventually` counts from the last repair.
    const earlier = result?.operator === 'eventually' ? [] : this.#beforeRepairs;
    const obstacles = [...earlier.filter(({ at }) => at >= since).reverse(), obstaclesIn(session)];
    this.#byFailure.set(failure, diagnose(condition, cause, obstacles, session));
  }
}

/** What holds up the first service that is stuck. An assertion does not say which service it is about. */
export function stuckService({ swarm }: Session): Diagnosis | undefined {
  const services = swarm.state()?.list('service') ?? [];
  return services.flatMap((service) => blockerOf(swarm, service) ?? [])[0];
}

function blockerOf(swarm: Swarm, service: Service): Diagnosis | undefined {
  return (
    pendingTask(swarm, service) ??
    failedUpdate(swarm, service) ??
    lostQuorum(swarm) ??
    failingTask(swarm, service) ??
    slowUpdate(service)
  );
}

function obstaclesIn({ swarm }: Session): Obstacles {
  const services = swarm.state()?.list('service') ?? [];
  return {
    at: swarm.world.now,
    quorum: lostQuorum(swarm),
    pending: new Map(services.map((service) => [service.id, pendingTask(swarm, service)])),
  };
}

function diagnose(
  condition: Condition,
  { hop, causeKind }: Cause,
  obstacles: readonly Obstacles[],
  session: Session,
): Diagnosis | undefined {
  const { swarm } = session;
  const [quorum] = obstacles.flatMap((each) => each.quorum ?? []);
  if (condition.kind === 'has quorum' || condition.kind === 'leader') return quorum;
  const service = affectedService(hop ?? serviceOf(condition), condition, session);
  if (service === undefined) return undefined;
  if (causeKind === 'data lost') return lostData(service);
  if (condition.kind === 'image' || condition.kind === 'update') return blockerOf(swarm, service);
  if (!aboutReplicas.has(condition.kind)) return undefined;
  const surplus = condition.kind === 'running' ? surplusContainers(swarm, service) : undefined;
  if (surplus !== undefined) return surplus;
  if (causeKind === 'no quorum') return quorum;
  const [pending] = obstacles.flatMap((each) => each.pending.get(service.id) ?? []);
  // A property that allows no outage would be violated with a quorum too.
  const obstacle = pending ?? (causeKind === 'interrupted' ? undefined : quorum);
  const found =
    obstacle ?? failingTask(swarm, service) ?? disruptiveUpdate(service) ?? missingReplicas(swarm, service);
  if (found !== undefined) return found;
  const replicas = replicasText(swarm, service);
  if (
    condition.kind === 'running' &&
    wantedReplicas(swarm, service) < condition.count &&
    service.spec.mode.kind === 'replicated'
  )
    return { title: `${service.spec.name} is scaled to ${service.spec.mode.replicas}.` };
  if (!isAboutRequests(condition)) return { title: `${replicas}.` };
  return {
    title: `Requests fail, although ${replicas}.`,
    ...failingRequests(swarm, service),
  };
}

/** A condition about all services is diagnosed by the first that has not converged. */
function affectedService(
  name: string | undefined,
  { kind }: Condition,
  { swarm, inspector }: Session,
): Service | undefined {
  const state = swarm.state();
  if (name !== undefined) return state?.findByName('service', name);
  if (kind !== 'all converged' && kind !== 'converged') return undefined;
  return state?.list('service').find(({ spec }) => !inspector.converged(spec.name));
}
