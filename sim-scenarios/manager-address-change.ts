// A manager gets a new IP address, and the operator repairs the swarm.
//
// Raft keeps the address with which each member joined, so a manager needs a fixed address. A worker does not.

import type { Scenario } from 'swarmlab';

export default {
  title: 'A manager changes its address, and must join again',
  cluster: { managers: 3, workers: 1 },
  script(lab) {
    const inspect = (host: string, field: string) =>
      lab.atLeader().docker(`node inspect ${host} -f '{{${field}}}'`).trim();

    lab.say(
      'worker1 gets a new address. That needs no repair: a minute later the swarm lists it as ready, at the new address.',
    );
    lab.changeAddress('worker1', '192.168.99.150');
    lab.wait('1m');
    lab.expectEqual('the address of worker1', inspect('worker1', '.Status.Addr'), '192.168.99.150');
    lab.expect('node worker1 ready');

    lab.say(
      'manager3 gets a new address. The other managers keep dialling the old one, so it is unreachable.',
    );
    lab.changeAddress('manager3', '192.168.99.151');
    lab.wait('1m');
    lab.expectEqual(
      'the manager status of manager3',
      inspect('manager3', '.ManagerStatus.Reachability'),
      'unreachable',
    );

    lab.say('A restart of Docker does not help: Raft keeps the old address, and manager3 stays unreachable.');
    lab.daemonRestart('manager3');
    lab.wait('1m');
    lab.expectEqual('its address in Raft', inspect('manager3', '.ManagerStatus.Addr'), '192.168.99.102:2377');
    lab.expectEqual(
      'the manager status of manager3',
      inspect('manager3', '.ManagerStatus.Reachability'),
      'unreachable',
    );

    lab.say('The operator demotes manager3 first, so that Raft stops counting it, and then removes it.');
    lab.atLeader().docker('node demote manager3');
    lab.wait('10s');
    lab.atLeader().docker('node rm --force manager3');
    lab.at('manager3').swarm.leave({ force: true });
    lab.expect(
      'manager3 is no longer listed',
      lab.nodes().every(({ name }) => name !== 'manager3'),
    );

    lab.say('manager3 joins again, as a new member with its new address.');
    const token = lab.atLeader().docker('swarm join-token -q manager').trim();
    lab.at('manager3').docker(`swarm join --token ${token} manager1:2377`);
    lab.wait('10s');
    lab.expectEqual('its address in Raft', inspect('manager3', '.ManagerStatus.Addr'), '192.168.99.151:2377');

    lab.say('The swarm tolerates the loss of a manager again.');
    lab.crash('manager1');
    const next = lab.untilLeader('5m');
    lab.expect(`${next} takes over from manager1`, next !== 'manager1');
  },
} satisfies Scenario;
