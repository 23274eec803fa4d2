// Draining a node that runs all tasks of a service causes an outage.
//
// - Scenario 1: all four tasks are stopped at once, and each replacement waits for its predecessor to stop. For a
//   moment, nothing runs.
// - Scenario 2: the service is scaled up before the drain, so at least four tasks run throughout.

import type { Lab, Scenario } from 'swarmlab';

/** Starts four tasks on worker2 and none on worker1. Each takes 4 s to stop. */
function crowd(lab: Lab): void {
  lab.say('All four tasks of web run on worker2, because worker1 was paused when they were placed.');
  lab.image('web:1', { stop: '4s' });
  lab.node.update('manager1', { availability: 'drain' });
  lab.node.update('worker1', { availability: 'pause' });
  lab.service.create('web', { image: 'web:1', replicas: 4, stopGracePeriod: '10s' });
  lab.untilConverged('web');
  lab.node.update('worker1', { availability: 'active' });
  lab.expectEqual('the containers on worker2', lab.containers('worker2').length, 4);
}

/** Drains worker2. Returns the minimum number of running containers during the drain. */
function drain(lab: Lab): number {
  lab.node.update('worker2', { availability: 'drain' });
  const count = () => lab.containers('worker1').length + lab.containers('worker2').length;
  let fewest = count();
  lab.until('web to converge', () => {
    fewest = Math.min(fewest, count());
    return lab.converged('web') && lab.containers('worker2').length === 0;
  });
  return fewest;
}

export default [
  {
    title: 'Drain outage: a drain stops all tasks of the node at once',
    cluster: { managers: 1, workers: 2 },

    script(lab) {
      crowd(lab);
      lab.say(
        'worker2 is drained. Its four tasks are shut down together, and their replacements wait for them. For a moment, none runs.',
      );
      lab.expectEqual('the minimum number of running containers', drain(lab), 0);
      lab.expectEqual('the containers on worker1', lab.containers('worker1').length, 4);
    },
  },
  {
    title: 'Drain outage, avoided: scale up first, then drain',
    cluster: { managers: 1, workers: 2 },

    script(lab) {
      crowd(lab);
      lab.say('The service is scaled to eight replicas first. The new tasks go to worker1.');
      lab.service.scale('web', 8);
      lab.untilConverged('web');
      lab.expectEqual('the containers on worker1', lab.containers('worker1').length, 4);

      lab.say('worker2 is drained. The four tasks on worker1 keep running throughout.');
      lab.expectEqual('the minimum number of running containers', drain(lab), 4);
      lab.say('The service is scaled back to four.');
      lab.service.scale('web', 4);
      lab.untilConverged('web');
      lab.expectEqual('running tasks', lab.running('web').length, 4);
    },
  },
] satisfies Scenario[];
