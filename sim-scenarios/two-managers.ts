// Two managers are less available than one.
//
// The same machine loses power three times: as a worker, as one of two managers, and as one of three. One of two is
// not a majority, so a second manager is another single point of failure. The healthy survivor rejects every
// command, because it cannot distinguish a crash from a network partition. The containers keep running throughout.

import type { Lab, Scenario } from 'swarmlab';

const lostLeader =
  'Error response from daemon: rpc error: code = Unknown desc = raft: failed to process the request: node lost leader status';
const noLeader =
  "Error response from daemon: rpc error: code = Unknown desc = The swarm does not have a leader. It's possible that too few managers are online. Make sure more than half of the managers are online.";

/** Promotes a worker and waits until it is a member of the Raft group. */
function promote(lab: Lab, name: string): void {
  lab.atLeader().node.promote(name);
  lab.until(`${name} to be a manager`, () => lab.managers().includes(name));
  lab.untilStableLeader();
}

export default {
  title: 'Two managers are worse than one: the same machine fails three times',
  cluster: { managers: 1, workers: 3 },

  script(lab) {
    lab.say('The swarm has one manager, and web runs on worker3.');
    const constraints = ['node.hostname==worker3'];
    lab.service.create('web', { image: 'nginx:1.27', replicas: 2, constraints });
    lab.untilConverged('web');
    const containers = () => lab.containers('worker3').length;
    lab.expectEqual('running containers', containers(), 2);

    lab.say('One manager: 1 of 1 is a majority. worker1 loses power, and the manager does not need it.');
    lab.crash('worker1');
    lab.service.scale('web', 3);
    lab.untilConverged('web');
    lab.expectEqual('running containers', containers(), 3);

    lab.say('worker1 returns, and is promoted to a second manager. A majority is now 2 of 2.');
    lab.restart('worker1');
    lab.untilNode('worker1', 'ready');
    promote(lab, 'worker1');
    lab.expectEqual('the number of managers', lab.managers().length, 2);

    lab.say(
      'The same machine loses power. manager1 is healthy, but has only 1 of 2 votes. It steps down, and the command fails.',
    );
    lab.crash('worker1');
    const crashed = lab.seconds;
    lab.expectEqual(
      'docker service scale',
      lab.rejection(() => lab.service.scale('web', 4)),
      lostLeader,
    );
    const noticed = lab.seconds - crashed;
    lab.expect(
      `the leader stepped down ${noticed.toFixed(1)} s after the crash`,
      noticed >= 9.9 && noticed <= 20.1,
    );

    lab.say('For the next five minutes, manager1 campaigns in ever higher terms.');
    const term = lab.term('manager1');
    lab.wait('5m');
    const terms = lab.term('manager1') - term;
    // One round every 10 to 19 ticks.
    lab.expect(`manager1 campaigned ${terms} times`, terms >= 14 && terms <= 31);
    lab.expect('there is no leader', lab.leader() === undefined);
    lab.expectEqual(
      'docker node ls',
      lab.rejection(() => lab.node.ls()),
      noLeader,
    );
    lab.expectEqual('running containers', containers(), 3);

    lab.say(
      'worker1 restarts, which restores the quorum. The scaling that failed may take effect after all.',
    );
    lab.restart('worker1');
    lab.untilStableLeader();
    lab.untilConverged('web');
    lab.expect('has quorum');

    lab.say('With a third manager, the same failure is tolerated: 2 of 3 are a majority.');
    promote(lab, 'worker2');
    lab.crash('worker1');
    lab.untilLeader('5m');
    lab.service.scale('web', 5);
    lab.untilConverged('web');
    lab.expectEqual('running containers', containers(), 5);
  },
} satisfies Scenario;
