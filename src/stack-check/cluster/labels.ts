// Assigns the labels that placement constraints require to machines.

import { listOf } from '../../explain/explanation.ts';
import type { MachineRequest } from '../../lab/cluster.ts';
import type { Constraint } from '../../model/constraint.ts';
import { allowed, type Machine, preferred } from './machines.ts';

/** The placement requirements of a service. */
export interface Placement {
  readonly constraints: readonly Constraint[];
  /** Whether it has data that is local to a machine. */
  readonly isBound: boolean;
  /** The number of machines it needs for one replica on each. */
  readonly replicas: number;
}

/**
 * A label that pins a service with local data goes on one machine per replica. Any other label goes on all
 * eligible machines, which are divided among its values.
 */
export function labelsFor(
  placed: readonly Placement[],
  machines: readonly Machine[],
): { readonly nodes: ReadonlyMap<string, MachineRequest>; readonly made: readonly string[] } {
  interface RequiredLabel {
    readonly kind: 'labels' | 'engineLabels';
    readonly label: string;
    readonly value: string;
    readonly users: Placement[];
  }
  const wanted: RequiredLabel[] = [];
  for (const service of placed) {
    for (const { field, label, operator, value } of service.constraints) {
      if (operator !== '==' || (field !== 'node label' && field !== 'engine label')) continue;
      const kind = field === 'node label' ? 'labels' : 'engineLabels';
      const known = wanted.find((each) => each.kind === kind && each.label === label && each.value === value);
      if (known === undefined) wanted.push({ kind, label, value, users: [service] });
      else known.users.push(service);
    }
  }
  const nodes = new Map<string, MachineRequest>();
  const made: string[] = [];
  // Labels that pin data are assigned first.
  const isBound = ({ users }: RequiredLabel): boolean => users.some((user) => user.isBound);
  for (const each of [...wanted.filter(isBound), ...wanted.filter((other) => !isBound(other))]) {
    const { kind, label, value, users } = each;
    const common = users.reduce<readonly Machine[]>(
      (left, { constraints }) => left.filter((machine) => allowed(constraints, machines).includes(machine)),
      machines,
    );
    // No machine suits all services if some require managers and others workers.
    const pool = common.length > 0 ? preferred(common) : machines;
    const free = pool
      .map(({ name }) => name)
      .filter((name) => nodes.get(name)?.[kind]?.[label] === undefined);
    const others = wanted.filter((other) => other.kind === kind && other.label === label && !isBound(other));
    const share = Math.ceil(free.length / Math.max(1, others.length - others.indexOf(each)));
    const replicas = Math.max(...users.map((user) => user.replicas));
    const chosen = isBound(each) && common.length > 0 ? free.slice(-replicas) : free.slice(0, share);
    for (const name of chosen) {
      const machine = nodes.get(name) ?? {};
      nodes.set(name, { ...machine, [kind]: { ...machine[kind], [label]: value } });
    }
    made.push(`${listOf(chosen, 6)} ${chosen.length === 1 ? 'has' : 'have'} the label ${label}=${value}`);
  }
  return { nodes, made };
}
