// Moves the faults of a failed run so that they hit equivalent tasks with another seed. The seed decides where tasks
// run and in which order an update replaces them, so a fault on the same machine would often hit something else.
//
// For example, worker2 crashes while it runs the last old task of shop. With another seed that task is on worker1,
// so worker1 crashes. With a third seed it is on the leader. Losing the leader is a different fault, so no machine
// fits. A short run without the fault shows where the tasks will be. A copy of the world would not, because it lacks
// the workload's next command.

import { groupsOf } from '../../lab/base/groups.ts';
import { compareStrings } from '../../lab/base/wording.ts';
import { hasStarted } from '../../lab/observe/programs.ts';
import { isUpdating } from '../../lab/observe/quiescence.ts';
import { endOf, type ScheduledFault } from '../../lab/session/faults/schedule.ts';
import { type LostZone, splitTargets } from '../../lab/session/faults/zones.ts';
import {
  type FaultScope,
  groupsBy,
  type Layout,
  labelKeyOf,
  layoutOf,
  machinesInScope,
} from '../../lab/setup/layout.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { lasts } from '../../simulation/faults/inject.ts';
import { equalData } from '../../simulation/model/equal.ts';
import type { Task } from '../../simulation/model/objects.ts';
import { isTerminal, TaskState } from '../../simulation/model/state.ts';
import type { Situation } from '../diagnosis/diagnose.ts';

type TaskRole = Omit<Situation['tasks'][number], 'count'>;

/** The machines at one moment, with their tasks of the services that matter. */
export interface Placement {
  readonly layout: Layout;
  readonly services: readonly string[];
  readonly tasks: readonly { readonly machine: string; readonly role: TaskRole }[];
}

export function placementOf(swarm: Swarm, services: readonly string[]): Placement {
  const tasks = swarm.machines.flatMap(({ name: machine }) =>
    Array.from(swarm.memoryOf(machine)?.agent?.tasks.values() ?? [], ({ task }) => task)
      .filter((task) => services.includes(task.serviceAnnotations.name) && !isTerminal(task.status.state))
      .map((task) => ({ machine, role: roleOf(swarm, machine, task) })),
  );
  return { layout: layoutOf(swarm), services, tasks };
}

function roleOf(swarm: Swarm, machine: string, task: Task): TaskRole {
  const service = swarm.state()?.get('service', task.serviceId);
  const container = swarm.memoryOf(machine)?.agent?.containers.get(task.id);
  const isUp =
    task.status.state === TaskState.Running && container && hasStarted({ machine, container }, swarm.world);
  const version = service && (equalData(task.spec, service.spec.task) ? isUpdating(service) && 'new' : 'old');
  const state = task.desiredState >= TaskState.Shutdown ? 'stopping' : !isUp && 'starting';
  return { service: task.serviceAnnotations.name, ...(version && { version }), ...(state && { state }) };
}

/** Machines that a fault hits, and the placement at its start. */
export type Hit = readonly [placement: Placement, targets: readonly string[]];

/** Describes what faults hit: the roles of the machines, and their tasks. It is equal for interchangeable machines. */
export function situationOf(...hits: readonly Hit[]): Situation {
  const machines = hits.flatMap(([{ layout }, targets]) =>
    layout.machines
      .filter(({ name }) => targets.includes(name))
      .map(({ name, role }) => (name === layout.leader ? 'leader' : role === 'manager' ? 'follower' : role)),
  );
  const roles = hits
    .flatMap(([{ tasks }, targets]) =>
      tasks.flatMap(({ machine, role }) => (targets.includes(machine) ? role : [])),
    )
    .sort((one, other) => compareStrings(JSON.stringify(one), JSON.stringify(other)));
  const services = hits[0]?.[0].services ?? [];
  return {
    machines: machines.sort(compareStrings),
    tasks: [
      ...groupsOf(roles, (role) => role).map((group) => ({ ...group[0], count: group.length })),
      ...services.flatMap((service) =>
        roles.some((role) => role.service === service) ? [] : { service, count: 0 },
      ),
    ],
  };
}

/** The faults that are in force when the last one starts. */
export function lastRound(faults: readonly ScheduledFault[]): readonly ScheduledFault[] {
  const start = Math.max(...faults.map((fault) => fault.start));
  return faults.filter((fault) => lastsUntil(fault) >= start);
}

function lastsUntil(fault: ScheduledFault): number {
  return fault.duration === undefined && lasts(fault.kind) ? Number.POSITIVE_INFINITY : endOf(fault);
}

/** Moves the faults of a failed run, one after another, to the machines that have the same tasks with another seed. */
export class Aim {
  readonly #zones: readonly LostZone[];
  readonly #scope: FaultScope;
  readonly #lastRound: readonly ScheduledFault[];
  readonly #moves: { from: readonly string[]; to: readonly string[]; until: number }[] = [];

  /** @param zones the zones that the faults have hit */
  constructor(faults: readonly ScheduledFault[], zones: readonly LostZone[], scope: FaultScope = {}) {
    [this.#lastRound, this.#zones, this.#scope] = [lastRound(faults), zones, scope];
  }

  /**
   * A fault of the last round needs machines with the same roles as its targets. An earlier fault only prefers such
   * machines, because hardly any seed would repeat a whole series of roles.
   * @returns undefined if no machine can take the place of a target
   */
  move(fault: ScheduledFault, original: Placement, other: Placement): ScheduledFault | undefined {
    const { zones, others } = splitTargets(fault, this.#zones);
    const targets: string[] = [];
    for (const { label, machines } of [
      ...zones,
      ...others.map((name) => ({ label: name, machines: [name] })),
    ]) {
      const wanted = situationOf([original, machines]);
      const inForce = this.#moves.filter(({ until }) => until >= fault.start);
      // Faults that overlap share a machine exactly if they did in the failed run.
      const shared = inForce.find(({ from }) => equalData(from, machines))?.to;
      const taken = inForce.flatMap(({ from, to }) =>
        from.some((name) => machines.includes(name)) ? [] : to,
      );
      const candidates = (shared ? [shared] : [machines, ...this.#peersOf(label, other.layout)]).filter(
        (names) =>
          !names.some((name) => taken.includes(name)) &&
          equalData(situationOf([other, names]).tasks, wanted.tasks),
      );
      const chosen =
        candidates.find((names) => equalData(situationOf([other, names]), wanted)) ??
        (this.#lastRound.includes(fault) ? undefined : candidates[0]);
      if (chosen === undefined) return undefined;
      this.#moves.push({ from: machines, to: chosen, until: lastsUntil(fault) });
      targets.push(...chosen);
    }
    return { ...fault, targets };
  }

  /** What can replace a target: for a label the zones that faults may hit, and for a name the machines. */
  #peersOf(target: string, layout: Layout): readonly (readonly string[])[] {
    const [key, allowed] = [labelKeyOf(target), machinesInScope(layout, this.#scope)];
    const groups = key === undefined ? allowed.map((machine) => [machine]) : groupsBy(allowed, key).values();
    return Array.from(groups, (machines) => machines.map(({ name }) => name));
  }
}
