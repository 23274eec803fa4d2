// Two of three managers lose power. The last one must not take over, because it cannot distinguish a crash from a
// network partition.
//
// If the survivor was the leader, docker node ls goes through three phases. A follower skips the first.
//
// - For 10 to 20 s, it responds from its local state as if nothing had happened.
// - Then commands wait for a leader and fail after 20 s with "context deadline exceeded".
// - After more than 10 s without a leader, commands fail at once with "The swarm does not have a leader".
//
// Every container keeps running, but none would be replaced.

import type { Lab, Scenario } from 'swarmlab';

const deadline =
  'Error response from daemon: rpc error: code = DeadlineExceeded desc = context deadline exceeded';
const noLeader =
  "Error response from daemon: rpc error: code = Unknown desc = The swarm does not have a leader. It's possible that too few managers are online. Make sure more than half of the managers are online.";

function begin(lab: Lab): void {
  lab.say('The swarm has three managers, and manager1 leads. web runs on the workers.');
  lab.service.create('web', { image: 'nginx:1.27', replicas: 4, constraints: ['node.role==worker'] });
  lab.untilConverged('web');
  lab.expect('leader manager1');
}

function containers(lab: Lab): readonly string[] {
  return [...lab.containers('worker1'), ...lab.containers('worker2')].toSorted();
}

function list(lab: Lab, host: string): string | undefined {
  return lab.rejection(() => lab.at(host).node.ls());
}

/** Checks the second and third phases. Call it while the survivor is still waiting for a leader. */
function waitThenRefuse(lab: Lab, host: string): void {
  const asked = lab.seconds;
  lab.expectEqual('docker node ls', list(lab, host), deadline);
  const waited = lab.seconds - asked;
  lab.expect('the command took 20 s', waited >= 20 && waited < 20.1);

  lab.say(
    'Once the manager has been without a leader for a while, docker node ls no longer waits, and fails at once.',
  );
  lab.wait('10s');
  const askedAgain = lab.seconds;
  lab.expectEqual('docker node ls', list(lab, host), noLeader);
  lab.expect('the command took less than 0.1 s', lab.seconds - askedAgain < 0.1);

  lab.say('An hour later there is still no leader, and all containers are running.');
  lab.wait('1h');
  lab.expectEqual('docker node ls', list(lab, host), noLeader);
  lab.expectEqual('running containers', containers(lab), ['web.1', 'web.2', 'web.3', 'web.4']);
}

export default [
  {
    title: 'Last manager, the leader: a stale response, a timeout, then an immediate error',
    cluster: { managers: 3, workers: 2 },

    script(lab) {
      begin(lab);
      lab.say(
        'Both followers lose power. manager1 remains the leader for now, and still lists them as ready.',
      );
      lab.crash('manager2', 'manager3');
      const crashed = lab.seconds;
      lab.wait('5s');
      const answer = lab.node.ls();
      lab.expectEqual('the status of manager1', answer[0]?.manager, 'Leader');
      lab.expectEqual(
        'docker node ls, from the local state of manager1',
        answer.map(({ name, status }) => `${name} ${status}`),
        ['manager1 ready', 'manager2 ready', 'manager3 ready', 'worker1 ready', 'worker2 ready'],
      );

      lab.say(
        'Without a majority, manager1 steps down. A command now waits for a leader, and fails after 20 s.',
      );
      lab.until('manager1 to step down', () => lab.leader() === undefined);
      const deposed = lab.seconds - crashed;
      lab.expect(
        `manager1 stepped down ${deposed.toFixed(1)} s after the crash`,
        deposed >= 9.9 && deposed <= 20,
      );
      waitThenRefuse(lab, 'manager1');

      lab.say('One manager restarts. Two of three are a majority, and the swarm recovers.');
      lab.restart('manager2');
      lab.untilLeader('5m');
      lab.untilConverged('web');
      lab.expectEqual('running tasks', lab.running('web').length, 4);
      lab.expect('has quorum');
    },
  },
  {
    title: 'Last manager, a follower: a timeout, then an immediate error',
    cluster: { managers: 3, workers: 2 },

    script(lab) {
      begin(lab);
      lab.say(
        'The leader and a follower lose power. A command on manager3 gets no answer from a leader, and fails after 20 s.',
      );
      lab.crash('manager1', 'manager2');
      waitThenRefuse(lab, 'manager3');

      lab.say('One manager restarts. Two of three are a majority, and the swarm recovers.');
      lab.restart('manager1');
      lab.untilLeader('5m');
      lab.untilConverged('web');
      lab.expectEqual('running tasks', lab.running('web').length, 4);
      lab.expect('has quorum');
    },
  },
] satisfies Scenario[];
