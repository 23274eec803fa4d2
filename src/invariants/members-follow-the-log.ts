// The log alone decides who is a member (I-18, I-36; R-R97, R-R125): the entries that a manager has applied make its configuration and its
// list of members. There are two exceptions, in which a manager knows more than it has applied, until it has applied that too. A snapshot
// brings the configuration that its sender had when it sent it (R-R21), and a newcomer is told the members of that moment (R-R121).

import { ByRaftId } from './by-raft-id.ts';
import { isSameList } from './history.ts';
import type { Invariant } from './invariant.ts';

/** A manager has a snapshot to install. How far it will be ahead shows when it has installed it. */
const unknown = Number.MAX_SAFE_INTEGER;

export const membersFollowTheLog: Invariant = {
  name: 'the members a manager knows are what the entries it has applied make them',
  watch(hold, { history }) {
    /** By Raft ID, the index up to which a manager is ahead. */
    const ahead = new ByRaftId<number>();
    /** The voters that a manager was last found to know. Most entries change nothing of that. */
    const confirmed = new ByRaftId<readonly number[]>();
    return {
      only: { manager: ['applied', 'configuration'] },
      manager({ host, manager, now, before }) {
        const { raft } = manager;
        if (raft.log.receivedSnapshot !== null) {
          ahead.set(raft.id, unknown);
          confirmed.delete(raft.id);
          return;
        }
        const { voters } = now.configuration;
        const agreed = history.votersAt(now.applied);
        if (agreed === undefined) return;
        const isUnchanged =
          before?.configuration === now.configuration &&
          confirmed.get(raft.id) === agreed &&
          manager.members.size === voters.length;
        if (isUnchanged) return;
        confirmed.delete(raft.id);
        const isAsAgreed =
          isSameList(voters, agreed) &&
          manager.members.size === voters.length &&
          voters.every((id) => manager.members.has(id));
        if (isAsAgreed && before !== undefined && ahead.get(raft.id) !== unknown) {
          confirmed.set(raft.id, agreed);
          return;
        }
        const members = [...manager.members.keys()].sort((a, b) => a - b);
        if (before === undefined || ahead.get(raft.id) === unknown) {
          const index = history.whenVoters(voters, now.applied);
          hold(
            index !== undefined,
            () => `${host}, applied ${now.applied}, has the configuration [${voters}] that never was`,
          );
          ahead.set(raft.id, isSameList(members, voters) ? (index ?? 0) : history.last);
        }
        if (now.applied < (ahead.get(raft.id) ?? 0)) return;
        hold(
          isSameList(voters, agreed),
          () => `${host}, applied ${now.applied}, has the configuration [${voters}], it is [${agreed}]`,
        );
        hold(
          !voters.includes(raft.id) || isSameList(members, voters),
          () => `${host}, applied ${now.applied}, lists the members [${members}], they are [${voters}]`,
        );
      },
    };
  },
};
