// Figure 8 of the Raft paper, message by message: an entry stored on a majority can still be lost.
//
// In term 4, S1 knows that its entry of term 2 is on three of five nodes. It does not commit the entry, because a
// leader counts replicas only for entries of its own term. The two scenarios show why.
//
// - Scenario 1: S1 crashes at that point. S5, whose last entry is of term 3, is more up to date than three nodes.
//   It wins and overwrites the entry of term 2 everywhere.
// - Scenario 2: S1 first replicates an entry of term 4 to a majority. Both entries are committed, and S5 cannot
//   win.
//
// This is why a new leader starts by appending an empty entry.

import type { Lab, RaftHarness, Scenario } from 'swarmlab';

const all = ['S1', 'S2', 'S3', 'S4', 'S5'];

/** Starts a campaign in the next term and exchanges messages with the given voters. */
function ask(harness: RaftHarness, candidate: string, ...voters: readonly string[]): void {
  harness.campaign(candidate);
  for (const voter of voters) harness.exchange(candidate, voter);
}

/** How many nodes have an entry of this term at an index. */
function holders(harness: RaftHarness, term: number, index: number): number {
  return all.filter((name) => harness.log(name)[index - 1] === term).length;
}

/** Plays parts (a) to (c) of the figure. */
function untilC(lab: Lab): RaftHarness {
  lab.say(
    'Five standalone Raft nodes each have one committed entry of term 1. An entry is shown as term/index, and a log as the terms of its entries.',
  );
  const harness = lab.raft(
    all.map((name) => ({ name, log: [1], commit: 1 })),
    { oneByOne: true },
  );

  lab.expectEqual('the number of nodes that have 1/1', holders(harness, 1, 1), 5);

  lab.say('(a) S1 is elected in term 2. Its first entry, 2/2, reaches S2; then S1 crashes.');
  ask(harness, 'S1', 'S2', 'S3', 'S4', 'S5');
  harness.exchange('S1', 'S2');
  harness.crash('S1');
  lab.expectEqual('the number of nodes that have 2/2', holders(harness, 2, 2), 2);

  lab.say(
    '(b) S3 and S4, whose logs are not ahead, elect S5 in term 3. S5 crashes before it replicates its entry 3/2.',
  );
  ask(harness, 'S5', 'S2', 'S3', 'S4');
  lab.expect('S5 leads', harness.leads('S5'));
  lab.expectEqual('the number of nodes that have 3/2', holders(harness, 3, 2), 1);
  harness.crash('S5');

  lab.say('(c) S1 restarts. S3 and S4 have already voted in term 3, so S1 campaigns again in term 4.');
  harness.restart('S1');
  ask(harness, 'S1', 'S2', 'S3', 'S4');
  lab.expect('S1 does not lead in term 3', !harness.leads('S1'));
  ask(harness, 'S1', 'S2', 'S3');
  harness.drop('S1', 'S4');
  lab.expect('S1 leads in term 4', harness.leads('S1') && harness.term('S1') === 4);

  lab.say(
    'S1 resumes replication. S2 already has 2/2 and gets 4/3, while S3 gets only 2/2. A majority has 2/2, but S1 does not commit an entry of an earlier term.',
  );
  harness.exchange('S1', 'S2');
  harness.exchange('S1', 'S3');
  harness.exchange('S1', 'S3');
  lab.expectEqual('the number of nodes that have 2/2', holders(harness, 2, 2), 3);
  lab.expectEqual('the commit index of S1', harness.commit('S1'), 1);
  return harness;
}

/** S1 crashes, and S5 campaigns in terms 4 and 5. */
function returnOfS5(harness: RaftHarness): void {
  harness.crash('S1');
  harness.restart('S5');
  ask(harness, 'S5', 'S2', 'S3', 'S4');
  ask(harness, 'S5', 'S2', 'S3', 'S4');
}

export default [
  {
    title: 'Figure 8 (d): an entry stored on a majority is overwritten',
    cluster: { managers: 1 },

    script(lab) {
      const harness = untilC(lab);
      lab.say(
        '(d) S1 crashes, and S5 restarts. S2 and S3 have already voted in term 4. In term 5, S3 and S4 vote for S5.',
      );
      returnOfS5(harness);
      lab.expect('S5 leads in term 5', harness.leads('S5') && harness.term('S5') === 5);
      lab.say('S5 replicates its log. Entry 2/2 is overwritten, although three of five nodes had it.');
      harness.restart('S1');
      harness.heartbeat('S5');
      harness.deliverAll();
      for (const name of all) lab.expectEqual(`the log of ${name}`, harness.log(name), [1, 3, 5]);
      lab.expectEqual('the number of nodes that have 2/2', holders(harness, 2, 2), 0);
      lab.expectEqual('the commit index of S5', harness.commit('S5'), 3);
    },
  },
  {
    title: 'Figure 8 (e): committing an entry of the current term commits all earlier entries',
    cluster: { managers: 1 },

    script(lab) {
      const harness = untilC(lab);
      lab.say(
        '(e) Before it crashes, S1 also replicates 4/3, an entry of its own term, to S3. S1, S2 and S3 are a majority, so 4/3 is committed, and with it 2/2.',
      );
      harness.exchange('S1', 'S3');
      lab.expectEqual('the number of nodes that have 4/3', holders(harness, 4, 3), 3);
      lab.expectEqual('the commit index of S1', harness.commit('S1'), 3);

      lab.say('S1 crashes, and S5 restarts. Its last entry, 3/2, is behind 4/3: only S4 votes for it.');
      returnOfS5(harness);
      lab.expect('S5 does not lead', !harness.leads('S5'));

      lab.say('S2 wins instead. It has every committed entry.');
      ask(harness, 'S2', 'S3', 'S4', 'S5');
      lab.expect('S2 leads in term 6', harness.leads('S2') && harness.term('S2') === 6);
      harness.restart('S1');
      harness.heartbeat('S2');
      harness.deliverAll();
      for (const name of all) lab.expectEqual(`the log of ${name}`, harness.log(name), [1, 2, 4, 6]);
    },
  },
] satisfies Scenario[];
