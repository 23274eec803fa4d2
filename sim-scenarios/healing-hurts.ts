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
      lab.expect(`the term of manager3 rose from ${before} to ${before + asked}`, asked >= 3 && asked <= 6);

      lab.say(
        'The link is restored. Within a minute, the leader learns of the higher term of manager3 and steps down. An election follows, which manager3 cannot win with its shorter log.',
      );
      const term = lab.term('manager3');
      lab.heal();
      lab.until('the leader to step down', () => lab.leader() === undefined, '1m');
      const next = lab.untilLeader('5m');
      lab.expect(
        `the new term is ${lab.term(next)}, above the ${term} that manager3 reached while cut off`,
        lab.term(next) > term,
      );
      lab.expect(`the new leader is ${next}, which has the committed change`, next !== 'manager3');

      lab.say(
        'With a leader again, the swarm is stable for five minutes, and web still has the four tasks that it was scaled to.',
      );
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

      lab.say(
        'The link is restored. manager3 is ready again within a minute or so. The leader and the term stay the same.',
      );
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
