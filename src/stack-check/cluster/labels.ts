// Which machines have the labels that constraints name.

import { listOf } from '../../explain/explanation.ts';
import type { MachineRequest } from '../../lab/cluster.ts';
import type { Constraint } from '../../model/constraint.ts';
import { allowed, type Machine, preferred } from './machines.ts';

/** What placement needs to know of a service. */
export interface Placed {
  readonly constraints: readonly Constraint[];
  /** It has data that stays on its machine. */
  readonly isBound: boolean;
  /** Machines that it needs if each is to have one copy. */
  readonly copies: number;
}

/**
 * A label that holds data where it is belongs to one machine. Any other is on as many as there are, and different values of one label share
 * them.
 */
export function labelsFor(
  placed: readonly Placed[],
  machines: readonly Machine[],
): { readonly nodes: ReadonlyMap<string, MachineRequest>; readonly made: readonly string[] } {
  interface Wanted {
    readonly kind: 'labels' | 'engineLabels';
    readonly label: string;
    readonly value: string;
    readonly users: Placed[];
  }
  const wanted: Wanted[] = [];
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
  // Those with data choose first: one machine each.
  const isBound = ({ users }: Wanted): boolean => users.some((user) => user.isBound);
  for (const each of [...wanted.filter(isBound), ...wanted.filter((other) => !isBound(other))]) {
    const { kind, label, value, users } = each;
    const common = users.reduce<readonly Machine[]>(
      (left, { constraints }) => left.filter((machine) => allowed(constraints, machines).includes(machine)),
      machines,
    );
    // Some may want managers, and others workers.
    const pool = common.length > 0 ? preferred(common) : machines;
    const free = pool
      .map(({ name }) => name)
      .filter((name) => nodes.get(name)?.[kind]?.[label] === undefined);
    const others = wanted.filter((other) => other.kind === kind && other.label === label && !isBound(other));
    const share = Math.ceil(free.length / Math.max(1, others.length - others.indexOf(each)));
    const copies = Math.max(...users.map((user) => user.copies));
    const chosen = isBound(each) && common.length > 0 ? free.slice(-copies) : free.slice(0, share);
    for (const name of chosen) {
      const machine = nodes.get(name) ?? {};
      nodes.set(name, { ...machine, [kind]: { ...machine[kind], [label]: value } });
    }
    made.push(`${listOf(chosen, 6)} ${chosen.length === 1 ? 'has' : 'have'} the label ${label}=${value}`);
  }
  return { nodes, made };
}
