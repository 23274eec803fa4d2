// An isolated manager forces an election when it reconnects.
//
// - Scenario 1: while isolated, manager3 campaigns repeatedly and increases its term each time. When it reconnects,
//   it rejects the leader's older term, and the leader steps down, although two of three managers were healthy
//   throughout. No committed entry is lost.
// - Scenario 2: with pre-vote, which SwarmKit does not use, a manager first asks whether it could win. Terms do not
//   change, and there is no election.

import type { Lab, Scenario } from 'swarmlab';

/** Isolates manager3 for a minute while the others commit a change. */
function cutOff(lab: Lab): void {
  lab.service.create('web', { image: 'nginx:1.27', replicas: 2, constraints: ['node.role==worker'] });
  lab.untilConverged('web');
  const term = lab.term('manager1');
  lab.isolate('manager3');
  lab.service.scale('web', 4);
  lab.wait('1m');
  lab.expectEqual('the leader', lab.leader(), 'manager1');
  lab.expectEqual('its term', lab.term('manager1'), term);
}

/** Asserts that the committed change is not lost. */
function expectNothingLost(lab: Lab): void {
  lab.untilNode('manager3', 'ready');
  lab.untilConverged('web');
  lab.expectEqual('running tasks', lab.running('web').length, 4);
}

export default [
  {
    title: 'Partition recovery: a manager that reconnects forces the leader to step down',
    cluster: { managers: 3, workers: 2 },

    script(lab) {
      lab.say(
        'manager3 is isolated for a minute. The other two are a majority and accept commands. manager3 keeps asking for votes, each time in a higher term.',
      );
      const before = lab.term('manager1');
      cutOff(lab);
      const asked = lab.term('manager3') - before;
      // The first campaign starts 9 to 20 s after the last heartbeat, then one every 10 to 19 s.
      lab.expect('the term of manager3 increased by 3 to 6', asked >= 3 && asked <= 6);

      lab.say(
        'The link is restored. Once TCP has retransmitted, manager3 answers a heartbeat with its higher term. The leader steps down, and there is an election.',
      );
      const term = lab.term('manager3');
      lab.heal();
      lab.until('the leader to step down', () => lab.leader() === undefined, '1m');
      const next = lab.untilLeader('5m');
      lab.expect('the new term is higher than any term of manager3', lab.term(next) > term);
      lab.expect('the new leader is one of the two that have the committed change', next !== 'manager3');

      lab.say('Once it has a leader again, the swarm is stable, and nothing is lost.');
      const settled = lab.term(next);
      expectNothingLost(lab);
      lab.wait('5m');
      lab.expectEqual('the leader', lab.leader(), next);
      lab.expectEqual(
        'the terms of the managers',
        lab.managers().map((manager) => lab.term(manager)),
        [settled, settled, settled],
      );
    },
  },
  {
    title: 'Partition recovery: with pre-vote, there is no election',
    cluster: { managers: 3, workers: 2, preVote: true },

    script(lab) {
      lab.say(
        'manager3 is isolated for a minute. Its pre-vote requests get no response, so it keeps its term.',
      );
      const term = lab.term('manager1');
      cutOff(lab);
      lab.expectEqual('the term of manager3', lab.term('manager3'), term);

      lab.say('The link is restored. manager3 is still in the same term and follows the leader.');
      lab.heal();
      expectNothingLost(lab);
      lab.wait('5m');
      lab.expectEqual('the leader', lab.leader(), 'manager1');
      lab.expectEqual(
        'the terms of the managers',
        lab.managers().map((manager) => lab.term(manager)),
        [term, term, term],
      );
    },
  },
] satisfies Scenario[];
