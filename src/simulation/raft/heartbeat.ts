// The leader's heartbeats (§5.2). replication.ts handles the responses.

import { send } from './outbox.ts';
import type { RaftState } from './state.ts';

/**
 * Sends every other member a heartbeat (§5.2), with the context of a pending read or an empty one (R-R72,
 * R-R222). etcd: `raft.bcastHeartbeatWithCtx`, `raft.sendHeartbeat`.
 */
export function broadcastHeartbeat<D, S>(raft: RaftState<D, S>, context: string): void {
  for (const member of raft.progress) {
    if (member.id === raft.id) continue;
    // A follower may hold entries beyond its match that differ from the leader's: it must not commit those
    // (R-R72).
    const commit = Math.min(member.match, raft.log.committed);
    send(raft, { kind: 'heartbeat', from: raft.id, to: member.id, term: raft.term, commit, context });
    member.sentCommit = commit;
  }
}
