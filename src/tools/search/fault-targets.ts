// Decides which machines the user's fault options let faults hit, alone and together. The limits apply to a
// round: a group of faults that are in effect at the same time. With the option `by`, a label such as `zone`,
// each fault hits all machines that share one value of that label.

import {
  groupsBy,
  type Layout,
  type Machine,
  machinesInScope,
  requireLabel,
  selectMachines,
} from '../../lab/setup/layout.ts';
import { registryHost } from '../../simulation/cluster/shape.ts';
import { faultKindRecords } from '../../simulation/faults/kinds.ts';
import type { Bound } from './bound.ts';
import type { FaultOptions } from './fault-options.ts';
import type { FaultPick } from './random/rounds.ts';

/** The most machines in one round, unless the user asks for more, or a whole zone fails. */
const defaultMaxMachines = 5;

export function minorityOf(count: number): number {
  return Math.floor((count - 1) / 2);
}

/** The most machines, or values of `by`, that one round hits. */
export function maxPicksOf(machines: number, options: FaultOptions): number {
  const usual = options.by === undefined ? Math.min(minorityOf(machines), defaultMaxMachines) : 1;
  return Math.max(1, Math.min(options.concurrent ?? usual, machines));
}

/** The most faults in one round. An outage of the registry is extra, because it hits none of the machines. */
export function maxFaultsOf(machines: number, options: FaultOptions): number {
  return maxPicksOf(machines, options) + Number(options.kinds?.includes('registry') === true);
}

/** @throws ScenarioFailure if the options name a machine or label that the swarm does not have */
export function checkTargets(layout: Layout, options: FaultOptions): void {
  checkSelectors(layout, options);
  if (options.by !== undefined) requireLabel(layout, options.by);
}

function checkSelectors(layout: Layout, { targets = [], spare = [] }: FaultOptions): void {
  for (const selector of [...targets, ...spare]) selectMachines(layout, selector);
}

/** The machines that the options let faults hit. */
export function allowedMachines(layout: Layout, options: FaultOptions): readonly Machine[] {
  checkSelectors(layout, options);
  return machinesInScope(layout, options);
}

/** The names of `allowedMachines`; undefined unless the user has limited the targets. */
export function reachOf(layout: Layout, options: FaultOptions): readonly string[] | undefined {
  const { targets, spare, by } = options;
  return (targets ?? spare ?? by) === undefined
    ? undefined
    : allowedMachines(layout, options).map(({ name }) => name);
}

/** What the first fault of a round may hit: single machines, and zones or the values of `by`. */
export function firstTargets(
  layout: Layout,
  options: FaultOptions,
): { readonly singles: readonly string[]; readonly groups: readonly (readonly string[])[] } {
  const names = (machines: readonly Machine[]): readonly string[] => machines.map(({ name }) => name);
  const available = allowedMachines(layout, options).filter(({ isAlive }) => isAlive);
  if (options.by !== undefined)
    return { singles: [], groups: [...groupsBy(available, options.by).values()].map(names) };
  const managersLeftToHit = managerBudget(layout, options, new Set());
  return {
    singles: names(available.filter((machine) => managersLeftToHit > 0 || !isManager(machine))),
    groups: losableDomains(layout, available, options)
      .filter(({ length }) => length > 1)
      .map(names),
  };
}

/** The targets of a fault aimed at `machine`: with `by` its whole group, and none if it may not be hit. */
export function targetsAround(machine: string, layout: Layout, options: FaultOptions): readonly string[] {
  const { singles, groups } = firstTargets(layout, options);
  if (options.by !== undefined) return groups.find((members) => members.includes(machine)) ?? [];
  return singles.includes(machine) ? [machine] : [];
}

/** Whether one round may hit all these machines. */
export function mayFailTogether(layout: Layout, options: FaultOptions, names: readonly string[]): boolean {
  const machines = allowedMachines(layout, options).filter(({ name }) => names.includes(name));
  if (machines.length < names.length) return false;
  const most = maxPicksOf(layout.machines.filter(({ isAlive }) => isAlive).length, options);
  if (options.by !== undefined) return groupsBy(machines, options.by).size <= most;
  if (takesAllWorkers(layout, options, names)) return false;
  return (
    machines.length <= most && machines.filter(isManager).length <= managerBudget(layout, options, new Set())
  );
}

/** The machines of each zone or rack that is small enough for one round to hit as a whole. */
function losableDomains(
  layout: Layout,
  available: readonly Machine[],
  options: FaultOptions,
): readonly (readonly Machine[])[] {
  const most = options.concurrent ?? minorityOf(layout.machines.length);
  const managersLeftToHit = managerBudget(layout, options, new Set());
  return layout.domains
    .flatMap((key) => [...groupsBy(available, key).values()])
    .filter((group) => group.length <= most && group.filter(isManager).length <= managersLeftToHit);
}

