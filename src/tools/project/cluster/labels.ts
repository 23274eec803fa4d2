// Assigns the labels that placement constraints require, and those of the user's settings, to machines.

import type { MachineRequest } from '../../../lab/setup/cluster.ts';
import type { Constraint } from '../../../simulation/model/constraint.ts';
import { type NodeLabel, scriptHost } from '../load/stack-file.ts';
import { allowed, type Machine, namesMachine, type Placement, preferred } from './machines.ts';

type NodeLabels = readonly NodeLabel[];

interface RequiredLabel {
  readonly kind: 'labels' | 'engineLabels';
  readonly label: string;
  readonly value: string;
  readonly users: Placement[];
}

/**
 * A label that pins a service with local files goes on one machine per replica, and different labels go on
 * different machines. One that a command gives to some nodes goes on as many. Any other label goes on all eligible
 * machines, which are divided among its values.
 * @param counts the user's number of machines, by `KEY=VALUE`
 * @param scripted what the project's commands give to which node. The labels of one node stay together
 * @returns the labels by machine
 */
export function labelsFor(
  placed: readonly Placement[],
  machines: readonly Machine[],
  counts: ReadonlyMap<string, number>,
  scripted: NodeLabels,
): ReadonlyMap<string, MachineRequest> {
  // A label that needs a role decides that of the machine that it shares with others.
  const decidesRole = (each: RequiredLabel): number =>
    Number(
      nodesOf(each, scripted).length > 0 &&
        each.users.some(({ constraints }) => constraints.some(({ field }) => field === 'role')),
    );
  const required = requiredLabels(placed).toSorted((a, b) => decidesRole(b) - decidesRole(a));
  const assigned = new Map<RequiredLabel, readonly Machine[]>();
  const labelsOn = (machine: Machine): readonly RequiredLabel[] =>
    [...assigned].flatMap(([label, on]) => (on.includes(machine) ? [label] : []));
  for (const each of [...required.filter(pinsFiles), ...required.filter((other) => !pinsFiles(other))]) {
    const { kind, label, value, users } = each;
    const isSameKey = (other: RequiredLabel): boolean => other.kind === kind && other.label === label;
    const free = machines.filter((machine) => !labelsOn(machine).some(isSameKey));
    const values = required.filter((other) => isSameKey(other) && !assigned.has(other)).length;
    const allValues = required.filter(isSameKey).length;
    const chosen = new Set<Machine>();
    // Users that can share the machines go first, so that the others reuse those.
    for (const user of users.toSorted((a, b) => b.constraints.length - a.constraints.length)) {
      const eligible = allowed(user.constraints, free).filter((machine) => hasAllowedName(user, machine));
      const pool = preferred(eligible);
      const rank = (machine: Machine): number => {
        const labels = labelsOn(machine);
        const alsoRequired = labels.filter(
          (other) => other.users.includes(user) || shareNode(each, other, scripted),
        ).length;
        return (
          Number(chosen.has(machine)) * 1e6 +
          Number(isNamedBy(machine, each, scripted)) * 1e5 +
          alsoRequired * 1e4 +
          Number(pool.includes(machine)) * 1e2 -
          labels.length
        );
      };
      const share = Math.max(1, Math.floor(pool.length / values));
      // Each further value of the label needs a machine too.
      const available = Math.max(1, free.length - values + 1);
      const needed = Math.min(machinesNeeded(each, scripted, allValues), available);
      const isExact = pinsFiles(each) || nodesOf(each, scripted).length > 0;
      const wanted =
        counts.get(`${label}=${value}`) ?? (isExact && needed > 0 ? needed : Math.max(needed, share));
      for (const machine of eligible
        .toReversed()
        .sort((a, b) => rank(b) - rank(a))
        .slice(0, wanted))
        chosen.add(machine);
    }
    assigned.set(each, [...chosen]);
  }
  // The user's other labels, such as zones, go on the workers first.
  for (const [pair, wanted] of counts) {
    const [, label = pair, value = ''] = /^([^=]*)=(.*)$/.exec(pair) ?? [];
    if (required.some((each) => each.label === label && each.value.toLowerCase() === value.toLowerCase()))
      continue;
    const free = machines.filter((machine) => !labelsOn(machine).some((other) => other.label === label));
    const own: RequiredLabel = { kind: 'labels', label, value, users: [] };
    const alike = free.filter((machine) =>
      labelsOn(machine).some((other) => shareNode(own, other, scripted)),
    );
    assigned.set(own, [...new Set([...alike, ...preferred(free), ...free])].slice(0, wanted));
  }
  return new Map(machines.map((machine) => [machine.name, requestFor(labelsOn(machine))]));
}

