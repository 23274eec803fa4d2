// A leader probes a member whose match index it does not know (I-13; R-R75 to R-R78): it sends one append with entries,
// and no other until the member responds. While it sends the member a snapshot, it sends no appends at all.
//
// The state in which a message was created is not always known: the message is sent only after its round is saved, and
// by then the member's progress state may have changed again. So the check skips the first two rounds of each state.
// For the same reason, a response still allows an append that is sent one round later.

import type { Progress } from '../../raft/index.ts';
import type { Invariant } from '../harness/invariant.ts';
import { RaftIdMap } from '../harness/raft-id-map.ts';

interface Member {
  state: Progress['state'] | undefined;
  /** The round in which the member was first seen in this state. */
  since: number;
  /** Whether the last append was definitely a probe, so that the next one needs a response first. */
  needsResponse: boolean;
  /** The rounds of the member's recent responses that can still allow an append. */
  readonly responses: number[];
}

interface Leader {
  readonly term: number;
  readonly members: RaftIdMap<Member>;
  /** The number of rounds so far, counted as events in which the leader sent appends. `event` is the last of them. */
  rounds: number;
  event: number;
}

export const probeFlowControl: Invariant = {
  id: 'raft/probe-flow-control',
  name: 'a member in the probe state is sent one append with entries per response, and none while it receives a snapshot',
  watch(assert, { world }) {
    const leaders = new RaftIdMap<Leader>();
    return {
      only: { arriving: ['append-response', 'heartbeat-response'], sent: ['append'] },
      arriving({ kind, from, to, term }) {
        const leader = leaders.get(to);
        const member = leader?.term === term ? leader.members.get(from) : undefined;
        if (member === undefined) return;
        if (leader !== undefined) member.responses.push(leader.rounds);
        if (kind === 'append-response') member.state = undefined;
      },
      sent(message, { raft, self: { host } }) {
        if (message.kind !== 'append' || message.entries.length === 0 || message.term !== raft.term) return;
        const { to, term } = message;
        let leader = leaders.get(raft.id);
        if (leader?.term !== term) {
          leader = { term, members: new RaftIdMap(), rounds: 0, event: -1 };
          leaders.set(raft.id, leader);
        }
        if (leader.event !== world.handled) {
          leader.event = world.handled;
          leader.rounds += 1;
        }
        let member = leader.members.get(to);
        if (member === undefined) {
          member = { state: undefined, since: 0, needsResponse: false, responses: [] };
          leader.members.set(to, member);
        }
        const state = raft.progress.find(({ id }) => id === to)?.state;
        if (member.state !== state) {
          member.state = state;
          member.since = leader.rounds;
        }
        const { rounds } = leader;
        const isStateCertain = rounds - member.since >= 2;
        const { responses } = member;
        while (rounds - (responses[0] ?? rounds) > 2) responses.shift();
        const isAllowed = !member.needsResponse || responses.length > 0;
        if (member.needsResponse) responses.shift();
        assert(
          !isStateCertain || state !== 'snapshot',
          () => `${host} sends entries to member ${to}, which is receiving a snapshot`,
        );
        assert(
          !isStateCertain || state !== 'probe' || isAllowed,
          () => `${host} probes member ${to} again before it has responded`,
        );
        member.needsResponse = isStateCertain && state === 'probe';
      },
    };
  },
};
