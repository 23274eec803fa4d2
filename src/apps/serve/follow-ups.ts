// Delays a client's request until the leader has made the writes that follow from earlier requests, such as a new
// service's ports. In manual time (manual-time.ts), no virtual time passes between two requests. Without this delay,
// requests would overlap those writes, although no real client is that fast.

import { countReachedMembers } from '../../lab/observe/blockers.ts';
import type { Session } from '../../lab/session/session.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { Fiber } from '../../simulation/engine/fiber.ts';
import type { Endpoint } from '../../simulation/engine/http.ts';
import { second } from '../../simulation/model/duration.ts';
import { majority } from '../../simulation/raft/quorum.ts';

/** A leader with a slow disk, or with much to write, delays a request no longer than this. */
const longestPause = second;

/** Waits until the leader has committed the writes that it has queued, and those that they cause at once. */
function* awaitFollowUps(swarm: Swarm): Fiber<void> {
  yield { until: () => !isWriting(swarm), deadline: swarm.world.now + longestPause };
}

/** Wraps an engine so that each request begins after `awaitFollowUps`. */
export function afterFollowUps(session: Session, engine: Endpoint): Endpoint {
  return {
    *request(request) {
      yield* awaitFollowUps(session.swarm);
      return yield* engine.request(request);
    },
  };
}

/**
 * Whether a leader has a write in flight, and a quorum to commit it. Without a quorum, waiting for the write would only
 * let the fault's duration pass.
 */
function isWriting(swarm: Swarm): boolean {
  return swarm
    .allManagers()
    .some(
      ([host, { leadership, members }]) =>
        leadership?.inFlight !== undefined &&
        !swarm.world.isPaused(host) &&
        countReachedMembers(swarm, host) >= majority(members.size),
    );
}
