// In manual time, a client's requests would follow each other with no pause at all, which no real client manages. The
// leader would then still be writing what follows from one request, such as a new service's ports, during the next.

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

/** A leader without a quorum cannot finish, and waiting for it would only use up the fault. */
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
