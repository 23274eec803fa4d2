// Adds an event to an engine's event log.

import type { EngineEvent } from './event-log.ts';
import type { Engine } from './node.ts';

export type Attributes = readonly (readonly [name: string, value: string])[];

interface EventFields {
  readonly type: string;
  readonly action: string;
  readonly id: string;
  readonly scope: 'local' | 'swarm';
  readonly attributes: Attributes;
}

/**
 * Adds an event, with its attributes sorted by name.
 * @param time virtual time in microseconds
 */
export function emitEvent(
  engine: Engine,
  time: number,
  { type, action, id, scope, attributes }: EventFields,
): void {
  const sorted = [...attributes].sort(([a], [b]) => (a < b ? -1 : 1));
  const event: EngineEvent = {
    Type: type,
    Action: action,
    Actor: { ID: id, Attributes: Object.fromEntries(sorted) },
    scope,
    at: time,
  };
  engine.events.add(event);
}
