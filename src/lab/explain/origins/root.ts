// Identifies the events at which tracing through the event graph stops.

import { memoryKills } from '../../../simulation/agent/memory.ts';
import type { Event } from '../record.ts';

/**
 * Whether an event is an external input, or a timer whose scheduling event says nothing about why it mattered.
 * origins.ts finds the user's action behind such a timer.
 */
export function isTrigger({ kind, body }: Event): boolean {
  if (kind === 'command' || kind === 'fault') return true;
  if (kind !== 'timer') return false;
  switch (body.kind) {
    case 'manager.tick':
    case 'agent.heartbeat':
      return true;
    case 'agent.container':
      return ['ended', 'lacks', 'probe', 'probe-timeout', ...memoryKills].includes(body.what);
    case 'manager.reactor':
      return body.timer.kind === 'expire';
    default:
      return false;
  }
}
