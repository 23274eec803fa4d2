// Identifies the events at which a chain of causes can begin.

import type { Root } from './explanation.ts';
import type { Event } from './record.ts';

/**
 * The kind of root cause that an event is, if any: an external input, or a timer that counts as its own
 * cause.
 */
export function rootOf({ kind, body }: Event): Root | undefined {
  if (kind === 'command' || kind === 'fault') return kind;
  if (kind !== 'timer') return undefined;
  switch (body.kind) {
    case 'manager.tick':
    case 'agent.heartbeat':
      return 'timer';
    case 'agent.container':
      return body.what === 'ended' || body.what === 'probe' || body.what === 'probe-timeout'
        ? 'timer'
        : undefined;
    case 'manager.reactor': {
      const { kind: timer } = body.timer;
      return timer === 'expire' || timer === 'orphan' || timer === 'watch' || timer === 'rest'
        ? 'timer'
        : undefined;
    }
    default:
      return undefined;
  }
}
