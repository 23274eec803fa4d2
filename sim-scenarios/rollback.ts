// Three failing updates: one pauses, one rolls back, and one is tolerated.
//
// The service has five replicas, parallelism 2, a monitor period of 20 s and a maximum failure ratio of 0.2. The
// first update does not roll back: the --rollback-* options only configure a rollback. To trigger one, set
// --update-failure-action rollback; the default is pause. In the last update, one failure in five is 0.20, which
// does not exceed the ratio.

import type { Scenario } from 'swarmlab';

const workers = ['worker1', 'worker2', 'worker3', 'worker4', 'worker5'];

export default {
  title: 'Rollback: an update pauses by default, rolls back on request, and tolerates one failure in five',
  cluster: { managers: 1, workers: 5 },

  script(lab) {
    const images = () => lab.running('web').map(({ image }) => image);
    const count = (image: string) => images().filter((each) => each === image).length;

    lab.service.create('web', {
      image: 'app:1',
      replicas: 5,
      constraints: ['node.role==worker'],
      maxReplicasPerNode: 1,
      update: { parallelism: 2, delay: '15s', monitor: '20s', maxFailureRatio: 0.2 },
      rollback: { parallelism: 2, monitor: '20s', maxFailureRatio: 0.2 },
    });
    lab.untilConverged('web');

    lab.say('app:2 exits 10 s after it starts. Two tasks are updated, and both fail: 2 of 5 is 0.40.');
    lab.image('app:2', { exits: { after: '10s', code: 1 } });
    lab.service.update('web', { image: 'app:2' });
    lab.untilUpdate('web', 'paused');
    const failed = lab.tasks('web').filter(({ state }) => state === 'failed');
    lab.expectEqual('the number of failed tasks', failed.length, 2);
    lab.expect(
      'the update status names one of them',
      failed.some(
        ({ id }) => lab.updateStatus('web')?.message.endsWith(`termination of task ${id}`) === true,
      ),
    );
    lab.say('The default failure action is pause. Nothing rolls back, and three tasks keep app:1.');
    lab.wait('1m');
    lab.expectEqual('the state of the update', lab.updateStatus('web')?.state, 'paused');
    lab.expectEqual('the number of tasks with app:1', count('app:1'), 3);

    lab.say('The operator rolls back manually.');
    lab.service.rollback('web');
    lab.untilUpdate('web', 'rollback_completed');
    lab.expectEqual('the number of tasks with app:1', count('app:1'), 5);

    lab.say('The same update again, with --update-failure-action rollback.');
    lab.service.update('web', { update: { failureAction: 'rollback' } });
    lab.service.update('web', { image: 'app:2' });
    lab.untilUpdate('web', 'rollback_started');
    lab.expectEqual('the image in the service spec', lab.inspect('web').spec.task.container.image, 'app:1');
    lab.untilUpdate('web', 'rollback_completed');
    lab.expectEqual('the number of tasks with app:1', count('app:1'), 5);
    lab.expectEqual(
      'a second rollback',
      lab.rejection(() => lab.service.rollback('web')),
      `Error response from daemon: rpc error: code = FailedPrecondition desc = service ${lab.inspect('web').id} does not have a previous spec`,
    );

    lab.say('app:3 fails once, on worker1. 1 of 5 is 0.20, which does not exceed the failure ratio of 0.20.');
    lab.image('app:3', { exits: { after: '10s', code: 1 } }, { on: 'worker1' });
    lab.service.update('web', { image: 'app:3' });
    lab.until(
      'a failed task of app:3',
      () => lab.tasks('web').some(({ image, state }) => image === 'app:3' && state === 'failed'),
      '10m',
    );
    lab.image('app:3', {}, { on: 'worker1' });
    lab.untilUpdate('web', 'completed');
    lab.untilConverged('web');
    lab.expectEqual('the number of tasks with app:3', count('app:3'), 5);
    lab.expectEqual(
      'the nodes of web',
      lab
        .running('web')
        .map(({ node }) => node)
        .toSorted(),
      workers,
    );
  },
} satisfies Scenario;
