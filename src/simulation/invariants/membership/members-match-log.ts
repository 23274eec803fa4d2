// The log alone determines membership (I-18, I-36; R-R97, R-R125): a manager's configuration and member list
// result from the entries that it has applied. In two cases a manager is temporarily ahead of what it has
// applied: a snapshot carries the configuration that its sender had when sending (R-R21), and a joining
// manager receives the members at the time of the join (R-R121).

import { isSameList } from '../harness/history.ts';
import type { Invariant } from '../harness/invariant.ts';
import { RaftIdMap } from '../harness/raft-id-map.ts';

/** Marks a manager that has a snapshot to install. How far it is ahead is known only afterwards. */
const unknownIndex = Number.MAX_SAFE_INTEGER;

export const membersMatchLog: Invariant = {
  id: 'membership/members-match-log',
  name: "a manager's configuration and member list result from the entries that it has applied",
  watch(assert, { history }) {
    /** By Raft ID, the index up to which a manager is ahead. */
    const ahead = new RaftIdMap<number>();
    /** The voters last verified for each manager. Most entries do not change them. */
    const confirmed = new RaftIdMap<readonly number[]>();
    return {
      only: { manager: ['applied', 'configuration'] },
      manager({ host, manager, now, before }) {
        const { raft } = manager;
        if (raft.log.receivedSnapshot !== null) {
          ahead.set(raft.id, unknownIndex);
          confirmed.delete(raft.id);
          return;
        }
        const { voters } = now.configuration;
        const expected = history.votersAt(now.applied);
        if (expected === undefined) return;
        const isUnchanged =
          before?.configuration === now.configuration &&
          confirmed.get(raft.id) === expected &&
          manager.members.size === voters.length;
        if (isUnchanged) return;
        confirmed.delete(raft.id);
        const isAsExpected =
          isSameList(voters, expected) &&
          manager.members.size === voters.length &&
          voters.every((id) => manager.members.has(id));
        if (isAsExpected && before !== undefined && ahead.get(raft.id) !== unknownIndex) {
          confirmed.set(raft.id, expected);
          return;
        }
        const members = [...manager.members.keys()].sort((a, b) => a - b);
        if (before === undefined || ahead.get(raft.id) === unknownIndex) {
          const index = history.firstIndexWithVoters(voters, now.applied);
          assert(
            index !== undefined,
            () => `${host}, applied ${now.applied}, has the configuration [${voters}] that never existed`,
          );
          ahead.set(raft.id, isSameList(members, voters) ? (index ?? 0) : history.last);
        }
        if (now.applied < (ahead.get(raft.id) ?? 0)) return;
        assert(
          isSameList(voters, expected),
          () => `${host}, applied ${now.applied}, has the configuration [${voters}] instead of [${expected}]`,
        );
        assert(
          !voters.includes(raft.id) || isSameList(members, voters),
          () => `${host}, applied ${now.applied}, lists the members [${members}] instead of [${voters}]`,
        );
      },
    };
  },
};
