// Managers that leave without being demoted still count toward the quorum.
//
// - Scenario 1: two of five managers run docker swarm leave --force. The quorum is still 3 of 5, and exactly three
//   are left. One more failure leaves the swarm without a leader.
// - Scenario 2: the correct order is demote, leave, rm. The Raft group shrinks to three, and the same failure is
//   tolerated.

import type { Lab, Scenario } from 'swarmlab';

const noLeader =
  "Error response from daemon: rpc error: code = Unknown desc = The swarm does not have a leader. It's possible that too few managers are online. Make sure more than half of the managers are online.";
const leaving =
  'Error response from daemon: You are attempting to leave the swarm on a node that is participating as a manager. The only way to restore a swarm that has lost consensus is to reinitialize it with `--force-new-cluster`. Use `--force` to suppress this message.';

const gone = ['manager4', 'manager5'];

function begin(lab: Lab): void {
  lab.say('The swarm has five managers, so its quorum is three.');
  lab.service.create('web', { image: 'nginx:1.27', replicas: 2, constraints: ['node.role==worker'] });
  lab.untilConverged('web');
  lab.expect('managers 5');
}

/** The manager rows of `docker node ls`. */
function managers(lab: Lab, host = 'manager1'): readonly string[] {
  return lab
    .at(host)
    .node.ls()
    .filter(({ manager }) => manager !== '')
    .map(({ name, status, manager }) => `${name} ${status} ${manager}`);
}

/** Waits until a demoted node is down, then removes it. */
function removeWhenDown(lab: Lab, host: string, name: string): void {
  lab.untilNode(name, 'down');
  lab.at(host).node.remove(name);
}

export default [
  {
    title: 'Stale voters: two of five managers leave with --force and still count toward the quorum',
    cluster: { managers: 5, workers: 2 },

    script(lab) {
      begin(lab);
      lab.say('Docker refuses a plain docker swarm leave on a manager, and suggests --force.');
      lab.expectEqual(
        'docker swarm leave',
        lab.rejection(() => lab.at('manager4').swarm.leave()),
        leaving,
      );
      lab.say(
        'With --force, two managers leave without notifying the others. They remain members of the Raft group, and cannot be removed until they are demoted.',
      );
      for (const name of gone) lab.at(name).swarm.leave({ force: true });
      for (const name of gone) lab.untilNode(name, 'down');
      lab.expectEqual('the managers of the swarm', managers(lab), [
        'manager1 ready Leader',
        'manager2 ready Reachable',
        'manager3 ready Reachable',
        'manager4 down Unreachable',
        'manager5 down Unreachable',
      ]);
      lab.expect(
        'even with --force, a manager must be demoted before it is removed',
        lab
          .rejection(() => lab.node.remove('manager4', { force: true }))
          ?.endsWith(
            'is a cluster manager and is a member of the raft cluster. It must be demoted to worker before removal',
          ) === true,
      );

      lab.say('manager3 loses power. Two of five members are not a majority, so there is no leader.');
      lab.crash('manager3');
      lab.until('the leader to step down', () => lab.leader() === undefined);
      lab.wait('1m');
      lab.expectEqual(
        'docker node ls',
        lab.rejection(() => lab.node.ls()),
        noLeader,
      );

      lab.say('manager3 restarts. With the quorum restored, the two stale managers are demoted and removed.');
      lab.restart('manager3');
      const leader = lab.untilLeader('5m');
      lab.wait('1m');
      for (const name of gone) {
        lab.at(leader).node.demote(name);
        lab.wait('10s');
        lab.at(leader).node.remove(name);
      }
      lab.expectEqual('the number of managers of the swarm', managers(lab, leader).length, 3);

      lab.say('manager3 fails again. Now two of three are a majority, and the swarm accepts commands.');
      lab.crash('manager3');
      lab.until('a leader', () => lab.leader() !== undefined && lab.leader() !== 'manager3', '5m');
      lab.wait('1m');
      lab.service.scale('web', 4);
      lab.untilConverged('web');
      lab.expect('web.running = 4');
    },
  },
  {
    title: 'Stale voters, avoided: demote, leave, rm',
    cluster: { managers: 5, workers: 2 },

    script(lab) {
      begin(lab);
      lab.say('Two managers leave one at a time. Each is demoted first, so it no longer counts.');
      for (const name of gone) {
        lab.node.demote(name);
        lab.until(`${name} to become a worker`, () => !lab.managers().includes(name));
        lab.at(name).swarm.leave();
        removeWhenDown(lab, 'manager1', name);
      }
      lab.expectEqual('the managers of the swarm', managers(lab), [
        'manager1 ready Leader',
        'manager2 ready Reachable',
        'manager3 ready Reachable',
      ]);

      lab.say('manager3 loses power. Two of three are a majority, and the swarm accepts commands.');
      lab.crash('manager3');
      lab.service.scale('web', 4);
      lab.untilConverged('web');
      lab.wait('5m');
      lab.expectEqual('the leader', lab.leader(), 'manager1');
      lab.expect('web.running = 4');
    },
  },
] satisfies Scenario[];
