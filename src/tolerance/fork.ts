// A copy of a world after its setup, as a workload. A run that starts there is the same, event by event, as one
// that starts from scratch.

import type { Condition } from '../properties/conditions/condition.ts';
import type { StatedProperty } from '../properties/properties.ts';
import type { Workload } from '../run/workload.ts';
import { Session } from '../session/session.ts';

/**
 * The conditions that depend only on the world as it is. The others have a client that sends requests, markers in
 * volumes or a memory, which a copy of the world lacks.
 */
const stateless: ReadonlySet<Condition['kind']> = new Set([
  'running',
  'has quorum',
  'converged',
  'all converged',
  'leader',
  'managers',
  'node',
  'tasks',
] as const);

export function isStateless({ property }: Pick<StatedProperty, 'property'>): boolean {
  return 'condition' in property && stateless.has(property.condition.kind);
}

const empty = { cluster: { managers: 1 }, fresh: true } as const;

/**
 * Call it from a fault source, between two events.
 * @returns undefined if a copy would behave differently
 */
export function forkOf(session: Session): Workload | undefined {
  const { properties, fibers } = session;
  const { inForce } = properties;
  // Fibers are not copied. One is that of the faults.
  if (fibers.size > properties.fiberCount + 1 || !inForce.every(startsAlike)) return undefined;
  const stated = inForce.map(({ property }) => property);
  const original = new Session({ ...empty, seed: '1' });
  original.copy(session);
  return {
    setup: empty,
    start: (copy) => {
      copy.copy(original);
      for (const property of stated) copy.properties.add(property);
      return { run: () => undefined, location: () => undefined };
    },
  };
}

/** Whether a new monitor of the property would be in the state of this one. */
function startsAlike(stated: StatedProperty): boolean {
  const { property, monitor } = stated;
  if (!isStateless(stated)) return false;
  return property.operator === 'eventually' || (monitor.hasEvidence && monitor.metSince !== undefined);
}
