// A global service runs one task on every eligible node.
//
// A new constraint stops the task on a node that no longer matches and leaves the other tasks running. A node that
// is drained or down loses its task, which is not replaced elsewhere. A node that returns gets a new task at once.

import type { Scenario } from 'swarmlab';

export default {
  title: 'Global service: one task per node, through a constraint, a drain and a crash',
  zh: '全局服务：每个节点一个任务，历经约束、排空与宕机',
  cluster: { managers: 1, workers: 3 },

  script(lab) {
    const nodesOf = () =>
      lab
        .running('agent')
        .map(({ node }) => node)
        .toSorted();
    const idOn = (name: string) => lab.running('agent').find(({ node }) => node === name)?.id;
    const all = ['manager1', 'worker1', 'worker2', 'worker3'];
    const workers = ['worker1', 'worker2', 'worker3'];

    lab.say('A global service runs one container, called a task, on each node, including the managers.', {
      zh: '全局服务在每个节点（包括管理节点）上各运行一个容器，即一个任务。',
    });
    lab.service.create('agent', { image: 'monitor:3', mode: 'global' });
    lab.untilConverged('agent');
    lab.expectEqual('the nodes of agent', nodesOf(), all);
    const before = workers.map(idOn);

    lab.say(
      'A constraint limits where tasks may run. This one allows only workers: the task on manager1 stops, and the others do not restart.',
      { zh: '约束限制任务可以在哪里运行。这条约束只允许工作节点：manager1 上的任务停止，其余任务不会重启。' },
    );
    lab.service.update('agent', { constraints: ['node.role==worker'] });
    lab.until('agent to leave manager1', () => lab.tasks('agent').some(({ state }) => state === 'shutdown'));
    lab.expectEqual('the nodes of agent', nodesOf(), workers);
    lab.expect('the workers keep their tasks', workers.map(idOn).join() === before.join());

    lab.say(
      'worker1 is drained, which means that it must run no tasks. Its task stops, and no other node gets a second one.',
      { zh: 'worker1 被排空，即不得再运行任务。它的任务停止，其他节点也不会多出一个任务。' },
    );
    lab.node.update('worker1', { availability: 'drain' });
    lab.until('worker1 to be empty', () => lab.containers('worker1').length === 0);
    lab.wait('1m');
    lab.expectEqual('the nodes of agent', nodesOf(), ['worker2', 'worker3']);

    lab.say('worker1 is active again, and gets a new task at once.', {
      zh: 'worker1 恢复为 active，立即得到新任务。',
    });
    lab.node.update('worker1', { availability: 'active' });
    lab.untilConverged('agent');
    lab.expectEqual('the nodes of agent', nodesOf(), workers);
    lab.expect('the task on worker1 is a new one', idOn('worker1') !== before[0]);

    lab.say(
      'worker2 loses power. Its heartbeats, the regular messages to the manager, stop, so it is marked down. No other node gets its task.',
      {
        zh: 'worker2 断电。它定期发给管理节点的心跳消息随之停止，于是被标记为下线。其他节点不会接手它的任务。',
      },
    );
    lab.crash('worker2');
    const crashed = lab.seconds;
    lab.untilNode('worker2', 'down');
    const noticed = lab.seconds - crashed;
    lab.expect(
      `worker2 was marked down ${noticed.toFixed(1)} s after the crash`,
      noticed >= 8 && noticed <= 16.6,
    );
    lab.wait('1m');
    lab.expectEqual('the nodes of the desired tasks', wanted(), ['worker1', 'worker3']);

    lab.say('worker2 restarts and is marked ready. It reports its old task as failed, and gets a new one.', {
      zh: 'worker2 重启，被标记为就绪。它报告旧任务已失败，并得到新任务。',
    });
    lab.restart('worker2');
    lab.untilNode('worker2', 'ready');
    lab.untilConverged('agent');
    lab.expectEqual('the nodes of agent', nodesOf(), workers);
    lab.expect('the task on worker2 is a new one', idOn('worker2') !== before[1]);
    lab.expect('worker3 still has its first task', idOn('worker3') === before[2]);

    function wanted(): string[] {
      const tasks = lab.tasks('agent').filter(({ desired }) => desired === 'running');
      return tasks.map(({ node }) => node).toSorted();
    }
  },
} satisfies Scenario;
