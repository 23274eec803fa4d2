// A network partition makes one replica run twice.
//
// An isolated worker keeps its container running, because no manager can tell it to stop. The managers mark the
// worker down and start a replacement elsewhere. Both containers have slot 1: a slot is not a lock. The old
// container stops when the partition heals. Swarm runs a task at least once, not exactly once.

import type { Scenario } from 'swarmlab';

export default {
  title: 'Duplicate replica: during a partition, one slot has two running containers',
  cluster: { managers: 1, workers: 2 },

  script(lab) {
    lab.say('counter has one replica, with a local volume.');
    lab.service.create('counter', {
      image: 'counter:1',
      env: ['SLOT={{.Task.Slot}}'],
      mounts: ['data:/data'],
      constraints: ['node.role==worker'],
    });
    lab.untilConverged('counter');
    const { node: first, taskId } = lab.container('counter.1');
    const second = first === 'worker1' ? 'worker2' : 'worker1';
    lab.wait('30s');
    lab.expect('counter.running = 1');

    lab.say(
      `${first} is isolated. The manager starts a replacement on ${second}. Its order to shut down cannot reach ${first}, so that container keeps running.`,
    );
    lab.isolate(first);
    lab.untilNode(first, 'down');
    lab.untilConverged('counter');
    lab.expectEqual(`containers on ${first}`, lab.containers(first), ['counter.1']);
    lab.expectEqual(`containers on ${second}`, lab.containers(second), ['counter.1']);
    lab.expectEqual('running tasks according to docker', lab.running('counter').length, 1);

    lab.say('Each container counts to 1 in its own local volume. Ten minutes later, both still run.');
    lab.volume(first, 'data').write('count', '1');
    lab.volume(second, 'data').write('count', '1');
    lab.wait('10m');
    for (const name of [first, second])
      lab.expectEqual(`the count in the volume on ${name}`, lab.volume(name, 'data').read('count'), '1');
    lab.expectEqual(
      'running containers of counter.1',
      [first, second].flatMap((name) => lab.containers(name)).length,
      2,
    );

    lab.say(
      'The partition heals. The old task is no longer assigned to the worker, so its container is stopped.',
    );
    lab.heal();
    lab.until('the old container to stop', () => lab.containers(first).length === 0);
    lab.expectEqual(`containers on ${first}`, lab.containers(first), []);
    lab.expectEqual('the node of the remaining task', lab.container('counter.1').node, second);
    lab.expect('the remaining task is the replacement', lab.container('counter.1').taskId !== taskId);
  },
} satisfies Scenario;
