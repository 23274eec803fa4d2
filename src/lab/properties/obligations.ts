// The obligations of a property: each thing that it depends on has to be off for longer than the property allows.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { meetsConstraints } from '../../simulation/manager/orchestrator/placement.ts';
import { isJob } from '../../simulation/model/job.ts';
import type { Node, Service } from '../../simulation/model/objects.ts';
import { groupsOf } from '../base/groups.ts';
import { isUpdating } from '../observe/quiescence.ts';
import { layoutOf, zonesOf } from '../setup/layout.ts';
import { type Dependency, managersOf } from './dependencies.ts';
import type { PropertyHost } from './host.ts';
import {
  allowanceOf,
  needsFault,
  type Obligation,
  obligationKey,
  type PropertyResult,
  restartsNeeded,
} from './result.ts';

/** An obligation, with the machines whose loss would meet it now. */
export interface Target {
  readonly obligation: Obligation;
  readonly hosts: readonly string[];
}

interface Loss {
  readonly obligation: Obligation;
  /** All of them have to stay off. */
  readonly hosts: readonly string[];
  /** Virtual time, microseconds. */
  readonly metAt: number;
  /** That of the obligation's service at the fault. Absent if it was being updated. */
  readonly specVersion: number | undefined;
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

  /** Adds what a property depends on now to its obligations. @returns those that need a fault */
  open(result: PropertyResult, dependencies: readonly Dependency[]): readonly Target[] {
    if (result.operator === 'sometimes') return [];
    result.obligations ??= [];
    const known = result.obligations;
    const { swarm } = this.#host;
    const all = [
      ...dependencies.flatMap((each) => machineTargets(swarm, each)),
      ...zoneTargets(swarm, dependencies),
    ];
    return all.flatMap(({ obligation: added, hosts }) => {
      const key = obligationKey(added);
      const obligation = known.find((each) => obligationKey(each) === key) ?? added;
      if (obligation === added) known.push(added);
      return needsFault(obligation) ? { obligation, hosts } : [];
    });
  }

  /** Follows the machines that a fault has just hit. Only one that is off takes its tasks away for certain. */
  follow(result: PropertyResult, targets: readonly Target[], hit: readonly string[]): void {
    const metAt = this.#host.swarm.world.now + allowanceOf(result);
    const added = targets.flatMap(({ obligation, hosts }) => {
      const lost = obligation.restarts === undefined ? hosts.filter((host) => hit.includes(host)) : [];
      const specVersion = this.#settledVersion(obligation);
      return lost.map((host) => ({
        obligation,
        hosts: obligation.zone === undefined ? [host] : hosts,
        metAt,
        specVersion,
      }));
    });
    this.#losses = [...this.#losses, ...added];
  }

  /** Counts the orderly restart of the engines on these machines. */
  countRestart(targets: readonly Target[], hit: readonly string[]): void {
    for (const { obligation, hosts } of targets) {
      if (obligation.restarts === undefined || !hosts.some((host) => hit.includes(host))) continue;
      obligation.restarts += 1;
      obligation.isMet = obligation.restarts >= restartsNeeded;
    }
  }

  /** Call it once per virtual second. @param isFinal no fault is repaired before its outage has been judged */
  check(isFinal = false): void {
    const { world } = this.#host.swarm;
    const lasting = this.#losses.filter(({ hosts }) => !hosts.some((host) => world.isUp(host)));
    this.#losses = lasting.filter(({ metAt }) => !isFinal && world.now <= metAt);
    for (const loss of lasting) if (!this.#losses.includes(loss)) this.#meet(loss);
  }

  #meet({ obligation, specVersion }: Loss): void {
    if (specVersion !== undefined && specVersion === this.#settledVersion(obligation))
      delete obligation.isMetInUpdate;
    else if (!obligation.isMet) obligation.isMetInUpdate = true;
    obligation.isMet = true;
  }

  /** Undefined during an update. */
  #settledVersion({ service: name = '' }: Obligation): number | undefined {
    const service = this.#host.swarm.state()?.findByName('service', name);
    return service !== undefined && isUpdating(service) ? undefined : (service?.specVersion ?? 0);
  }
}

/** The loss of one machine of each class, and the restart of its engine if that can leave the service stopped. */
function machineTargets(swarm: Swarm, { service, hosts }: Dependency): readonly Target[] {
  const managers = managersOf(swarm);
  return classesOf(swarm, service).flatMap((machines) => {
    const own = machines.filter((name) => hosts.includes(name));
    if (own.length === 0) return [];
    const costsQuorum = managers.size < 3 && own.every((name) => managers.has(name));
    const loss = { ...(service !== undefined && { service }), machines, costsQuorum, isMet: false };
    const obligations = mayStayStopped(swarm, service) ? [loss, { ...loss, restarts: 0 }] : [loss];
    return obligations.map((obligation) => ({ obligation, hosts: own }));
  });
}

/** An engine that shuts down ends its tasks on overlays as if they had finished, which is no failure (R-N24). */
function mayStayStopped(swarm: Swarm, name = ''): boolean {
  const state = swarm.state();
  const service = state?.findByName('service', name);
  if (service?.spec.task.restart?.condition !== 'on-failure' || isJob(service.spec.mode)) return false;
  return state?.tasksOfService(service.id).some(({ networks }) => networks.length > 0) === true;
}

/** The class of a machine stands for a zone that has no other, and nothing survives the loss of all machines. */
function zoneTargets(swarm: Swarm, dependencies: readonly Dependency[]): readonly Target[] {
  const isNeeded = (name: string): boolean => dependencies.some(({ hosts }) => hosts.includes(name));
  return zonesOf(layoutOf(swarm)).flatMap(([zone, machines]) =>
    machines.length > 1 && machines.length < swarm.machines.length && machines.some(isNeeded)
      ? { obligation: { zone, machines, costsQuorum: false, isMet: false }, hosts: machines }
      : [],
  );
}

/** What Swarm can tell machines apart by, given these placement constraints. */
export function placementTraits(
  node: Node | undefined,
  constraints: readonly (readonly string[])[],
): unknown {
  const { resources, platform } = node?.description ?? {};
  return [resources, platform, node && constraints.map((each) => meetsConstraints(each, node))];
}

/** Whether its tasks can leave a machine without room for those of another such service. */
function takesRoom({ spec: { task, endpoint } }: Service): boolean {
  const { nanoCpus, memoryBytes, generic } = task.reservations;
  const hasHostPort = endpoint?.ports.some(({ publishMode }) => publishMode === 'host') === true;
  return nanoCpus > 0 || memoryBytes > 0 || generic.length > 0 || hasHostPort;
}

/** The machines that are alike to a service, or to all services. The loss of one stands for that of any other. */
function classesOf(swarm: Swarm, service: string | undefined): readonly (readonly string[])[] {
  const state = swarm.state();
  const nodes = new Map(state?.list('node').map((node) => [node.description?.hostname, node]));
  const all = state?.list('service') ?? [];
  const own = service === undefined ? all : all.filter(({ spec }) => spec.name === service);
  const rivals = own.some(takesRoom) ? all.filter(takesRoom) : [];
  const constraints = [...own, ...rivals].map(({ spec }) => spec.task.placement.constraints);
  return groupsOf(swarm.machines, ({ name, role }) => {
    const node = nodes.get(name);
    return [node?.role ?? role, placementTraits(node, constraints)];
  }).map((members) => members.map(({ name }) => name));
}
