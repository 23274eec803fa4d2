// What the faults of a run mean for its properties: which of them they expose, which obligations they meet, and
// whose start-up they end.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { SwarmWorld } from '../../simulation/cluster/types.ts';
import { second } from '../../simulation/model/duration.ts';
import { type Hit, watchHits } from '../observe/hits.ts';
import { ContainerTracker } from '../observe/running.ts';
import { type Condition, conditionOf } from './conditions/condition.ts';
import { type Dependency, dependenciesOf, managersOf, servicesBehind } from './dependencies.ts';
import type { PropertyHost } from './host.ts';
import { Obligations, type ObligationsState, type OpenTarget } from './obligations.ts';
import type { StatedProperty } from './stated-property.ts';

export interface Impact {
  readonly hosts: readonly string[];
  /** Set if it hit only a container of this service. */
  readonly service?: string | undefined;
  /** The hosts to which the user has limited the faults. Default: all. */
  readonly reach?: readonly string[] | undefined;
  /** Set for the orderly shutdown of an engine alone. A reboot takes so long that Swarm replaces the tasks. */
  readonly isEngineOnly?: boolean | undefined;
  /** Whether it is still in force. Default: it is over at once. */
  readonly lasts?: (world: SwarmWorld) => boolean;
  /** False for a workload's own fault in a test that injects others, which is no evidence. Default: true. */
  readonly isEvidence?: boolean;
  /** False for a workload's own drain, which is no reason for a service to be up already. Default: true. */
  readonly endsStartup?: boolean;
}

/** The faults that are still followed. It refers to the obligations in the results of the properties. */
interface ExposuresState {
  readonly lasting: Impact[];
  readonly obligations: ObligationsState;
}

export class Exposures {
  readonly #host: PropertyHost;
  #lasting: Impact[] = [];
  /** The versions of what `recheck` reads, and when it first saw them. */
  #seen = { versions: '', at: 0 };
  readonly #obligations: Obligations;

  constructor(host: PropertyHost) {
    this.#host = host;
    this.#obligations = new Obligations(host);
    host.onWorldReplaced(() => {
      this.#lasting = [];
      this.#seen = { versions: '', at: 0 };
    });
  }

