// Records the *obligations* of each property, which are the faults that it must be tested with (obligation-table.ts),
// and watches whether the faults of a run meet them.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { defaultRestartDelay } from '../../simulation/model/defaults.ts';
import { TaskState } from '../../simulation/model/state.ts';
import { majority } from '../../simulation/raft/quorum.ts';
import { shouldRun } from '../observe/converged.ts';
import { isUpdating } from '../observe/quiescence.ts';
import { detectionLimit } from './default-limits.ts';
import { type Dependency, managersOf } from './dependencies.ts';
import type { PropertyHost } from './host.ts';
import { type Target, targetsOf } from './obligation-table.ts';
import {
  allowanceOf,
  kindOfObligation,
  needsFault,
  type Obligation,
  obligationKey,
  type PropertyResult,
  reactionTime,
  restartsNeeded,
} from './result.ts';
import type { StatedProperty } from './stated-property.ts';

export interface OpenTarget extends Target {
  /** A fault meets the obligation by lasting longer than this, in microseconds. */
  readonly outlasts: number;
}

/** A fault that meets an obligation if it lasts on all its hosts. */
interface Loss extends Target {
  /** The virtual time after which the fault has lasted long enough, in microseconds. */
  readonly metAt: number;
  /** The spec version of the obligation's service at the time of the fault. Undefined if it was being updated. */
  readonly specVersion: number | undefined;
}

export interface ObligationsState {
  readonly losses: readonly Loss[];
  readonly awaited: Map<Obligation, number>;
}

export class Obligations {
  readonly #host: PropertyHost;
  #losses: readonly Loss[] = [];
  /** The obligations that a state of their service meets (`hasServiceMet`), each with the time from which it counts. */
  #awaited = new Map<Obligation, number>();

  constructor(host: PropertyHost) {
    this.#host = host;
    host.onWorldReplaced(() => {
      this.#losses = [];
      this.#awaited.clear();
    });
  }

