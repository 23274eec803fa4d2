// Swarm does not rebalance running tasks when a node joins.
//
// The new worker is ready but stays empty. The next two new tasks both go to it, because it has the fewest tasks of
// the service. The only way to spread the existing tasks is a forced update, which restarts all of them.

import type { Lab, Scenario } from 'swarmlab';

const workers = ['worker1', 'worker2', 'worker3'];

function spread(lab: Lab): readonly number[] {
  return workers.map((name) => lab.running('web').filter(({ node }) => node === name).length);
}

/** Starts six tasks on two workers, then adds a third worker. */
function addWorker(lab: Lab): void {
  lab.say('Six tasks of web share two workers.');
  lab.node.update('manager1', { availability: 'drain' });
  lab.service.create('web', { image: 'nginx:1.27', replicas: 6 });
  lab.untilConverged('web');
  lab.expectEqual('the tasks on worker1, worker2', spread(lab).slice(0, 2), [3, 3]);

  lab.say('A third worker joins. Ten minutes later it still has no tasks.');
  lab.addMachine('worker3');
  lab.at('worker3').swarm.join('manager1', lab.swarm.joinToken('worker'));
  lab.untilNode('worker3', 'ready');
  lab.wait('10m');
  lab.expectEqual('the tasks on worker1, worker2, worker3', spread(lab), [3, 3, 0]);
}

export default [
  {
    title: 'No rebalancing: a new node stays empty until new tasks are scheduled',
    cluster: { managers: 1, workers: 2 },

    script(lab) {
      addWorker(lab);
      lab.say('Two replicas are added. Both go to the new worker, which has the fewest tasks of web.');
      lab.service.scale('web', 8);
      lab.untilConverged('web');
      lab.expectEqual('the tasks on worker1, worker2, worker3', spread(lab), [3, 3, 2]);
    },
  },
  {
    title: 'No rebalancing: a forced update spreads the tasks by restarting all of them',
    cluster: { managers: 1, workers: 2 },

    script(lab) {
      addWorker(lab);
      lab.say('docker service update --force replaces every task, which gives each worker two.');
      const before = lab.running('web').map(({ id }) => id);
      lab.service.update('web', { force: true });
      lab.untilUpdate('web', 'completed');
      lab.expectEqual('the tasks on worker1, worker2, worker3', spread(lab), [2, 2, 2]);
      lab.expectEqual(
        'tasks that have not been restarted',
        lab.running('web').filter(({ id }) => before.includes(id)).length,
        0,
      );
    },
  },
] satisfies Scenario[];
