// A firewall closes port 2377 on a manager.
//
// All traffic to managers uses this port: agent heartbeats and status reports, Raft messages and joins. Responses
// return on the connection that the caller opened, so a worker needs no open port.
//
// - Scenario 1: the leader of three managers can send but receives no responses. It steps down and its node is
//   marked down. The last write, which it reported as failed, is committed anyway.
// - Scenario 2: a single manager stays leader and marks every worker down, although every container runs and every
//   request succeeds.
// - Scenario 3: a node with the port closed works as a worker, but cannot become a manager.
//
// Reopening the port is disruptive too: it causes another election, or stops the containers that kept running.

import type { Lab, Scenario } from 'swarmlab';

function deploy(lab: Lab): void {
  lab.say('web runs on the two workers, and publishes port 8080.');
  lab.service.create('web', {
    image: 'nginx:1.27',
    replicas: 2,
    publish: ['8080:80'],
    constraints: ['node.role==worker'],
  });
  lab.untilConverged('web');
  lab.wait('5s');
  lab.expect('web.running = 2');
}

export default [
  {
    title: 'Port 2377 closed on the leader: it receives nothing, steps down and is marked down',
    cluster: { managers: 3, workers: 2 },

    script(lab) {
      deploy(lab);
      const traffic = lab.traffic({ to: 'worker1:8080', perSecond: 10 });
      lab.say('Port 2377 is closed on manager1, the leader. Three seconds later it is still the leader.');
      lab.closePort('manager1', '2377');
      lab.wait('3s');
      lab.expectEqual('the leader', lab.leader(), 'manager1');

      lab.say(
        'Writes no longer commit. The command blocks until manager1 steps down, and then reports an error.',
      );
      const answer = lab.rejection(() => lab.service.scale('web', 3));
      lab.expect('manager1 lost leadership', answer?.includes('node lost leader status') === true);

      lab.say(
        'The other two elect a leader. The failed write had reached them, so it takes effect anyway: web gets a third task.',
      );
      lab.until('another leader', () => !['manager1', undefined].includes(lab.leader()), '2m');
      const term = lab.term(lab.untilLeader());
      lab.until('web.running = 3');
      const wanted = lab.tasks('web').filter(({ desired }) => desired === 'running');
      lab.expectEqual('tasks of web', wanted.length, 3);

      lab.say('manager1 cannot be reached, so it does not learn of the new leader, and is marked down.');
      lab.wait('90s');
      const lost = lab.rejection(() => lab.node.ls());
      lab.expect(
        'manager1 reports that there is no leader',
        lost?.includes('The swarm does not have a leader') === true,
      );
      lab.expect('node manager1 down');

      lab.say(
        'The port is reopened. manager1 has campaigned in higher terms. Within a minute, the leader learns of that and steps down, so there is another election.',
      );
      lab.openPort('manager1', '2377');
      // The leader's connection recovers at its next TCP retransmission, within 53 s.
      lab.until('the leader to step down', () => lab.leader() === undefined, '1m');
      const next = lab.untilLeader('5m');
      lab.expect('there was another election', lab.term(next) > term + 1);
      lab.untilNode('manager1', 'ready');
      lab.expectEqual('failed requests during the whole run', traffic.stop().failed, 0);
    },
  },
  {
    title: 'Port 2377 closed on the only manager: every worker is Down, but every request succeeds',
    cluster: { managers: 1, workers: 2 },

    script(lab) {
      deploy(lab);
      const old = lab.tasks('web').map(({ id }) => id);
      const before = ['worker1', 'worker2'].map((worker) => lab.containers(worker));
      const traffic = lab.traffic({ to: 'worker1:8080', perSecond: 10 });
      lab.say(
        'Port 2377 is closed on the only manager. About 15 s after their last heartbeats, both workers are Down. The order to shut down cannot reach them, so their containers keep serving requests.',
      );
      lab.closePort('manager1', '2377');
      lab.untilNode('worker1', 'down');
      lab.untilNode('worker2', 'down');
      lab.wait('1m');
      lab.expectEqual(
        'replicas in docker service ls, as last reported',
        lab.service.ls()[0]?.replicas,
        '2/2',
      );
      const waiting = lab.tasks('web').filter(({ state }) => state === 'pending');
      lab.expectEqual('pending replacement tasks', waiting.length, 2);
      lab.expectEqual(
        'containers on the workers',
        ['worker1', 'worker2'].map((worker) => lab.containers(worker)),
        before,
      );
      lab.explain('worker1');
      lab.expectEqual('failed requests', traffic.stop().failed, 0);

      lab.say('A new machine cannot join. The error mentions only a timeout.');
      lab.addMachine('late');
      const token = lab.swarm.joinToken('worker');
      const answer = lab.rejection(() => lab.at('late').swarm.join('manager1', token));
      lab.expect('the join timed out', answer?.includes('Timeout was reached before node joined') === true);

      lab.say(
        'The port is reopened. The workers now learn that their tasks were shut down, and stop the old containers. Replacements start.',
      );
      lab.openPort('manager1', '2377');
      lab.untilNode('worker1', 'ready');
      lab.untilNode('worker2', 'ready');
      lab.untilConverged('web');
      lab.wait('10s');
      const survivors = lab.tasks('web').filter(({ state, id }) => state === 'running' && old.includes(id));
      lab.expectEqual('original tasks that are still running', survivors, []);
    },
  },
  {
    title: 'Port 2377 closed on a worker: it runs tasks, but cannot become a manager',
    cluster: { managers: 1 },

    script(lab) {
      lab.say('A worker needs no inbound connection to join, report status and run tasks.');
      lab.addMachine('second');
      lab.closePort('second', '2377');
      lab.at('second').swarm.join('manager1', lab.swarm.joinToken('worker'));
      lab.untilNode('second', 'ready');
      lab.service.create('web', { image: 'nginx:1.27', constraints: ['node.hostname==second'] });
      lab.untilConverged('web');
      lab.expect('tasks web 1 second');

      lab.say('The node is promoted. The leader cannot reach it, so it does not add it to the Raft group.');
      lab.node.promote('second');
      lab.wait('1m');
      lab.expectEqual('managers', lab.managers(), ['manager1']);

      lab.say('The port is opened, and the promotion takes effect.');
      lab.openPort('second', '2377');
      lab.until('a second manager', () => lab.managers().includes('second'), '1m');
      lab.wait('2s');
      lab.expect('managers 2');
    },
  },
] satisfies Scenario[];
