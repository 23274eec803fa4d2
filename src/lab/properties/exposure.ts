// What the faults of a run mean for its properties: which of them they expose, and whose start-up they end.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { type Hit, watchHits } from '../../simulation/faults/hits.ts';
import { second } from '../../simulation/model/duration.ts';
import { type Condition, conditionOf } from './conditions/condition.ts';
import { dependenciesOf, managersOf, servicesBehind } from './dependencies.ts';
import type { PropertyHost } from './host.ts';
import type { StatedProperty } from './properties.ts';

export interface Impact {
  readonly hosts: readonly string[];
  /** Set if it hit only a container of this service. */
  readonly service?: string | undefined;
  /** The hosts to which the user has limited the faults. Default: all. */
  readonly reach?: readonly string[] | undefined;
  /** Whether it is still in force. Default: it is over at once. */
  readonly lasts?: () => boolean;
  /** False for a workload's own fault in a test that injects others, which is no evidence. Default: true. */
  readonly isEvidence?: boolean;
  /** False for a workload's own drain, which is no reason for a service to be up already. Default: true. */
  readonly endsStartup?: boolean;
}

export class Exposures {
  readonly #host: PropertyHost;
  #lasting: Impact[] = [];

  constructor(host: PropertyHost) {
    this.#host = host;
    host.onWorldReplaced(() => {
      this.#lasting = [];
    });
  }

  /** Follows the workload's own faults in the current world. */
  watch(): void {
    const { swarm, faults } = this.#host;
    const { world } = swarm;
    watchHits(swarm, ({ kind, hosts, taskId }: Hit) => {
      if (faults.isActing) return;
      const isOff = kind === 'crash' || kind === 'shutdown' || kind === 'pause';
      this.beforeFault()({
        hosts,
        service:
          taskId === undefined
            ? undefined
            : (swarm.state()?.get('task', taskId)?.serviceAnnotations.name ?? ''),
        isEvidence: !faults.hasSource,
        endsStartup: kind !== 'drain',
        ...(isOff && { lasts: () => hosts.some((host) => !world.isUp(host) || world.isPaused(host)) }),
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
    const open = this.#open(0);
    return (impact) => {
      if (impact.lasts !== undefined) this.#lasting.push(impact);
      // No service starts without its managers.
      const delaysAll = impact.service === undefined && impact.hosts.some((host) => managers.has(host));
      for (const [stated, hosts] of open) apply(impact, stated, hosts, delaysAll, swarm);
    };
  }

  /** A fault that lasts also exposes a property or a task that comes later. Call it once per virtual second. */
  recheck(): void {
    this.#lasting = this.#lasting.filter(({ lasts }) => lasts?.());
    if (this.#lasting.length === 0) return;
    for (const [stated, hosts] of this.#open(second))
      for (const impact of this.#lasting) apply(impact, stated, hosts, false, this.#host.swarm);
  }

  /** The properties for which a fault may still change something, each with the hosts that it depends on. */
  #open(waitedFor: number): readonly (readonly [StatedProperty, ReadonlySet<string>])[] {
    const { properties, swarm } = this.#host;
    return properties.inForce.flatMap((stated) => {
      const { monitor, property } = stated;
      if (monitor.result.exposure === 'exposed' && !monitor.isStarting) return [];
      const hosts = dependenciesOf(conditionOf(property), swarm, waitedFor);
      return hosts === undefined ? [] : [[stated, hosts] as const];
    });
  }
}

function apply(
  { hosts, service, reach, isEvidence = true, endsStartup = true }: Impact,
  { monitor, property }: StatedProperty,
  dependencies: ReadonlySet<string>,
  delaysAll: boolean,
  swarm: Swarm,
): void {
  const { result } = monitor;
  const condition = conditionOf(property);
  const isOther =
    service !== undefined &&
    condition !== undefined &&
    servicesBehind(condition, swarm)?.includes(service) === false;
  const isHit = !isOther && hosts.some((host) => dependencies.has(host));
  if (endsStartup && (isHit || delaysAll) && countsStartup(condition)) monitor.endStartup();
  if (!isEvidence || result.exposure === 'exposed') return;
  if (isHit) result.exposure = 'exposed';
  else if (reach?.some((host) => dependencies.has(host)) ?? true) result.exposure = 'missed';
  else result.exposure ??= 'out of reach';
}

/** Whether a condition is about a service being up. */
function countsStartup(condition: Condition | undefined): boolean {
  if (condition === undefined || !('service' in condition)) return false;
  return ['running', 'tasks', 'responds', 'success', 'converged'].includes(condition.kind);
}
