// `/_ping`: the first request of every docker command. The response includes the node's swarm status.

import { type Engine, volatileStateOf } from './node.ts';
import type { Reply } from './route.ts';
import { swarmState } from './swarm-state.ts';

/** Handles GET and HEAD; the caller drops the body for HEAD. */
export function ping(engine: Engine): Reply {
  const { state, manager } = swarmState(volatileStateOf(engine));
  const swarm = state === 'active' ? `active/${manager ? 'manager' : 'worker'}` : state;
  return {
    status: 200,
    type: 'text/plain; charset=utf-8',
    headers: [
      ['builder-version', '2'],
      ['cache-control', 'no-cache, no-store, must-revalidate'],
      ['pragma', 'no-cache'],
      ['swarm', swarm],
    ],
    body: 'OK',
  };
}
