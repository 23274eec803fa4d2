// Without faults, followers apply entries promptly, and the leader knows which members are reachable (R-R38, R-R74 to
// R-R82). Heartbeats and retransmissions repair almost any lost or missing message within seconds, so a bug that only
// delays an entry violates no safety property.

import { maxReconnectDelay } from '../../manager/connection.ts';
import type { ManagerState } from '../../manager/state.ts';
import { millisecond, second } from '../../model/duration.ts';
import { findProgress, lastIndex } from '../../raft/index.ts';
import { Disturbances } from '../harness/disturbances.ts';
import type { Invariant } from '../harness/invariant.ts';

/** The time in which a follower must apply a new entry: a few messages and syncs, far less than a heartbeat. */
const maxDelay = 200 * millisecond;

/** A member's manager, or whether its machine is off or runs something else. */
type Presence = ManagerState | 'off' | 'other';

export const promptReplication: Invariant = {
  id: 'raft/prompt-replication',
  name: 'without faults, a follower applies an entry within 200 ms of its append, and a leader knows which members are reachable',
  watch(assert, { world, running }) {
    const disturbances = new Disturbances(world);
    /** For each current leader, the last index of its log after each recent append, oldest first. */
    const appends = new WeakMap<ManagerState, { readonly at: number; readonly index: number }[]>();
    return {
      only: { leader: ['last'], manager: [] },
      fault: (fault) => disturbances.record(fault),
      manager({ manager, now }) {
        appends.get(manager)?.push({ at: world.now, index: now.lastIndex });
      },
      leadership(view) {
        const { host, manager: leader } = view;
        const heartbeat = leader.raft.config.heartbeatInterval;
        /** The ticks after which a leader has reached a manager that has started, despite gRPC's backoff. */
        const ticksToConnect = 12 + 3 * heartbeat;
        /** The ticks after which a leader has noticed that a member is silent. */
        const ticksToNotice = 4 + heartbeat;
        const recent = [{ at: world.now, index: lastIndex(leader.raft.log) }];
        appends.set(leader, recent);
        /** By Raft ID, what runs on the member's machine, and for how many ticks that has been unchanged. */
        const seen = new Map<number, { readonly state: Presence; ticks: number }>();
        let due = 0;
        return {
          ended: () => appends.delete(leader),
          idle() {
            while (recent[0] !== undefined && recent[0].at <= world.now - maxDelay)
              due = recent.shift()?.index ?? due;
            for (const [raftId, peer] of leader.peers) {
              const member = leader.members.get(raftId)?.host ?? '';
              const state: Presence = running(raftId) ?? (world.isUp(member) ? 'other' : 'off');
              const known = seen.get(raftId);
              const run = known?.state === state ? known : { state, ticks: 0 };
              seen.set(raftId, run);
              run.ticks += 1;
              if (state === 'other' || !view.isSteadySince(world.now - ticksToNotice * second)) continue;
              if (state === 'off') {
                assert(
                  run.ticks < ticksToNotice || !peer.active,
                  () => `${host} regards ${member} as reachable, but it is off`,
                );
                continue;
              }
              const since = world.now - maxReconnectDelay - (2 + 3 * heartbeat) * second;
              if (run.ticks < ticksToConnect || !disturbances.isCalmSince(since, [host, member])) continue;
              // The follower restarted before it received its first entries, and cannot answer the leader (R-R45).
              if (state.members.size === 0) continue;
              const lag = peer.active ? findLag(leader, state, due) : 'counts as unreachable';
              assert(lag === undefined, () => `under the leader ${host}, ${member} ${lag}`);
            }
          },
        };
      },
    };
  },
};

/**
 * Describes how a follower lags behind its leader. Returns undefined if it does not.
 * @param due the index up to which the follower must have applied the log
 */
function findLag(leader: ManagerState, follower: ManagerState, due: number): string | undefined {
  const { raft, store, waiting, leaderless, peers } = follower;
  // A newer term has begun, and the leader is about to learn of it.
  if (raft.term > leader.raft.term) return undefined;
  const progress = findProgress(leader.raft.progress, raft.id);
  if (raft.leader !== leader.raft.id || leaderless > 0) return 'does not know its leader';
  if (peers.get(raft.leader)?.active !== true) return 'regards its leader as unreachable';
  if (waiting.length > 0) return 'still holds calls';
  if (progress?.state !== 'replicate' || progress.paused) return 'is not in the replicate state';
  // Without a quorum, entries are replicated but not committed.
  if (progress.match < due) return `has acknowledged entries up to ${progress.match}, not ${due}`;
  const committed = Math.min(due, leader.raft.log.committed);
  return store.version < committed
    ? `has applied entries up to ${store.version}, not ${committed}`
    : undefined;
}
