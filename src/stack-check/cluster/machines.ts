// Names the machines of a generated swarm, and filters them by placement constraints.

import { isMachineName } from '../../lab/cluster.ts';
import type { Constraint } from '../../model/constraint.ts';
import type { NodeRole } from '../../model/state.ts';

export interface Size {
  readonly managers: number;
  readonly workers: number;
}

export interface Machine {
  readonly name: string;
  readonly role: NodeRole;
}

/** `manager1`, `worker1` and so on, except for machines that a constraint names by hostname or ID. */
export function machinesFor(
  { managers, workers }: Size,
  constraints: readonly (readonly Constraint[])[],
): readonly Machine[] {
  const machines: Machine[] = [
    ...Array.from({ length: managers }, (_, i) => ({ name: `manager${i + 1}`, role: 'manager' as const })),
    ...Array.from({ length: workers }, (_, i) => ({ name: `worker${i + 1}`, role: 'worker' as const })),
  ];
  const named = new Set<string>();
  for (const all of constraints) {
    for (const { field, operator, value } of all) {
      const isName = (field === 'hostname' || field === 'id') && operator === '==' && isMachineName(value);
      if (!isName || machines.some(({ name }) => name === value)) continue;
      const free = preferred(allowed(all, machines)).findLast(({ name }) => !named.has(name));
      if (free === undefined) continue;
      machines[machines.indexOf(free)] = { name: value, role: free.role };
      named.add(value);
    }
  }
  return machines;
}

/** The machines whose role satisfies the constraints. */
export function allowed(
  constraints: readonly Constraint[],
  machines: readonly Machine[],
): readonly Machine[] {
  const wanted = constraints.find(({ field }) => field === 'role');
  if (wanted === undefined) return machines;
  const isRight = ({ role }: Machine) => role === wanted.value.toLowerCase();
  return machines.filter((machine) => isRight(machine) === (wanted.operator === '=='));
}

/** The workers, if there are any: most users keep workloads off their managers. */
export function preferred(machines: readonly Machine[]): readonly Machine[] {
  const workers = machines.filter(({ role }) => role === 'worker');
  return workers.length > 0 ? workers : machines;
}
