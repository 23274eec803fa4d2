// How many elections a disruptive manager causes.
//
// - Scenario 1: a manager with a flaky link returns with a higher term, so each of three reconnections causes an
//   election.
// - Scenario 2: with pre-vote, the same link causes none.
// - Scenario 3: a manager that can send but not receive campaigns constantly. Its connections stall, so it
//   causes an election only when the link is restored.
// - Scenario 4: a manager that was removed while disconnected is ignored, whatever its term.

import type { Lab, Scenario } from 'swarmlab';

/** Any manager other than the leader. */
function follower(lab: Lab): string {
  return lab.managers().find((name) => name !== lab.leader()) ?? '';
}

/** Returns the leader and its term, after checking that they are stable for a minute. */
function settled(lab: Lab): { readonly leader: string; readonly term: number } {
  const leader = lab.untilLeader();
  const term = lab.term(leader);
  lab.wait('1m');
  lab.expectEqual('the leader, a minute later', lab.leader(), leader);
  lab.expectEqual('its term', lab.term(leader), term);
  return { leader, term };
}

function begin(lab: Lab): { readonly leader: string; readonly term: number } {
  lab.say('With working links, three managers keep their leader and its term.');
  return settled(lab);
}

/** Isolates a follower for 40 s, three times. */
function badCable(lab: Lab, hasPreVote: boolean): void {
  let before = begin(lab);
  for (const time of ['first', 'second', 'third']) {
    const name = follower(lab);
    lab.say(
      `${name} is disconnected for the ${time} time, for 40 s. ${hasPreVote ? 'It keeps its term, so its return causes no election.' : 'It returns with a higher term, which forces an election.'}`,
    );
    lab.isolate(name);
    lab.wait('40s');
    lab.expectEqual('the leader meanwhile', lab.leader(), before.leader);
    lab.heal();
    // Long enough for TCP's next retransmission, a heartbeat and its response.
    lab.wait('30s');
    const next = lab.untilLeader('5m');
    if (hasPreVote) lab.expectEqual('the term', lab.term(next), before.term);
    else
      lab.expect(
        `an election raised the term from ${before.term} to ${lab.term(next)}`,
        lab.term(next) > before.term,
      );
    before = settled(lab);
  }
}

export default [
  {
    title: 'Disruptive servers: a flaky link causes an election at each reconnection',
    cluster: { managers: 3 },
    script(lab) {
      badCable(lab, /* hasPreVote */ false);
    },
  },
  {
    title: 'Disruptive servers: with pre-vote, a flaky link causes no election',
    cluster: { managers: 3, preVote: true },
    script(lab) {
      badCable(lab, /* hasPreVote */ true);
    },
  },
  {
    title: 'Disruptive servers: a manager that cannot receive is ignored',
    cluster: { managers: 3 },

    script(lab) {
      const { term } = begin(lab);
      lab.say(
        'manager3 can send but no longer receives. It campaigns in ever higher terms, but the others keep their leader and their term: TCP needs both directions, so nothing reaches them.',
      );
      lab.cut(['manager1', 'manager2'], ['manager3']);
      lab.wait('2m');
      const asked = lab.term('manager3') - term;
      // The first campaign starts 9 to 20 s after the last heartbeat, then one every 10 to 19 s.
      lab.expect(`manager3 campaigned ${asked} times`, asked >= 6 && asked <= 12);

      lab.expectEqual('the leader', lab.leader(), 'manager1');
      lab.expectEqual('the terms of the others', [lab.term('manager1'), lab.term('manager2')], [term, term]);

      lab.say(
        'The link is restored. Within a minute, the leader learns of the higher term of manager3 and steps down. An election follows.',
      );
      lab.heal();
      lab.until('the leader to step down', () => lab.leader() === undefined, '1m');
      const next = lab.untilLeader('5m');
      lab.expect(
        `the new term is ${lab.term(next)}, above the ${term + asked} that manager3 reached while cut off`,
        lab.term(next) > term + asked,
      );
      settled(lab);
    },
  },
  {
    title: 'Disruptive servers: a removed manager is ignored',
    cluster: { managers: 3 },

    script(lab) {
      const { term } = begin(lab);
      lab.say('manager3 is isolated, then demoted and removed without its knowledge.');
      lab.isolate('manager3');
      lab.untilNode('manager3', 'down');
      lab.node.demote('manager3');
      lab.wait('10s');
      lab.node.remove('manager3');
      lab.until('manager3 to campaign', () => lab.term('manager3') > term);
      lab.expectEqual(
        'the listed nodes',
        lab
          .nodes()
          .map(({ name }) => name)
          .toSorted(),
        ['manager1', 'manager2'],
      );

      lab.say(
        'The link is restored, but nobody answers manager3, because it is no longer a member. It keeps campaigning, unaware of its removal.',
      );
      lab.heal();
      const healedTerm = lab.term('manager3');
      lab.until('manager3 to campaign twice more', () => lab.term('manager3') > healedTerm + 1, '1m');
      lab.expect(
        `manager3 still acts as a manager, now in term ${lab.term('manager3')}`,
        lab.managers().includes('manager3'),
      );

      lab.say('Its campaigns have no effect: the other two keep their leader and their term.');
      lab.wait('2m');
      lab.expectEqual('the leader', lab.leader(), 'manager1');
      lab.expectEqual('the terms of the others', [lab.term('manager1'), lab.term('manager2')], [term, term]);
    },
  },
] satisfies Scenario[];