/** How many more managers a round may hit. By default the swarm keeps its quorum. */
function managerBudget({ machines }: Layout, options: FaultOptions, hit: ReadonlySet<string>): number {
  if (options.concurrent !== undefined) return Number.POSITIVE_INFINITY;
  const managers = machines.filter(isManager);
  const lost = managers.filter(({ name, isAlive }) => !isAlive || hit.has(name)).length;
  // One or two managers have no minority. The first fault of a round may still hit one manager, if the user
  // has given `targets`, or if no other machine is alive.
  const mayCostQuorum =
    options.targets !== undefined || machines.every((each) => isManager(each) || !each.isAlive);
  return Math.max(minorityOf(managers.length) - lost, mayCostQuorum && hit.size === 0 ? 1 : 0);
}

/** Undefined unless only the quorum keeps a round from hitting that many managers. */
export function sparedForQuorum(layout: Layout, options: FaultOptions): Bound['quorum'] {
  const managers = layout.machines.filter(isManager).map(({ name }) => name);
  const lost = minorityOf(managers.length) + 1;
  const isSpared =
    options.by === undefined &&
    managerBudget(layout, options, new Set()) < lost &&
    allowedMachines(layout, options).filter(isManager).length >= lost;
  return isSpared ? { managers, lost } : undefined;
}

/** By default a round spares one of several workers, because keeping services off managers is legitimate. */
function takesAllWorkers({ machines }: Layout, options: FaultOptions, hit: readonly string[]): boolean {
  if (options.concurrent !== undefined || options.targets !== undefined) return false;
  const workers = machines.filter(({ role }) => role === 'worker');
  return workers.length > 1 && workers.every(({ name }) => hit.includes(name));
}

/** Chooses the machines for each random fault of one round. A round hits a machine at most once. */
export class RoundTargets {
  readonly #options: FaultOptions;
  readonly #hit = new Set<string>();
  #picks = 0;

  constructor(options: FaultOptions) {
    this.#options = options;
  }

  /**
   * @param serviceHosts the machines that run the services of the properties
   * @returns the machines of the next fault; none if the round is full
   * @throws ScenarioFailure as `checkTargets`
   */
  pick(pick: FaultPick, layout: Layout, serviceHosts: ReadonlySet<string>): readonly string[] {
    const { by } = this.#options;
    if (pick.kind === 'registry') return [registryHost];
    checkTargets(layout, this.#options);
    if (by !== undefined && this.#picks++ >= maxPicksOf(layout.machines.length, this.#options)) return [];
    const available = allowedMachines(layout, this.#options).filter(
      ({ name, isAlive }) => isAlive && !this.#hit.has(name),
    );
    const chosen =
      by === undefined
        ? (this.#domain(pick, layout, available) ?? this.#machines(pick, layout, available, serviceHosts))
        : (nth([...groupsBy(available, by).values()], pick.index) ?? []);
    for (const { name } of chosen) this.#hit.add(name);
    return chosen.map(({ name }) => name);
  }

  /** A whole zone or rack, if the pick aims at one and the round has hit no machine yet. */
  #domain(
    { aim, index }: FaultPick,
    layout: Layout,
    available: readonly Machine[],
  ): readonly Machine[] | undefined {
    if (aim !== 'domain' || this.#hit.size > 0) return undefined;
    return nth(losableDomains(layout, available, this.#options), index);
  }

  #machines(
    { kind, aim, index }: FaultPick,
    layout: Layout,
    available: readonly Machine[],
    serviceHosts: ReadonlySet<string>,
  ): readonly Machine[] {
    const running = layout.machines.filter(({ name, isAlive }) => isAlive || this.#hit.has(name)).length;
    const room = Math.min(maxPicksOf(running, this.#options) - this.#hit.size, available.length);
    // A group is a partition, which needs a machine on its other side.
    const isGroup = faultKindRecords[kind].targets === 'group';
    const size = Math.min(room, isGroup ? Math.max(1, running - 1) : 1);
    const fitsAim = ({ name, role }: Machine): boolean =>
      aim === role ||
      (aim === 'leader' && name === layout.leader) ||
      (aim === 'service' && serviceHosts.has(name));
    const chosen: Machine[] = [];
    let managersLeftToHit = managerBudget(layout, this.#options, this.#hit);
    while (chosen.length < size) {
      const left = available.filter(
        (machine) => !chosen.includes(machine) && (managersLeftToHit > 0 || !isManager(machine)),
      );
      const machine = nth(left.filter(fitsAim), index) ?? nth(left, index);
      if (machine === undefined) break;
      const hit = [...this.#hit, ...chosen.map(({ name }) => name), machine.name];
      if (takesAllWorkers(layout, this.#options, hit)) break;
      chosen.push(machine);
      if (isManager(machine)) managersLeftToHit -= 1;
    }
    return chosen;
  }
}

function isManager({ role }: Machine): boolean {
  return role === 'manager';
}

function nth<T>(items: readonly T[], index: number): T | undefined {
  return items[index % items.length];
}
