// Names the machines of a generated swarm, and filters them by placement constraints.

import { isMachineName } from '../../../lab/setup/cluster.ts';
import type { Constraint } from '../../../simulation/model/constraint.ts';
import type { NodeRole } from '../../../simulation/model/state.ts';

export interface Size {
  readonly managers: number;
  readonly workers: number;
}

export interface Machine {
  readonly name: string;
  readonly role: NodeRole;
}

/** The placement requirements of a service. */
export interface Placement {
  readonly constraints: readonly Constraint[];
  /** Whether the service mounts files that are local to a machine. */
  readonly isBound: boolean;
  /** Whether the service is meant to run once, even if global: it has a fixed hostname or is a single writer. */
  readonly isSingle: boolean;
  /** Equal for the services that may form one cluster. */
  readonly cluster: string | undefined;
  /** Undefined for a global service. */
  readonly replicas: number | undefined;
  /** Undefined if there is no limit. */
  readonly maxPerMachine: number | undefined;
}

/** Whether a constraint field identifies one machine. A generated machine gets that ID or address as its name. */
export function namesMachine(field: Constraint['field']): boolean {
  return field === 'hostname' || field === 'id' || field === 'ip';
}

export function isManagerName(hostname: string): boolean {
  return /manager|master|leader|mgr/i.test(hostname);
}

/**
 * The platforms by machine name, for services that need a platform other than `linux/x86_64`. If only one Linux
 * platform is needed, all machines get it. Otherwise the workers after the first get the needed platforms in turn.
 */
export function platformsFor(
  placed: readonly Placement[],
  machines: readonly Machine[],
): ReadonlyMap<string, string> {
  const platforms = placed.map(({ constraints }) => {
    const required = (name: Constraint['field'], fallback: string): string =>
      constraints.find(({ field, operator }) => field === name && operator === '==')?.value ?? fallback;
    return `${required('os', 'linux')}/${required('architecture', 'x86_64')}`;
  });
  // A global service for another platform is optional: it has no tasks where that platform is absent.
  const others = new Set(
    platforms.filter((platform, i) => platform !== 'linux/x86_64' && placed[i]?.replicas !== undefined),
  );
  const [only] = others;
  if (only?.startsWith('linux/') && others.size === 1 && !placed.some(requiresDefaultArchitecture))
    return new Map(machines.map(({ name }) => [name, only]));
  const workers = preferred(machines).slice(1);
  return new Map(
    only === undefined ? [] : workers.map(({ name }, i) => [name, [...others][i % others.size] ?? only]),
  );
}

function requiresDefaultArchitecture({ constraints }: Placement): boolean {
  return constraints.some(({ field, value }) => field === 'architecture' && value === 'x86_64');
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
  const named = new Set(
    constraints.flat().flatMap(({ field, value }) => (field === 'hostname' ? [value] : [])),
  );
  // Handle services with a role constraint first, so that a machine that several services name gets that role.
  const hasRole = (all: readonly Constraint[]): number => Number(all.some(({ field }) => field === 'role'));
  for (const all of constraints.toSorted((a, b) => hasRole(b) - hasRole(a))) {
    for (const { field, operator, value } of all) {
      const isName = namesMachine(field) && operator === '==' && isMachineName(value);
      if (!isName || machines.some(({ name }) => name === value)) continue;
      const unnamed = allowed(all, machines).filter(({ name }) => !named.has(name));
      const suggested = isManagerName(value) ? 'manager' : 'worker';
      const free = unnamed.findLast(({ role }) => role === suggested) ?? unnamed.at(-1);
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
