// Assigns the labels that placement constraints require, and those of the user's settings, to machines.
//
// How many machines get a label:
//   - as many as the user's settings say, if they name it
//   - one for each replica, if it pins a service with local files
//   - as many as the project's commands label, as with `docker node update --label-add db=1 node2`
//   - otherwise all eligible machines, divided among the values of its key

import { byDescending } from '../../../lab/base/order.ts';
import type { MachineRequest } from '../../../lab/setup/cluster.ts';
import type { Constraint } from '../../../simulation/model/constraint.ts';
import { type NodeLabel, scriptHost } from '../load/stack-file.ts';
import { allowed, type Machine, namesMachine, type Placement, preferred } from './machines.ts';

/** The labels that the project's commands add, each with the name of its node. */
type ScriptedLabels = readonly NodeLabel[];

interface Label {
  readonly kind: 'labels' | 'engineLabels';
  readonly key: string;
  readonly value: string;
  /** The services whose constraints require it. */
  readonly services: Placement[];
}

/**
 * @param counts the user's number of machines, by `KEY=VALUE`
 * @returns the labels by machine
 */
export function labelsFor(
  placed: readonly Placement[],
  machines: readonly Machine[],
  counts: ReadonlyMap<string, number>,
  scripted: ScriptedLabels,
): ReadonlyMap<string, MachineRequest> {
  // Assign the most constrained labels first.
  const required = requiredLabels(placed).toSorted(
    byDescending(pinsFiles, (label) => isScriptedForRole(label, scripted)),
  );
  const assignment = new Assignment(machines, required, scripted);
  for (const label of required) assignment.addRequired(label, counts.get(pairOf(label)));
  for (const [pair, count] of counts) {
    const label = parseLabel(pair);
    if (!required.some((other) => isSamePair(label, other))) assignment.addUnused(label, count);
  }
  return new Map(machines.map((machine) => [machine.name, requestFor(assignment.labelsOn(machine))]));
}

/** Which machines have which labels so far. */
class Assignment {
  readonly #machines: readonly Machine[];
  readonly #required: readonly Label[];
  readonly #scripted: ScriptedLabels;
  readonly #machinesByLabel = new Map<Label, readonly Machine[]>();

  constructor(machines: readonly Machine[], required: readonly Label[], scripted: ScriptedLabels) {
    this.#machines = machines;
    this.#required = required;
    this.#scripted = scripted;
  }

  labelsOn(machine: Machine): readonly Label[] {
    return [...this.#machinesByLabel].flatMap(([label, machines]) =>
      machines.includes(machine) ? [label] : [],
    );
  }

  /** @param count the number of machines, if the user has set it */
  addRequired(label: Label, count: number | undefined): void {
    // A machine has only one value for each key.
    const free = this.#machines.filter(
      (machine) => !this.labelsOn(machine).some((other) => isSameKey(label, other)),
    );
    const chosen = new Set<Machine>();
    // The service with the most constraints chooses first, so that the others can reuse its machines.
    for (const service of label.services.toSorted(byDescending(({ constraints }) => constraints.length))) {
      const eligible = allowed(service.constraints, free).filter((machine) =>
        hasAllowedName(service, machine),
      );
      const wanted = count ?? this.#defaultCount(label, free, eligible);
      for (const machine of this.#bestFirst(eligible, label, service, chosen).slice(0, wanted))
        chosen.add(machine);
    }
    this.#machinesByLabel.set(label, [...chosen]);
  }