  get state(): ObligationsState {
    return { losses: this.#losses, awaited: this.#awaited };
  }

  set state({ losses, awaited }: ObligationsState) {
    [this.#losses, this.#awaited] = [losses, awaited];
  }

  /**
   * Adds to a property the obligations that follow from its current dependencies.
   * @param mayFailTogether the joint loss of machines becomes an obligation only if this allows it
   * @returns the obligations that still need a fault
   */
  open(
    { monitor: { result }, statedAt }: StatedProperty,
    dependencies: readonly Dependency[],
    mayFailTogether?: (machines: readonly string[]) => boolean,
  ): readonly OpenTarget[] {
    if (result.operator === 'sometimes') return [];
    const { swarm, faults } = this.#host;
    result.obligations ??= [];
    const open: OpenTarget[] = [];
    for (const target of targetsOf(swarm, result, dependencies)) {
      const { kind } = target.obligation;
      const key = obligationKey(target.obligation);
      const known = result.obligations.find((each) => obligationKey(each) === key);
      if (known === undefined && kind === 'together' && !mayFailTogether?.(target.hosts)) continue;
      // Add a `move` only between the start of faults and the first injection, which can itself make machines differ.
      if (known === undefined && kind === 'move' && (faults.beganAt === undefined || faults.hasInjected))
        continue;
      const obligation = known ?? target.obligation;
      if (known === undefined) result.obligations.push(obligation);
      if (kind === 'update' || kind === 'attempts') this.#awaited.set(obligation, statedAt);
      if (kind === 'move' && !this.#awaited.has(obligation)) this.#awaited.set(obligation, swarm.world.now);
      open.push({ ...target, obligation, outlasts: timeToOutlast(swarm, result, obligation) });
    }
    return open.filter(isOpen);
  }

  /** Starts to track the machines that a fault has just hit. `check` finds out whether the fault lasts long enough. */
  follow(targets: readonly OpenTarget[], hit: readonly string[]): void {
    const { now } = this.#host.swarm.world;
    const added = targets.flatMap((target) => {
      const loss = {
        ...target,
        metAt: now + target.outlasts,
        specVersion: this.#settledVersion(target.obligation),
      };
      const lost = target.hosts.filter((host) => hit.includes(host));
      const kind = kindOfObligation(target.obligation);
      if (kind === 'loss' || kind === 'isolation') return lost.map((host) => ({ ...loss, hosts: [host] }));
      return (kind === 'zone' || kind === 'together') && lost.length > 0 ? [loss] : [];
    });
    this.#losses = [...this.#losses, ...added];
  }

  /** Counts the orderly restart of the engines on these machines. */
  countRestart(targets: readonly Target[], hit: readonly string[]): void {
    for (const { obligation, hosts } of targets) {
      if (obligation.restarts === undefined || !hosts.some((host) => hit.includes(host))) continue;
      obligation.restarts += 1;
      obligation.isMet = obligation.restarts >= (obligation.needed ?? restartsNeeded);
    }
  }

  /**
   * Marks the obligations that are met by now. Call it once per virtual second.
   * @param isFinal true at the end of a run, when every fault that is still in force counts as long enough
   */
  check(isFinal = false): void {
    const { swarm } = this.#host;
    const lasting = this.#losses.filter((loss) => isInForce(swarm, loss));
    this.#losses = lasting.filter(({ metAt }) => !isFinal && swarm.world.now <= metAt);
    for (const loss of lasting) if (!this.#losses.includes(loss)) this.#meet(loss);
    for (const [obligation, statedAt] of this.#awaited)
      obligation.isMet ||= hasServiceMet(swarm, obligation, statedAt);
  }

  #meet({ obligation, specVersion, isVacant }: Loss): void {
    if (isVacant) {
      obligation.wasVacant = true;
      return;
    }
    if (specVersion !== undefined && specVersion === this.#settledVersion(obligation))
      delete obligation.isMetInUpdate;
    else if (!obligation.isMet) obligation.isMetInUpdate = true;
    obligation.isMet = true;
  }

  /** The spec version of the obligation's service; 0 if there is no such service, and undefined during an update. */
  #settledVersion({ service: name = '' }: Obligation): number | undefined {
    const service = this.#host.swarm.state()?.findByName('service', name);
    return service !== undefined && isUpdating(service) ? undefined : (service?.specVersion ?? 0);
  }
}

/** How long a fault must last to test Swarm's reaction: longer than the property's limit and Swarm's own timers. */
function timeToOutlast(swarm: Swarm, result: PropertyResult, { kind, service = '' }: Obligation): number {
  const state = swarm.state();
  const detection = detectionLimit(state?.list('cluster')[0]?.spec.dispatcherHeartbeat ?? 0);
  if (kind !== 'isolation') return Math.max(allowanceOf(result), detection);
  // After an isolation, the violation begins only when the replacement task runs beside the old container.
  const { delay = defaultRestartDelay } = state?.findByName('service', service)?.spec.task.restart ?? {};
  return allowanceOf(result) + Math.max(reactionTime, detection + delay);
}

/** Whether a fault on the target's hosts is still needed. Hosts without a task of the service are hit only once. */
function isOpen({ obligation, isVacant }: Target): boolean {
  return isVacant ? !obligation.isMet && !obligation.wasVacant : needsFault(obligation);
}

/** Whether all hosts are still off, or cut off for `isolation`. Only a machine that is off surely loses its tasks. */
function isInForce(swarm: Swarm, { obligation, hosts }: Loss): boolean {
  return hosts.every((host) =>
    obligation.kind === 'isolation' ? runsCutOff(swarm, host) : !swarm.world.isUp(host),
  );
}

/** Whether a machine runs and reaches no majority of the managers. */
function runsCutOff(swarm: Swarm, host: string): boolean {
  const { world } = swarm;
  const managers = [...managersOf(swarm)];
  const reached = managers.filter((manager) => manager === host || !world.isCut(host, manager));
  return world.isUp(host) && !world.isPaused(host) && reached.length < majority(managers.length);
}

/**
 * Whether the service has met an obligation of the kind `update` or `move` since the virtual time `since`. For the kind
 * `attempts`, whether Swarm has stopped restarting all its tasks.
 */
function hasServiceMet(
  swarm: Swarm,
  { kind, service: name = '', machines }: Obligation,
  since: number,
): boolean {
  const state = swarm.state();
  const service = state?.findByName('service', name);
  if (state === undefined || service === undefined) return false;
  const { id, spec, updateStatus } = service;
  if (kind === 'move')
    return state.tasksOfService(id).some(({ nodeId, meta, status }) => {
      const isThere = machines.includes(state.get('node', nodeId)?.description?.hostname ?? '');
      return isThere && (meta.createdAt >= since || status.state === TaskState.Running);
    });
  if (kind === 'attempts') {
    const tasks = state.tasksOfService(id);
    return (
      spec.mode.kind === 'replicated' && spec.mode.replicas > 0 && tasks.length > 0 && !tasks.some(shouldRun)
    );
  }
  if (updateStatus?.startedAt === undefined || updateStatus.startedAt < since) return false;
  const settings = updateStatus.state.startsWith('rollback') ? spec.rollback : spec.update;
  return settings?.order === 'start-first';
}
