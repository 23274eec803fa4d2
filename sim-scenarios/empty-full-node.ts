// Idle nodes can be full: the scheduler counts reservations, not usage.
//
// Three workers have 4 GiB each. Six idle containers reserve 1500 MiB each, so a seventh does not fit. Any number
// of tasks without a reservation still fit on the same nodes.

import type { Scenario } from 'swarmlab';

export default {
  title: 'Reservations: the scheduler counts reserved memory, not used memory',
  cluster: {
    managers: 1,
    workers: 3,
    nodes: { worker1: { memory: '4g' }, worker2: { memory: '4g' }, worker3: { memory: '4g' } },
  },

  script(lab) {
    const constraints = ['node.role==worker'];
    const waiting = () => lab.tasks('api').filter(({ state }) => state === 'pending');

    lab.say(
      'Seven tasks reserve 1500 MiB each. Two fit on each of the three workers, which then have 1096 MiB free. So one task stays pending.',
    );
    lab.service.create('api', { image: 'api:1', replicas: 7, reserveMemory: '1500m', constraints });
    lab.until('six running tasks', () => lab.running('api').length === 6);
    lab.wait('10m');
    lab.expectEqual('running tasks', lab.running('api').length, 6);
    lab.expectEqual(
      'the error of the pending task',
      waiting()[0]?.error,
      'no suitable node (insufficient resources on 3 nodes; scheduling constraints not satisfied on 1 node)',
    );
    const { nodes = [] } = lab.explain('placement api');
    const worker = nodes.find(({ node }) => node === 'worker1');
    lab.expectEqual('why worker1 is rejected', worker?.reasons, ['1096 MiB free (needs 1500)']);
    lab.expectEqual('what worker1 needs to qualify', worker?.ifOnly?.changes, ['404 MiB more free']);

    lab.say('Thirty tasks without a reservation all fit on the same nodes.');
    lab.service.create('free', { image: 'free:1', replicas: 30, constraints });
    lab.untilConverged('free');
    lab.expectEqual('running tasks of free', lab.running('free').length, 30);
    lab.expectEqual('running tasks of api', lab.running('api').length, 6);

    lab.say('With 1 GiB per task, the pending task fits, and so do five more.');
    lab.service.update('api', { reserveMemory: '1g' });
    lab.untilConverged('api');
    lab.service.scale('api', 12);
    lab.untilConverged('api');
    lab.expectEqual(
      'the tasks of api on each worker',
      ['worker1', 'worker2', 'worker3'].map(
        (name) => lab.running('api').filter(({ node }) => node === name).length,
      ),
      [4, 4, 4],
    );
  },
} satisfies Scenario;
