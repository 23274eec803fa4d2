// Tracks how the faults of a run affect its properties. A fault *exposes* a property if it hits a machine that the
// property depends on. It may also meet an *obligation*, a fault that the property must be tested with
// (obligations.ts). And it may end the property's start-up period, in which its time limit does not apply yet
// (startups.ts).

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
  /** Set if the fault hit only a container of this service. */
  readonly service?: string | undefined;
  /** The hosts to which the user has limited the faults. Default: all. */
  readonly reach?: readonly string[] | undefined;
  /** Set for the orderly shutdown of an engine alone. A reboot takes so long that Swarm replaces the tasks. */
  readonly isEngineOnly?: boolean | undefined;
  /** Whether the fault is still in force. Default: it is over at once. */
  readonly lasts?: (world: SwarmWorld) => boolean;
  /** Whether the fault can expose properties. False for a script's own fault if others are injected. Default: true. */
  readonly isEvidence?: boolean;
  /** Whether the fault ends start-up periods. False for a script's own drain, for example. Default: true. */
  readonly endsStartup?: boolean;
}

/** The faults that are still tracked. `obligations` refers to objects in the results of the properties. */
interface ExposuresState {
  readonly lasting: Impact[];
  readonly obligations: ObligationsState;
}

export class Exposures {
  readonly #host: PropertyHost;
  #lasting: Impact[] = [];
  /** The versions of the state that `recheck` reads, and the time at which they last changed. */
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

  /** Tracks the faults that the test's script or scenario causes itself in the current world. */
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
   * Reads which machines the properties depend on. Call it before a fault, which may make that unreadable.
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
      // A fault on a manager ends the start-up period for every service, because no service starts without managers.
      const delaysAll = impact.service === undefined && impact.hosts.some((host) => managers.has(host));
      for (const { stated, dependencies, targets } of open) {
        apply(impact, stated, dependencies, delaysAll, swarm);
        if (impact.isEvidence === false) continue;
        this.#obligations.follow(targets, impact.hosts);
        if (impact.isEngineOnly) this.#obligations.countRestart(targets, impact.hosts);
      }
    };
  }

  /** Applies lasting faults to the properties and tasks that came after them. Call it once per virtual second. */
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

  /** Whether nothing has changed for over a second. A task without a node counts only once it has waited that long. */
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
   * Counts the faults that are still in force as having lasted long enough for their obligations. The end of a run
   * waits for the verdict on each outage before it repairs anything, so a machine that is still off is lost for good.
   */
  finish(): void {
    this.#obligations.check(true);
  }

  /**
   * Returns the obligations that still need a fault, each with the machines to hit now in order to meet it.
   * @param mayFailTogether whether the faults of the run may hit these machines at once
   */
  targets(mayFailTogether: (machines: readonly string[]) => boolean): readonly OpenTarget[] {
    return this.#dependents(this.#host.properties.inForce, 0).flatMap(([stated, dependencies]) =>
      this.#obligations.open(stated, dependencies, mayFailTogether),
    );
  }

  /** Pairs each property with what it depends on. Leaves out properties whose service does not exist. */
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

/** Updates the exposure and the start-up period of a property. @returns whether this fault has exposed it */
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
