// A manager that loses its disk also loses its identity.
//
// With an empty disk, the machine belongs to no swarm and joins as a new node. The old node is still a Raft member.
// Three managers run but four are counted, so the quorum is three and one more failure loses it. Because both nodes
// have the same name, the old one must be demoted and removed by its ID.

import type { Lab, Scenario } from 'swarmlab';

const noSwarm =
  'Error response from daemon: This node is not a swarm manager. Use "docker swarm init" or "docker swarm join" to connect this node to swarm and try again.';
const noLeader =
  "Error response from daemon: rpc error: code = Unknown desc = The swarm does not have a leader. It's possible that too few managers are online. Make sure more than half of the managers are online.";

/** The manager rows of `docker node ls`. */
function managers(lab: Lab, host: string): readonly string[] {
  return lab
    .at(host)
    .node.ls()
    .filter(({ manager }) => manager !== '')
    .map(
      ({ name, status, manager }) => `${name} ${status} ${manager === 'Unreachable' ? manager : 'reachable'}`,
    )
    .toSorted();
}

export default {
  title: 'Lost disk: a manager rejoins as a new node, and the old node still counts toward the quorum',
  cluster: { managers: 3, workers: 2 },

  script(lab) {
    lab.say('The swarm has three managers, so its quorum is two.');
    lab.service.create('web', { image: 'nginx:1.27', replicas: 2, constraints: ['node.role==worker'] });
    lab.untilConverged('web');
    lab.expect('managers 3');

    lab.say(
      'manager3 loses power and restarts with an empty disk. It belongs to no swarm, and its old node is marked down.',
    );
    lab.crash('manager3');
    lab.wipe('manager3');
    lab.restart('manager3');
    lab.untilNode('manager3', 'down');
    lab.expectEqual(
      'docker node ls on manager3',
      lab.rejection(() => lab.at('manager3').node.ls()),
      noSwarm,
    );
    lab.expectEqual('the managers of the swarm', managers(lab, 'manager1'), [
      'manager1 ready reachable',
      'manager2 ready reachable',
      'manager3 down Unreachable',
    ]);

    lab.say(
      'It joins as a new manager, so four are listed and the quorum is three. The old manager3 is down, but shows as reachable, because the new one responds at its address.',
    );
    lab.at('manager3').swarm.join('manager1', lab.swarm.joinToken('manager'));
    lab.untilNode('manager1', 'ready');
    lab.wait('10s');
    lab.expectEqual('the managers of the swarm', managers(lab, 'manager1'), [
      'manager1 ready reachable',
      'manager2 ready reachable',
      'manager3 down reachable',
      'manager3 ready reachable',
    ]);

    lab.say(
      'manager2 fails. The old manager3 still counts but cannot vote, so two of four are left, and there is no leader.',
    );
    lab.crash('manager2');
    lab.until('the leader to step down', () => lab.leader() === undefined);
    lab.wait('1m');
    lab.expectEqual(
      'docker node ls',
      lab.rejection(() => lab.node.ls()),
      noLeader,
    );

    lab.say('manager2 restarts. The old node has the same name as the new one, so it must be removed by ID.');
    lab.restart('manager2');
    const leader = lab.untilLeader('5m');
    lab.wait('1m');
    const { node } = lab.at(leader);
    lab.expect(
      'the ambiguous name is rejected',
      lab
        .rejection(() => node.demote('manager3'))
        ?.endsWith('node manager3 is ambiguous (2 matches found)') === true,
    );
    const ghost = node.ls().find(({ name, status }) => name === 'manager3' && status === 'down');
    node.demote(ghost?.id ?? '');
    lab.wait('10s');
    node.remove(ghost?.id ?? '');
    lab.expectEqual('the managers of the swarm', managers(lab, leader), [
      'manager1 ready reachable',
      'manager2 ready reachable',
      'manager3 ready reachable',
    ]);

    lab.say('manager2 fails once more. Two of three are a majority, so the swarm accepts commands.');
    lab.crash('manager2');
    lab.until('a leader', () => lab.leader() !== undefined && lab.leader() !== 'manager2', '5m');
    lab.wait('1m');
    lab.service.scale('web', 4);
    lab.untilConverged('web');
    lab.expectEqual('running tasks', lab.running('web').length, 4);
  },
} satisfies Scenario;
