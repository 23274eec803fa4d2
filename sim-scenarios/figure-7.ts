// Figure 7 of the Raft paper, message by message: a leader is elected in term 8, and its six followers have six
// different logs.
//
// The leader finds where each log diverges from its own. A follower that rejects an append reports its conflicting
// term and index, so the leader skips a whole term at a time and needs at most two appends per follower. Going back
// one entry at a time, as in the paper, would take 25 appends.
//
// Followers (c), (d) and (f) discard entries that never reached a majority. The logs of (c) and (d) are ahead of
// the candidate's, so they do not vote for it. It wins without them.

import type { Scenario } from 'swarmlab';

const leader = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6];

/** Each follower's name and log, and the number of appends until its log matches the leader's. */
const followers = [
  { name: 'a', log: [1, 1, 1, 4, 4, 5, 5, 6, 6], appends: 2 },
  { name: 'b', log: [1, 1, 1, 4], appends: 2 },
  { name: 'c', log: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6], appends: 1 },
  { name: 'd', log: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7], appends: 1 },
  { name: 'e', log: [1, 1, 1, 4, 4, 4, 4], appends: 2 },
  { name: 'f', log: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3], appends: 2 },
];

export default {
  title: 'Figure 7: a new leader repairs six divergent follower logs',
  cluster: { managers: 1 },

  script(lab) {
    lab.say(
      'Seven standalone Raft nodes have the logs of the figure. A log is shown as the terms of its entries, and one entry as term/index.',
    );
    const harness = lab.raft([
      { name: 'leader', log: leader, term: 7 },
      ...followers.map(({ name, log }) => ({ name, log, term: 7 })),
    ]);

    for (const { name, log } of [{ name: 'leader', log: leader }, ...followers])
      lab.expectEqual(`the log of ${name}`, harness.log(name), log);

    lab.say(
      'The node named leader campaigns in term 8. c and d refuse, because their logs are more up to date. It wins with the fourth vote, its own included.',
    );
    harness.campaign('leader');
    for (const { name } of followers) {
      harness.exchange('leader', name);
      if (name === 'b')
        lab.expect('three votes of seven, with its own, are not enough', !harness.leads('leader'));
    }
    lab.expect('it leads, with five votes of seven in the end', harness.leads('leader'));
    const made = [...leader, 8];
    lab.expectEqual('the log of the leader, with the first entry of its term', harness.log('leader'), made);

    for (const { name, log, appends } of followers) {
      lab.say(
        `Follower (${name}) had ${log.join(' ')}. After ${appends === 1 ? 'one append' : 'two appends'}, it has the log of the leader.`,
      );
      let needed = 0;
      while (harness.log(name).join() !== made.join()) {
        harness.exchange('leader', name);
        needed++;
      }
      lab.expectEqual("appends until its log matches the leader's", needed, appends);
    }

    lab.say('All logs match. The messages in flight carry the commit index to the followers.');
    harness.deliverAll();
    lab.expectEqual(
      'the commit index of each follower',
      followers.map(({ name }) => harness.commit(name)),
      [11, 11, 11, 11, 11, 11],
    );
  },
} satisfies Scenario;
