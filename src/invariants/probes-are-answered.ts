// A leader that does not know how far a member's log matches probes it (I-13; R-R75 to R-R78): it sends one append with entries, then no
// other until the member has answered something. While it sends the member a snapshot, it sends no appends at all. A message leaves only
// after its round is saved, and by then the leader may have changed the member's state again. So only messages that leave in the third
// round of a state were certainly made in it, and the answer that allows one may have come since the round before.

import type { Progress } from '../raft/index.ts';
import { ByRaftId } from './by-raft-id.ts';
import type { Invariant } from './invariant.ts';

interface Member {
  state: Progress['state'] | undefined;
  /** The round in which the member was first seen in this state. */
  since: number;
  /** The leader has sent it entries that were certainly made in probe, and no answer since then allows another append. */
  due: boolean;
  /** The rounds in which the member's last answers came, as far as they can still allow an append. */
  readonly answers: number[];
}

interface Leader {
  readonly term: number;
  readonly members: ByRaftId<Member>;
  /** The number of events in which the leader sent it appends, and the last of these events. */
  rounds: number;
  event: number;
}

export const probesAreAnswered: Invariant = {
  name: 'a member in probe is sent one append with entries per answer, and none while it gets a snapshot',
  watch(hold, { world }) {
    const leaders = new ByRaftId<Leader>();
    return {
      only: { arriving: ['append-response', 'heartbeat-response'], sent: ['append'] },
      arriving({ kind, from, to, term }) {
        const leader = leaders.get(to);
        const member = leader?.term === term ? leader.members.get(from) : undefined;
        if (member === undefined) return;
        if (leader !== undefined) member.answers.push(leader.rounds);
        if (kind === 'append-response') member.state = undefined;
      },
      sent(message, { raft, self: { host } }) {
        if (message.kind !== 'append' || message.entries.length === 0 || message.term !== raft.term) return;
        const { to, term } = message;
        let leader = leaders.get(raft.id);
        if (leader?.term !== term) {
          leader = { term, members: new ByRaftId(), rounds: 0, event: -1 };
          leaders.set(raft.id, leader);
        }
        if (leader.event !== world.handled) {
          leader.event = world.handled;
          leader.rounds += 1;
        }
        let member = leader.members.get(to);
        if (member === undefined) {
          member = { state: undefined, since: 0, due: false, answers: [] };
          leader.members.set(to, member);
        }
        const state = raft.progress.find(({ id }) => id === to)?.state;
        if (member.state !== state) {
          member.state = state;
          member.since = leader.rounds;
        }
        const { rounds } = leader;
        const settled = rounds - member.since >= 2;
        const { answers } = member;
        while (rounds - (answers[0] ?? rounds) > 2) answers.shift();
        const excused = !member.due || answers.length > 0;
        if (member.due) answers.shift();
        hold(
          !settled || state !== 'snapshot',
          () => `${host} sends entries to member ${to}, which gets a snapshot`,
        );
        hold(
          !settled || state !== 'probe' || excused,
          () => `${host} probes member ${to} again before it has answered anything`,
        );
        member.due = settled && state === 'probe';
      },
    };
  },
};