  /** Adds a label of the settings that no constraint requires, such as a zone. It goes on the workers first. */
  addUnused(label: Label, count: number): void {
    const free = this.#machines.filter(
      (machine) => !this.labelsOn(machine).some(({ key }) => key === label.key),
    );
    const ofSameNode = free.filter((machine) =>
      this.labelsOn(machine).some((other) => shareNode(label, other, this.#scripted)),
    );
    const bestFirst = new Set([...ofSameNode, ...preferred(free), ...free]);
    this.#machinesByLabel.set(label, [...bestFirst].slice(0, count));
  }

  #defaultCount(label: Label, free: readonly Machine[], eligible: readonly Machine[]): number {
    const values = this.#required.filter((other) => isSameKey(label, other));
    const openValues = values.filter((other) => !this.#machinesByLabel.has(other)).length;
    // Each further value of the key needs a machine too.
    const available = Math.max(1, free.length - (openValues - 1));
    const needed = Math.min(machinesNeeded(label, this.#scripted, values.length), available);
    if (needed > 0 && hasExactCount(label, this.#scripted)) return needed;
    const equalShare = Math.floor(preferred(eligible).length / openValues);
    return Math.max(1, needed, equalShare);
  }

  /** @param chosen the machines that get the label for other services */
  #bestFirst(
    eligible: readonly Machine[],
    label: Label,
    service: Placement,
    chosen: ReadonlySet<Machine>,
  ): readonly Machine[] {
    const workers = preferred(eligible);
    const belongsWithLabel = (other: Label): boolean =>
      other.services.includes(service) || shareNode(label, other, this.#scripted);
    return eligible.toSorted(
      byDescending(
        (machine) => chosen.has(machine),
        (machine) => isNamedBy(machine, label, this.#scripted),
        (machine) => this.labelsOn(machine).filter(belongsWithLabel).length,
        (machine) => workers.includes(machine),
        // The fewest labels, so that different labels go on different machines.
        (machine) => -this.labelsOn(machine).length,
        // Among equal machines, prefer the last.
        (machine) => eligible.indexOf(machine),
      ),
    );
  }
}

function pairOf({ key, value }: Label): string {
  return `${key}=${value}`;
}

function parseLabel(pair: string): Label {
  const [, key = pair, value = ''] = /^([^=]*)=(.*)$/.exec(pair) ?? [];
  return { kind: 'labels', key, value, services: [] };
}

function isSameKey(one: Label, other: Label): boolean {
  return one.kind === other.kind && one.key === other.key;
}

function isSamePair(one: Label, other: Label): boolean {
  return one.key === other.key && one.value.toLowerCase() === other.value.toLowerCase();
}

/** Whether a script adds the label, and a service with it needs a role. Its node must then have that role. */
function isScriptedForRole(label: Label, scripted: ScriptedLabels): boolean {
  const needsRole = ({ constraints }: Placement): boolean =>
    constraints.some(({ field }) => field === 'role');
  return nodesOf(label, scripted).length > 0 && label.services.some(needsRole);
}

function hasExactCount(label: Label, scripted: ScriptedLabels): boolean {
  return pinsFiles(label) || nodesOf(label, scripted).length > 0;
}

/** The fewest machines that must have the label. @param valueCount how many values its key has */
function machinesNeeded(label: Label, scripted: ScriptedLabels, valueCount: number): number {
  const { services } = label;
  if (hasExactCount(label, scripted)) {
    const named = new Set(nodesOf(label, scripted)).size;
    return Math.max(named, ...services.map((service) => machinesOfPinned(service, services, valueCount)));
  }
  return Math.max(
    ...services.map(({ replicas = 1, maxPerMachine }) => Math.ceil(replicas / (maxPerMachine ?? Infinity))),
  );
}

/** The nodes to which the project's commands add the label. */
function nodesOf(label: Label, scripted: ScriptedLabels): readonly string[] {
  return scripted.filter(([node, pair]) => node !== '' && pair === pairOf(label)).map(([node]) => node);
}

/** Whether a command names this machine for the label. The script's own host is skipped: it means any manager. */
function isNamedBy({ name }: Machine, label: Label, scripted: ScriptedLabels): boolean {
  const named = scripted.filter(([node, , source]) => node !== scriptHost || source === 'fix');
  return nodesOf(label, named).includes(name);
}

function shareNode(one: Label, other: Label, scripted: ScriptedLabels): boolean {
  return nodesOf(one, scripted).some((node) => nodesOf(other, scripted).includes(node));
}

function requestFor(labels: readonly Label[]): MachineRequest {
  const request: Partial<Record<Label['kind'], Record<string, string>>> = {};
  for (const kind of ['labels', 'engineLabels'] as const) {
    const pairs = labels.filter((label) => label.kind === kind).map(({ key, value }) => [key, value]);
    if (pairs.length > 0) request[kind] = Object.fromEntries(pairs);
  }
  return request;
}

function requiredLabels(placed: readonly Placement[]): readonly Label[] {
  const required = new Map<string, Label>();
  for (const service of placed) {
    for (const { field, label: key, operator, value } of service.constraints) {
      if (operator !== '==' || (field !== 'node label' && field !== 'engine label')) continue;
      const kind = field === 'node label' ? 'labels' : 'engineLabels';
      // Constraints compare values without regard to case.
      const id = `${kind} ${key}=${value.toLowerCase()}`;
      const label = required.get(id) ?? { kind, key, value, services: [] };
      label.services.push(service);
      required.set(id, label);
    }
  }
  return [...required.values()];
}

/** Whether the label pins a service with local files to its machines. A global service has files on every machine. */
function pinsFiles({ services }: Label): boolean {
  return services.some(({ isBound, isSingle, replicas }) => isBound && (replicas !== undefined || isSingle));
}

/** A cluster that survives the loss of one machine needs this many. */
const clusterMachines = 3;

/**
 * The number of machines that one service of a label needs. Members of a cluster are not meant to share one.
 * @param valueCount how many values the key has. Different values already spread a cluster over different machines
 */
function machinesOfPinned(service: Placement, services: readonly Placement[], valueCount: number): number {
  const { isBound, replicas = 1, maxPerMachine, cluster } = service;
  // Replicas with local files get a machine each. Others can all share one.
  const defaultPerMachine = isBound ? 1 : Math.max(1, replicas);
  const forReplicas = Math.ceil(replicas / (maxPerMachine ?? defaultPerMachine));
  if (cluster === undefined) return forReplicas;
  const members = services.filter((other) => other.cluster === cluster).length;
  return Math.max(forReplicas, Math.min(members, Math.ceil(clusterMachines / valueCount)));
}

function hasAllowedName({ constraints }: Placement, { name }: Machine): boolean {
  const allows = ({ operator, value }: Constraint): boolean =>
    operator === '==' ? value === name : value !== name;
  return constraints.filter(({ field }) => namesMachine(field)).every(allows);
}
