// The machines of a swarm as targets of faults: their roles and labels, and the words that select them.

import type { MachineShape } from '../../simulation/cluster/shape.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { isZoneKey, lookupLabel, makeLabels } from '../../simulation/model/labels.ts';
import type { Labels } from '../../simulation/model/spec.ts';
import type { NodeRole } from '../../simulation/model/state.ts';
import { ScenarioFailure } from '../base/failure.ts';
import { listOf } from '../base/wording.ts';
import { type ClusterRequest, clusterShape } from './cluster.ts';

export interface Machine {
  readonly name: string;
  readonly role: NodeRole;
  /** Node labels and engine labels. */
  readonly labels: Labels;
  /** Whether the machine is on and not frozen. */
  readonly isAlive: boolean;
}

export interface Layout {
  readonly machines: readonly Machine[];
  readonly leader: string | undefined;
  /** The labels whose values may fail together, such as `zone`. */
  readonly domains: readonly string[];
}

/** The swarm as it is now. While no manager runs, roles and labels are those that the machines began with. */
export function layoutOf(swarm: Swarm): Layout {
  const state = swarm.state();
  const records = state?.list('node') ?? [];
  const byId = new Map(records.map((node) => [node.id, node]));
  const byName = new Map(records.map((node) => [node.description?.hostname, node]));
  const machines = swarm.machines.map((shape) => {
    const { name } = shape;
    const node = byId.get(swarm.memoryOf(name)?.identity?.nodeId ?? '') ?? byName.get(name);
    const engineLabels = node?.description?.engineLabels ?? shape.engineLabels ?? [];
    const current =
      node === undefined ? shape : { name, role: node.role, labels: node.spec.labels, engineLabels };
    return machineOf(current, swarm.world.isUp(name) && !swarm.world.isPaused(name));
  });
  const spread = (state?.list('service') ?? []).flatMap(({ spec }) => spec.task.placement?.spread ?? []);
  const keys = spread.map((descriptor) => descriptor.replace(/^(?:node|engine)\.labels\./i, ''));
  return { machines, leader: swarm.leader(), domains: domainsOf(machines, keys) };
}

/** A swarm as it is formed: the first manager leads. */
export function initialLayout(cluster: ClusterRequest): Layout {
  const machines = clusterShape(cluster).machines.map((shape) =>
    machineOf(shape, cluster.nodes?.[shape.name]?.off !== true),
  );
  return { machines, leader: machines[0]?.name, domains: domainsOf(machines, []) };
}

function machineOf({ name, role, labels = [], engineLabels = [] }: MachineShape, isAlive: boolean): Machine {
  return { name, role, labels: makeLabels([...engineLabels, ...labels]), isAlive };
}

/** @param spread the labels over which services are spread */
function domainsOf(machines: readonly Machine[], spread: readonly string[]): readonly string[] {
  return labelKeys(machines).filter((key) => isZoneKey(key) || spread.includes(key));
}

function labelKeys(machines: readonly Machine[]): readonly string[] {
  return [...new Set(machines.flatMap(({ labels }) => labels.map(([key]) => key)))];
}

/** The machines that have a label, by its value. */
export function groupsBy(machines: readonly Machine[], key: string): ReadonlyMap<string, readonly Machine[]> {
  const groups = new Map<string, Machine[]>();
  for (const machine of machines) {
    const value = lookupLabel(machine.labels, key);
    if (value === undefined) continue;
    if (!groups.has(value)) groups.set(value, []);
    groups.get(value)?.push(machine);
  }
  return groups;
}

/** @throws ScenarioFailure if no machine has the label */
export function requireLabel({ machines }: Layout, key: string): void {
  const keys = labelKeys(machines);
  if (keys.includes(key)) return;
  const remedy =
    keys.length === 0
      ? `add it, as with \`lab cluster --label worker1:${key}=a\``
      : `there is ${listOf(keys)}`;
  throw new ScenarioFailure(`no machine has the label ${key}; ${remedy}`);
}

/** The label of a selector such as `zone=a`; undefined for any other selector. */
export function labelKeyOf(selector: string): string | undefined {
  return /^([^=]+)=/.exec(selector)?.[1];
}

/** Whether a target chooses machines by their role or a label. A machine may still have such a name. */
export function isSelector(target: string): boolean {
  return ['leader', 'managers', 'workers'].includes(target) || labelKeyOf(target) !== undefined;
}

/** @param selector a machine's name, `managers`, `workers`, `leader`, or a label as `KEY=VALUE` */
export function matchingMachines({ machines, leader }: Layout, selector: string): readonly Machine[] {
  const named = machines.filter(({ name }) => name === selector);
  if (named.length > 0) return named;
  if (selector === 'leader') return machines.filter(({ name }) => name === leader);
  const key = labelKeyOf(selector);
  if (key === undefined) return machines.filter(({ role }) => `${role}s` === selector);
  return groupsBy(machines, key).get(selector.slice(key.length + 1)) ?? [];
}

/**
 * Like `matchingMachines`, but the selector must match. Only `leader` may select nothing, while there is no leader.
 * @throws ScenarioFailure if it selects nothing
 */
export function selectMachines(layout: Layout, selector: string): readonly Machine[] {
  const selected = matchingMachines(layout, selector);
  if (selected.length > 0 || selector === 'leader') return selected;
  const key = labelKeyOf(selector) ?? '';
  const labels = Array.from(groupsBy(layout.machines, key).keys(), (value) => `${key}=${value}`);
  const names = listOf([...labels, ...layout.machines.map(({ name }) => name)], 20);
  throw new ScenarioFailure(
    `the target ${JSON.stringify(selector)} selects no machine: give managers, workers, leader, a label as KEY=VALUE, or one of ${names}`,
  );
}

/** The options of a test that decide which machines its faults hit. `targets` and `spare` are lists of selectors. */
export interface FaultScope {
  readonly targets?: readonly string[] | undefined;
  readonly spare?: readonly string[] | undefined;
  /** A label, such as `zone`. All machines with the same value fail together. */
  readonly by?: string | undefined;
}

/** The machines that faults may hit. */
export function machinesInScope(layout: Layout, { targets, spare = [], by }: FaultScope): readonly Machine[] {
  const select = (selectors: readonly string[]) =>
    selectors.flatMap((each) => matchingMachines(layout, each));
  const spared = select(spare);
  const chosen = [...new Set(targets === undefined ? layout.machines : select(targets))];
  const labelled =
    by === undefined ? chosen : chosen.filter(({ labels }) => lookupLabel(labels, by) !== undefined);
  return labelled.filter((machine) => !spared.includes(machine));
}

/** The running managers, beginning with the leader. None without a leader. */
export function leadersOf({ machines, leader }: Layout): readonly string[] {
  const managers = machines.flatMap(({ name, role, isAlive }) => (role === 'manager' && isAlive ? name : []));
  return leader === undefined ? [] : [...new Set([leader, ...managers])];
}

/** The machines of each zone or rack, by its label, such as `zone=a`. */
export function zonesOf({
  machines,
  domains,
}: Omit<Layout, 'leader'>): readonly (readonly [string, readonly string[]])[] {
  return domains.flatMap((key) =>
    Array.from(
      groupsBy(machines, key),
      ([value, members]) => [`${key}=${value}`, members.map(({ name }) => name)] as const,
    ),
  );
}
