// A firewall closes one data plane port on one worker. Docker shows no problem: every node is Ready and every task
// is running.
//
// - Scenario 1: 4789/udp carries only the overlay network; managers, agents and gossip do not use it. The routing
//   mesh keeps sending requests to the unreachable task, so every other request hangs. The worker itself still
//   responds when the round robin picks its local task.
// - Scenario 2: 7946 carries gossip, which nodes use to detect failures. The other nodes repeatedly declare the
//   worker dead and rediscover it from its outgoing messages. No request hangs, because none is sent to a node that
//   is considered dead.

import type { Lab, Scenario } from 'swarmlab';

const nodes = ['manager1', 'worker1', 'worker2'];

function deploy(lab: Lab): void {
  lab.say('web has a task on each worker, and every node accepts requests on port 8080.');
  lab.service.create('web', {
    image: 'nginx:1.27',
    replicas: 2,
    publish: ['8080:80'],
    constraints: ['node.role==worker'],
  });
  lab.untilConverged('web');
  lab.wait('1s');
  for (const node of nodes)
    lab.expect(`${node} accepts the request`, lab.request(`${node}:8080`).error === '');
}

/** Checks that docker shows a healthy swarm. */
function expectHealthyStatus(lab: Lab): void {
  lab.expect(
    'docker node ls: all Ready',
    lab.node.ls().every(({ status }) => status === 'ready'),
  );
  lab.expectEqual(
    'running tasks in docker service ps',
    lab.service.ps('web').filter(({ state }) => state === 'running').length,
    2,
  );
}

export default [
  {
    title: 'Port 4789/udp closed: every node is Ready, and half of the requests hang',
    cluster: { managers: 1, workers: 2 },

    script(lab) {
      deploy(lab);
      lab.say(
        'Port 4789/udp, which carries the overlay network, is closed on worker2. Docker shows no problem, but half of the requests time out.',
      );
      lab.closePort('worker2', '4789/udp');
      const traffic = lab.traffic({ to: 'manager1:8080', perSecond: 20 });
      lab.wait('5m');
      traffic.stop();
      expectHealthyStatus(lab);
      lab.expect(
        'half of the requests timed out, for five minutes',
        Math.abs(traffic.timedOut * 2 - traffic.sent) <= 1,
      );
      lab.expectEqual('refused requests', traffic.refused, 0);
      lab.expectEqual('nodes that responded', [...traffic.byNode.keys()], ['worker1']);

      lab.say(
        'Two requests to each node: the round robin sends one to the task that the node can reach, and the other times out.',
      );
      for (const node of nodes) {
        const errors = [lab.request(`${node}:8080`).error, lab.request(`${node}:8080`).error];
        lab.expectEqual(`successful requests to ${node}`, errors.filter((error) => error === '').length, 1);
        lab.expect(
          'the other request timed out',
          errors.some((error) => error.startsWith('curl: (28) Connection timed out')),
        );
      }
      lab.say('The port is reopened. Nothing needs a restart.');
      lab.openPort('worker2', '4789/udp');
      const after = lab.traffic({ to: 'manager1:8080', perSecond: 20 });
      lab.wait('5s');
      lab.expectEqual('failed requests', after.stop().failed, 0);
    },
  },
  {
    title: 'Port 7946 closed: no request fails, but the node flaps in and out of the routing mesh',
    cluster: { managers: 1, workers: 2 },

    script(lab) {
      deploy(lab);
      lab.say(
        'The gossip port, 7946 TCP and UDP, is closed on worker2. No request fails, but the other nodes take worker2 for dead at times, so it serves less than its half.',
      );
      lab.closePort('worker2', '7946');
      const traffic = lab.traffic({ to: 'manager1:8080', perSecond: 20 });
      lab.wait('2m');
      traffic.stop();
      expectHealthyStatus(lab);
      lab.expectEqual('failed requests', traffic.failed, 0);
      const share = (traffic.byNode.get('worker2') ?? 0) / traffic.answered;
      lab.expect(`worker2 served ${(100 * share).toFixed(0)} % of the requests`, share < 0.45);
    },
  },
] satisfies Scenario[];
