// What the role manager owes: a promotion at once, and a demotion as soon as the quorum allows it (R-R128 to
// R-R135).

import { second } from '../../model/duration.ts';
import type { Node } from '../../model/objects.ts';
import { lastIndex } from '../../raft/index.ts';
import type { LeadershipView } from '../harness/watched-leadership.ts';
import { blocked, immediately, type Rules, type Work, within } from './backlog.ts';

const retryInterval = 5 * second;

export function roleRules({ manager }: LeadershipView): Rules {
  /** How long a demoted leader tries to transfer its leadership (R-R10, R-R133). */
  const transferTimeout = (5 + 2 * manager.raft.config.electionTimeout) * second;
  function findWork({ id, role, spec }: Node): Work | undefined {
    if (role === spec.role) return undefined;
    if (spec.role === 'manager') return immediately(`node ${id} is not promoted`);
    const { members, peers, self, leadership, raft } = manager;
    // With no write pending, an uncommitted entry is a membership change, which needs the old members' quorum.
    if (raft.log.committed < lastIndex(raft.log)) return blocked;
    const others = [...members.values()].filter(({ nodeId }) => nodeId !== id);
    const reached = others.filter(
      ({ raftId }) => raftId === self.raftId || peers.get(raftId)?.active === true,
    );
    const keepsQuorum = others.length === members.size || reached.length * 2 > others.length;
    if (!keepsQuorum || leadership?.joins.length !== 0) return blocked;
    const wait = retryInterval + (id === self.nodeId ? transferTimeout : 0);
    return within(wait, `node ${id} is not demoted`, members.size);
  }
  return { node: [findWork] };
}