  get state(): ExposuresState {
    return { lasting: this.#lasting, obligations: this.#obligations.state };
  }

  set state({ lasting, obligations }: ExposuresState) {
    this.#lasting = lasting;
    this.#obligations.state = obligations;
  }

  /** Follows the workload's own faults in the current world. */
  watch(): void {
    const { swarm, faults } = this.#host;
    watchHits(swarm, ({ kind, hosts, taskId, isEngineOnly }: Hit) => {
      if (faults.isActing) return;
      const isOff = kind === 'crash' || kind === 'shutdown' || kind === 'pause';
      this.beforeFault()({
        hosts,
        service:
          taskId === undefined
            ? undefined
            : (swarm.state()?.get('task', taskId)?.serviceAnnotations.name ?? ''),
        isEngineOnly,
        isEvidence: !faults.hasSource,
        endsStartup: kind !== 'drain',
        ...(isOff && { lasts: (world) => hosts.some((host) => !world.isUp(host) || world.isPaused(host)) }),
      });
    });
  }

  /**
   * Reads what the properties depend on, which a fault may hide.
   * @returns the function to call with what the fault has hit
   */
  beforeFault(): (impact: Impact) => void {
    const { swarm } = this.#host;
    const managers = managersOf(swarm);
    const open = this.#dependents(this.#host.properties.inForce, 0).map(([stated, dependencies]) => ({
      stated,
      dependencies,
      targets: this.#obligations.open(stated, dependencies),
    }));
    const exposeAssertions = this.#host.properties.assertions.beforeFault();
    return (impact) => {
      if (impact.isEvidence !== false) exposeAssertions(impact.hosts);
      if (impact.lasts !== undefined) this.#lasting.push(impact);
      // No service starts without its managers.
      const delaysAll = impact.service === undefined && impact.hosts.some((host) => managers.has(host));
      for (const { stated, dependencies, targets } of open) {
        apply(impact, stated, dependencies, delaysAll, swarm);
        if (impact.isEvidence === false) continue;
        this.#obligations.follow(targets, impact.hosts);
        if (impact.isEngineOnly) this.#obligations.countRestart(targets, impact.hosts);
      }
    };
  }

  /** A fault that lasts also exposes a property or a task that comes later. Call it once per virtual second. */
  recheck(): void {
    this.#obligations.check();
    this.#lasting = this.#lasting.filter(({ lasts }) => lasts?.(this.#host.swarm.world));
    if (this.#lasting.length === 0) return;
    const { swarm } = this.#host;
    const unexposed = this.#host.properties.inForce.filter(
      ({ monitor }) => monitor.result.exposure !== 'exposed' || monitor.isStarting,
    );
    if (unexposed.length === 0 || this.#isUnchanged()) return;
    for (const [stated, dependencies] of this.#dependents(unexposed, second)) {
      for (const impact of this.#lasting)
        if (apply(impact, stated, dependencies, false, swarm))
          this.#obligations.follow(this.#obligations.open(stated, dependencies), impact.hosts);
    }
  }

  /** A change needs a second look, because a task without a node counts only after it has waited. */
  #isUnchanged(): boolean {
    const { properties, swarm } = this.#host;
    const { now, struck } = swarm.world;
    const stores = swarm.managers().map(([, { store }]) => store.version);
    const containers = ContainerTracker.of(swarm).version;
    const versions = [struck, this.#lasting.length, properties.changes, containers, ...stores].join();
    if (versions !== this.#seen.versions) this.#seen = { versions, at: now };
    return now > this.#seen.at + second;
  }

  /**
   * The end of a run follows each outage before it repairs anything, so a machine that is still off is lost
   * for good.
   */
  finish(): void {
    this.#obligations.check(true);
  }

  /**
   * The obligations that need a fault, and that one could meet now.
   * @param mayFailTogether whether the faults of the run may hit these machines at once
   */
  targets(mayFailTogether: (machines: readonly string[]) => boolean): readonly OpenTarget[] {
    return this.#dependents(this.#host.properties.inForce, 0).flatMap(([stated, dependencies]) =>
      this.#obligations.open(stated, dependencies, mayFailTogether),
    );
  }

  /** Those whose service exists, each with what it depends on. */
  #dependents(
    properties: readonly StatedProperty[],
    waitedFor: number,
  ): readonly (readonly [StatedProperty, readonly Dependency[]])[] {
    return properties.flatMap((stated) => {
      const dependencies = dependenciesOf(conditionOf(stated.property), this.#host.swarm, waitedFor);
      return dependencies === undefined ? [] : [[stated, dependencies] as const];
    });
  }
}

/** @returns whether the fault has hit the property, and counts as evidence */
function apply(
  { hosts, service, reach, isEvidence = true, endsStartup = true }: Impact,
  { monitor, property }: StatedProperty,
  dependencies: readonly Dependency[],
  delaysAll: boolean,
  swarm: Swarm,
): boolean {
  const isNeeded = (host: string): boolean => dependencies.some((each) => each.hosts.includes(host));
  const { result } = monitor;
  const condition = conditionOf(property);
  const isOther =
    service !== undefined &&
    condition !== undefined &&
    servicesBehind(condition, swarm)?.includes(service) === false;
  const isHit = !isOther && hosts.some(isNeeded);
  if (endsStartup && (isHit || delaysAll) && countsStartup(condition)) monitor.endStartup();
  if (endsStartup && condition === undefined) monitor.noteFaultInStartup();
  if (!isEvidence) return false;
  if (isHit || result.exposure === 'exposed') result.exposure = 'exposed';
  else if (reach?.some(isNeeded) ?? true) result.exposure = 'missed';
  else result.exposure ??= 'out of reach';
  return isHit;
}

/** Whether a condition is about services being up. */
function countsStartup(condition: Condition | undefined): boolean {
  if (condition?.kind === 'converged' || condition?.kind === 'all converged') return true;
  if (condition === undefined || !('service' in condition)) return false;
  return ['running', 'tasks', 'responds', 'success'].includes(condition.kind);
}
