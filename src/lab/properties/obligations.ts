// The obligations of a property: each thing that it depends on has to be off for longer than the property allows.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { meetsConstraints } from '../../simulation/manager/orchestrator/placement.ts';
import type { Node } from '../../simulation/model/objects.ts';
import { groupsOf } from '../base/groups.ts';
import { type Dependency, managersOf } from './dependencies.ts';
import type { PropertyHost } from './host.ts';
import { allowanceOf, type Obligation, type PropertyResult } from './result.ts';

/** An obligation, with the machines whose loss would meet it now. */
export interface Target {
  readonly obligation: Obligation;
  readonly hosts: readonly string[];
}

interface Loss {
  readonly obligation: Obligation;
  readonly host: string;
  /** Virtual time, microseconds. */
  readonly metAt: number;
}

export class Obligations {
  readonly #host: PropertyHost;
  #losses: readonly Loss[] = [];

  constructor(host: PropertyHost) {
    this.#host = host;
    host.onWorldReplaced(() => {
      this.#losses = [];
    });
  }

  /** Adds what a property depends on now to its obligations. @returns those that are still open */
  open(result: PropertyResult, dependencies: readonly Dependency[]): readonly Target[] {
    if (result.operator === 'sometimes') return [];
    result.obligations ??= [];
    const known = result.obligations;
    const managers = managersOf(this.#host.swarm);
    return dependencies.flatMap(({ service, hosts }) =>
      classesOf(this.#host.swarm, service).flatMap((machines) => {
        const own = machines.filter((name) => hosts.includes(name));
        if (own.length === 0) return [];
        const costsQuorum = managers.size < 3 && own.every((name) => managers.has(name));
        const added = { ...(service !== undefined && { service }), machines, costsQuorum, isMet: false };
        const obligation = known.find((each) => isSameObligation(each, added)) ?? added;
        if (obligation === added) known.push(added);
        return obligation.isMet ? [] : { obligation, hosts: own };
      }),
    );
  }

  /** Follows the machines that a fault has just hit. Only one that is off takes its tasks away for certain. */
  follow(result: PropertyResult, targets: readonly Target[], hit: readonly string[]): void {
    const metAt = this.#host.swarm.world.now + allowanceOf(result);
    const added = targets.flatMap(({ obligation, hosts }) =>
      hosts.filter((host) => hit.includes(host)).map((host) => ({ obligation, host, metAt })),
    );
    this.#losses = [...this.#losses, ...added];
  }

  /** Call it once per virtual second. @param isFinal no fault is repaired before its outage has been judged */
  check(isFinal = false): void {
    const { world } = this.#host.swarm;
    const lasting = this.#losses.filter(({ host }) => !world.isUp(host));
    for (const { obligation, metAt } of lasting) obligation.isMet ||= isFinal || world.now > metAt;
    this.#losses = lasting.filter(({ obligation }) => !obligation.isMet);
  }
}

function isSameObligation(one: Obligation, other: Obligation): boolean {
  return one.service === other.service && one.machines.join() === other.machines.join();
}

/** What Swarm can tell machines apart by, given these placement constraints. */
export function placementTraits(
  node: Node | undefined,
  constraints: readonly (readonly string[])[],
): unknown {
  const { resources, platform } = node?.description ?? {};
  return [resources, platform, node && constraints.map((each) => meetsConstraints(each, node))];
}

/** The machines that are alike to a service, or to all services. The loss of one stands for that of any other. */
function classesOf(swarm: Swarm, service: string | undefined): readonly (readonly string[])[] {
  const state = swarm.state();
  const nodes = new Map(state?.list('node').map((node) => [node.description?.hostname, node]));
  const services = service === undefined ? state?.list('service') : [state?.findByName('service', service)];
  const constraints = services?.flatMap((each) => (each ? [each.spec.task.placement.constraints] : [])) ?? [];
  return groupsOf(swarm.machines, ({ name, role }) => {
    const node = nodes.get(name);
    return [node?.role ?? role, placementTraits(node, constraints)];
  }).map((members) => members.map(({ name }) => name));
}
