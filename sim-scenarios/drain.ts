// The three node availabilities: active, pause and drain.
//
// A drain stops all tasks of the node and creates their replacements at the same moment, however few tasks are left
// running. When the node is active again it stays empty, because running tasks are never rebalanced. New tasks
// prefer it.

import type { Scenario } from 'swarmlab';

export default {
  title: 'Drain: a drained node stays empty when it is active again',
  cluster: { managers: 1, workers: 3 },

  script(lab) {
    const on = (node: string) => lab.running('web').filter((task) => task.node === node).length;
    const spread = () => ['worker1', 'worker2', 'worker3'].map(on);

    lab.say('The manager is drained. It remains the leader, but runs no service tasks.');
    lab.node.update('manager1', { availability: 'drain' });
    lab.service.create('web', { image: 'nginx:1.27', replicas: 6 });
    lab.untilConverged('web');
    lab.expectEqual('the tasks on worker1, worker2, worker3', spread(), [2, 2, 2]);
    lab.expect('leader manager1');

    lab.say(
      'worker1 is drained. Both of its tasks are shut down together, and their replacements then start elsewhere.',
    );
    lab.node.update('worker1', { availability: 'drain' });
    let fewest = 6;
    lab.until('web to converge', () => {
      const running = lab.running('web').length;
      fewest = Math.min(fewest, running);
      return lab.converged('web');
    });
    lab.expectEqual('the minimum number of running tasks', fewest, 4);
    lab.expectEqual('the tasks on worker1, worker2, worker3', spread(), [0, 3, 3]);
    lab.expectEqual('the containers on worker1', lab.containers('worker1'), []);

    lab.say('worker1 is active again. Ten minutes later it is still empty: tasks are not rebalanced.');
    lab.node.update('worker1', { availability: 'active' });
    lab.wait('10m');
    lab.expectEqual('the tasks on worker1, worker2, worker3', spread(), [0, 3, 3]);

    lab.say('New tasks prefer worker1, because it has the fewest tasks of web.');
    lab.service.scale('web', 8);
    lab.untilConverged('web');
    lab.expectEqual('the tasks on worker1, worker2, worker3', spread(), [2, 3, 3]);

    lab.say('worker2 is paused. Its tasks keep running, and it gets no new ones.');
    lab.node.update('worker2', { availability: 'pause' });
    lab.service.scale('web', 12);
    lab.untilConverged('web');
    lab.expectEqual('the tasks on worker2', on('worker2'), 3);
    lab.expectEqual('the tasks on worker1 and worker3 together', on('worker1') + on('worker3'), 9);

    lab.say('A task that fails on the paused worker2 is replaced on another node 5 s later.');
    const [victim] = lab.containers('worker2');
    lab.at('worker2').kill(victim ?? '');
    lab.until('the task to fail', () => lab.running('web').length === 11);
    const died = lab.seconds;
    lab.untilConverged('web');
    lab.expect(
      `the replacement started ${(lab.seconds - died).toFixed(1)} s after the failure`,
      lab.seconds - died >= 5,
    );
    lab.expectEqual('the tasks on worker2', on('worker2'), 2);

    lab.say('worker2 is active again, and no task moves back.');
    lab.node.update('worker2', { availability: 'active' });
    lab.wait('5m');
    lab.expectEqual('the tasks on worker2', on('worker2'), 2);

    lab.say('docker service update --force replaces every task, which spreads them evenly.');
    lab.service.update('web', { force: true });
    lab.untilUpdate('web', 'completed');
    lab.expectEqual('the tasks on worker1, worker2, worker3', spread(), [4, 4, 4]);
  },
} satisfies Scenario;
