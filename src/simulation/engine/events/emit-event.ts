// Builds the events of an engine.

import type { Engine } from '../node.ts';
import type { EngineEvent, EventLog } from './event-log.ts';

export interface RecordingEngine extends Engine {
  readonly events: EventLog;
}

export type Attributes = readonly (readonly [name: string, value: string])[];

interface EventFields {
  readonly type: string;
  readonly action: string;
  readonly id: string;
  readonly scope: 'local' | 'swarm';
  readonly attributes: Attributes;
}

/**
 * An event, with its attributes sorted by name.
 * @param time virtual time in microseconds
 */
export function createEvent(time: number, { type, action, id, scope, attributes }: EventFields): EngineEvent {
  const sorted = [...attributes].sort(([a], [b]) => (a < b ? -1 : 1));
  return {
    Type: type,
    Action: action,
    Actor: { ID: id, Attributes: Object.fromEntries(sorted) },
    scope,
    at: time,
  };
}

/** @param time virtual time in microseconds */
export function emitEvent({ events }: RecordingEngine, time: number, fields: EventFields): void {
  events.add(createEvent(time, fields));
}
