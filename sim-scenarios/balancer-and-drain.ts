// Draining a node for maintenance behind an external load balancer.
//
// In ingress mode, the balancer's health check tests the service, not the node, because any node forwards it to a
// task. A drained node stays a healthy backend, and no request is lost.
//
// In host mode, the check tests the node's own task, which stops as soon as the node is drained. Requests to that
// node fail until three checks have failed. To avoid this, remove the node from the balancer before draining it.

import type { Lab, Scenario } from 'swarmlab';

const cluster = { managers: 1, workers: 3 };
const workers = ['worker1', 'worker2', 'worker3'];

function deploy(lab: Lab, publish: string): void {
  lab.service.create('web', {
    image: 'nginx:1.27',
    mode: 'global',
    publish: [publish],
    constraints: ['node.role==worker'],
  });
  lab.untilConverged('web');
  lab.wait('1s');
}

export default [
  {
    title:
      'Load balancer with the routing mesh: a drained node still serves requests, a crashed node does not',
    cluster,

    script(lab) {
      lab.say('Each worker runs a task of web, and a load balancer sends requests to their ingress ports.');
      deploy(lab, '8080:80');
      const balancer = lab.loadBalancer('lb', { backends: workers.map((node) => `${node}:8080`) });
      const traffic = lab.traffic({ to: 'lb', perSecond: 60 });
      lab.wait('5s');
      lab.expectEqual('backends that are up', balancer.up().length, 3);

      lab.say(
        'worker1 is drained. It runs no tasks and forwards the requests that it receives, so none fails.',
      );
      lab.node.update('worker1', { availability: 'drain' });
      lab.wait('30s');
      lab.expectEqual('containers on worker1', lab.containers('worker1'), []);
      lab.expectEqual('backends that are up', balancer.up().length, 3);
      traffic.stop();
      lab.expectEqual('failed requests', traffic.failed, 0);

      lab.say(
        'worker1 is powered off. The balancer needs several seconds to mark it down. Until then, its share of the requests fails: one in three.',
      );
      const off = lab.traffic({ to: 'lb', perSecond: 60, timeout: '5s' });
      lab.wait('1s');
      lab.crash('worker1');
      const crashed = lab.seconds;
      lab.until('the balancer to mark worker1 down', () => balancer.up().length === 2);
      const out = lab.seconds - crashed;
      lab.expect(`the balancer marked worker1 down after ${out.toFixed(1)} s`, out >= 4 && out <= 8);
      lab.wait('10s');
      off.stop();
      lab.expect(
        `${off.httpErrors} of the about ${Math.round(out * 60)} requests in those ${out.toFixed(1)} s failed with 503`,
        off.httpErrors > out * 15 && off.httpErrors < out * 25,
      );
    },
  },
  {
    title: 'Load balancer with host-mode ports: a drain loses requests',
    cluster,

    script(lab) {
      lab.say('Each worker runs a task of web, and a load balancer sends requests to their host ports.');
      deploy(lab, '8080:80/tcp/host');
      const balancer = lab.loadBalancer('lb', { backends: workers.map((node) => `${node}:8080`) });
      const traffic = lab.traffic({ to: 'lb', perSecond: 60 });
      lab.wait('5s');
      lab.expectEqual('failed requests before the drain', traffic.failed, 0);
      lab.say(
        'worker1 is drained. Its task stops, which closes the port. Requests to it fail until the balancer marks it down.',
      );
      lab.node.update('worker1', { availability: 'drain' });
      lab.until('the balancer to mark worker1 down', () => balancer.up().length === 2);
      lab.expectEqual('backends that are up', balancer.up(), ['worker2:8080', 'worker3:8080']);
      lab.wait('10s');
      traffic.stop();
      lab.expect(
        `${traffic.httpErrors} requests failed with 503 until the balancer marked worker1 down`,
        traffic.httpErrors > 60 && traffic.httpErrors < 160 && traffic.failed === traffic.httpErrors,
      );

      lab.say(
        'The safe order, for worker2: clients first move to lb2, a balancer without it. Then it is drained, and no request fails.',
      );
      const shorter = lab.loadBalancer('lb2', { backends: ['worker3:8080'] });
      const calm = lab.traffic({ to: 'lb2', perSecond: 60 });
      lab.node.update('worker2', { availability: 'drain' });
      lab.wait('20s');
      calm.stop();
      lab.expectEqual('containers on worker2', lab.containers('worker2'), []);
      lab.expectEqual('backends that are up', shorter.up(), ['worker3:8080']);
      lab.expectEqual('failed requests', calm.failed, 0);
    },
  },
] satisfies Scenario[];