/** The fewest machines that must have the label. @param values how many values its key has */
function machinesNeeded(label: RequiredLabel, scripted: NodeLabels, values: number): number {
  const { users } = label;
  const named = new Set(nodesOf(label, scripted)).size;
  if (pinsFiles(label) || named > 0)
    return Math.max(named, ...users.map((user) => machinesOfPinned(user, users, values)));
  return Math.max(
    ...users.map(({ replicas = 1, maxPerMachine }) => Math.ceil(replicas / (maxPerMachine ?? Infinity))),
  );
}

function nodesOf({ label, value }: RequiredLabel, scripted: NodeLabels): readonly string[] {
  return scripted.filter(([node, pair]) => node !== '' && pair === `${label}=${value}`).map(([node]) => node);
}

/** The node on which a script runs is any manager, and not the one that happens to have its name. */
function isNamedBy({ name }: Machine, label: RequiredLabel, scripted: NodeLabels): boolean {
  return name !== scriptHost && nodesOf(label, scripted).includes(name);
}

function shareNode(one: RequiredLabel, other: RequiredLabel, scripted: NodeLabels): boolean {
  return nodesOf(one, scripted).some((node) => nodesOf(other, scripted).includes(node));
}

function requestFor(required: readonly RequiredLabel[]): MachineRequest {
  const [labels, engineLabels] = (['labels', 'engineLabels'] as const).map((wanted) => {
    const pairs = required
      .filter(({ kind }) => kind === wanted)
      .map(({ label, value }) => [label, value] as const);
    return pairs.length === 0 ? undefined : Object.fromEntries(pairs);
  });
  return { ...(labels && { labels }), ...(engineLabels && { engineLabels }) };
}

function requiredLabels(placed: readonly Placement[]): readonly RequiredLabel[] {
  const required = new Map<string, RequiredLabel>();
  for (const service of placed) {
    for (const { field, label, operator, value } of service.constraints) {
      if (operator !== '==' || (field !== 'node label' && field !== 'engine label')) continue;
      const kind = field === 'node label' ? 'labels' : 'engineLabels';
      // Constraints compare values without regard to case.
      const key = `${kind} ${label}=${value.toLowerCase()}`;
      const known = required.get(key) ?? { kind, label, value, users: [] };
      known.users.push(service);
      required.set(key, known);
    }
  }
  return [...required.values()];
}

function pinsFiles({ users }: RequiredLabel): boolean {
  return users.some(({ isBound, isSingle, replicas }) => isBound && (replicas !== undefined || isSingle));
}

/** A cluster that survives the loss of one machine needs this many. */
const clusterMachines = 3;

/**
 * The number of machines that a user of a pinning label needs. Members of a cluster are not meant to share one.
 * @param values how many values the label has. Each selects other machines, which spreads a cluster already.
 */
function machinesOfPinned(user: Placement, users: readonly Placement[], values: number): number {
  const { isBound, replicas = 1, maxPerMachine, cluster } = user;
  const members = users.filter((other) => cluster !== undefined && other.cluster === cluster).length;
  return Math.max(
    Math.ceil(replicas / (maxPerMachine ?? (isBound ? 1 : replicas || 1))),
    Math.min(members, Math.ceil(clusterMachines / values)),
  );
}

function hasAllowedName({ constraints }: Placement, { name }: Machine): boolean {
  const matches = ({ operator, value }: Constraint): boolean => (value === name) === (operator === '==');
  return constraints.filter(({ field }) => namesMachine(field)).every(matches);
}
