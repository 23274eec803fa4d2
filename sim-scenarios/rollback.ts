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
  zh: '回滚：更新默认暂停，可按要求回滚，并容忍五分之一的失败',
  cluster: { managers: 1, workers: 5 },

  script(lab) {
    const images = () => lab.running('web').map(({ image }) => image);
    const count = (image: string) => images().filter((each) => each === image).length;

    lab.say(
      'web runs five containers, called tasks, in numbered slots. An update replaces two at a time. Its failure ratio, the share of new tasks that may fail, is 0.2.',
      {
        subject: 'service web',
        zh: 'web 在带编号的槽位中运行五个容器，即五个任务。更新每次替换两个。失败比例（允许失败的新任务所占的份额）是 0.2。',
      },
    );
    lab.service.create('web', {
      image: 'app:1',
      replicas: 5,
      constraints: ['node.role==worker'],
      maxReplicasPerNode: 1,
      update: { parallelism: 2, delay: '15s', monitor: '20s', maxFailureRatio: 0.2 },
      rollback: { parallelism: 2, monitor: '20s', maxFailureRatio: 0.2 },
    });
    lab.untilConverged('web');
    lab.expectEqual('tasks that run app:1', count('app:1'), 5);

    lab.say(
      'app:2 exits 10 s after it starts. Two tasks are updated, and both fail. 2 of 5 is more than the ratio allows, so the update pauses.',
      {
        subject: 'update web',
        zh: 'app:2 启动 10 秒后退出。两个任务被更新，并且都失败了。五分之二超过了允许的比例，所以更新暂停。',
      },
    );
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
    lab.say('A pause undoes nothing. Three slots keep app:1, and the other two keep crashing.', {
      subject: 'service web',
      zh: '暂停不会撤销任何改动。三个槽位保持 app:1，另外两个不断崩溃。',
    });
    let crashes = 0;
    const stopCounting = lab.on('task', ({ task }) => {
      if (task.state === 'failed') crashes++;
    });
    lab.wait('1m');
    stopCounting();
    lab.expect(`the other two slots kept crashing (${crashes} times)`, crashes >= 4);
    lab.expectEqual('the state of the update', lab.updateStatus('web')?.state, 'paused');
    lab.expectEqual('tasks that run app:1', count('app:1'), 3);

    lab.say(
      'A rollback restores the previous definition of the service, its spec. It replaces only the tasks that differ.',
      { subject: 'update web', zh: '回滚恢复服务的上一份定义（spec）。它只替换与之不同的任务。' },
    );
    const untouched = lab.running('web').filter(({ image }) => image === 'app:1');
    lab.service.rollback('web');
    lab.untilUpdate('web', 'rollback_completed');
    lab.expectEqual('tasks that run app:1', count('app:1'), 5);
    lab.expect(
      'the three tasks that had app:1 still run',
      untouched.every(({ id }) => lab.running('web').some((task) => task.id === id)),
    );

    lab.say(
      'The failure action says what a failed update does. With rollback in place of the default, pause, the swarm goes back by itself.',
      {
        subject: 'update web',
        zh: '失败动作决定更新失败后怎么办。把默认的 pause 改成 rollback，集群就会自行回滚。',
      },
    );
    lab.service.update('web', { update: { failureAction: 'rollback' } });
    lab.service.update('web', { image: 'app:2' });
    lab.untilUpdate('web', 'rollback_started');
    lab.expectEqual('the image in the service spec', lab.inspect('web').spec.task.container.image, 'app:1');
    lab.untilUpdate('web', 'rollback_completed');
    lab.expectEqual('tasks that run app:1', count('app:1'), 5);

    lab.say('An automatic rollback uses up the previous spec, so Docker refuses a further rollback.', {
      subject: 'service web',
      zh: '自动回滚会用掉上一份定义，所以 Docker 拒绝再次回滚。',
    });
    lab.expectEqual(
      'a second rollback',
      lab.rejection(() => lab.service.rollback('web')),
      `Error response from daemon: rpc error: code = FailedPrecondition desc = service ${lab.inspect('web').id} does not have a previous spec`,
    );

    lab.say('app:3 fails once, on worker1. 1 of 5 is exactly the ratio of 0.2, so the update goes on.', {
      subject: 'update web',
      zh: 'app:3 在 worker1 上失败一次。五分之一正好等于比例 0.2，所以更新继续。',
    });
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
    lab.expectEqual('tasks that run app:3', count('app:3'), 5);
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
