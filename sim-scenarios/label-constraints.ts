// Placement constraints on node labels, as labels are added and removed.
//
// The error of an unschedulable task counts the nodes by the filter that rejected them. The task has not failed: it
// stays pending until a node or the service changes. The scheduler checks constraints once, at placement. The
// constraint enforcer checks them continuously, but only on active nodes.

import type { Scenario } from 'swarmlab';

/** The picture also needs the nodes that run nothing. */
const allNodes = ['node manager1', 'node worker1', 'node worker2', 'node worker3'];
const env = ['POSTGRES_PASSWORD=secret'];

export default {
  title: 'Label constraints: a pending task, an added label and a removed label',
  zh: '标签约束：等待中的任务、添加标签与移除标签',
  cluster: {
    managers: 1,
    workers: 3,
    nodes: {
      worker1: { labels: { zone: 'a' } },
      worker2: { labels: { zone: 'a' } },
      worker3: { labels: { zone: 'b' } },
    },
  },

  script(lab) {
    const nodesOf = (service: string) => lab.running(service).map(({ node }) => node);
    const newest = (service: string) => lab.tasks(service)[0];
    const noNode = 'no suitable node (scheduling constraints not satisfied on 4 nodes)';

    lab.say(
      'A label is a key and a value on a node. A constraint limits where the containers of a service, its tasks, may run: cache needs zone==a.',
      {
        subject: ['service cache', ...allNodes],
        zh: '标签是节点上的一对键和值。约束限制服务的容器（即任务）可以在哪里运行：cache 要求 zone==a。',
      },
    );
    lab.service.create('cache', { image: 'redis:7', replicas: 2, constraints: ['node.labels.zone==a'] });
    lab.untilConverged('cache');
    lab.expectEqual('the nodes of cache', nodesOf('cache').toSorted(), ['worker1', 'worker2']);

    lab.say(
      'A node without the label satisfies !=, so zone!=b allows the manager and excludes only zone b.',
      {
        subject: ['service api', ...allNodes],
        zh: '没有该标签的节点也满足 !=，所以 zone!=b 允许管理节点，只排除 b 区。',
      },
    );
    lab.service.create('api', { image: 'api:1', replicas: 6, constraints: ['node.labels.zone!=b'] });
    lab.untilConverged('api');
    lab.expect('no task of api runs on worker3', !nodesOf('api').includes('worker3'));
    lab.expect('a task of api runs on manager1', nodesOf('api').includes('manager1'));

    lab.say('No node has a disk label, so the task of db is pending: it waits for a node.', {
      subject: ['service db', ...allNodes],
      zh: '没有节点带 disk 标签，所以 db 的任务处于 pending 状态，即等待节点。',
    });
    lab.service.create('db', { image: 'postgres:17', env, constraints: ['node.labels.disk==ssd'] });
    lab.until('a scheduling error', () => newest('db')?.error.startsWith('no suitable') === true);
    lab.expectEqual('the error of db.1', newest('db')?.error, noNode);
    lab.say('A minute later it is still pending. This is not a failure, and there is no timeout.', {
      subject: ['service db', ...allNodes],
      zh: '一分钟后它仍在等待。这不算失败，也没有超时。',
    });
    lab.wait('1m');
    lab.expectEqual('the state of db.1', newest('db')?.state, 'pending');
    lab.expectEqual('the number of tasks created for db', lab.tasks('db').length, 1);

    lab.say('worker2 gets the label, and the waiting task starts there.', {
      subject: ['service db', ...allNodes],
      zh: 'worker2 得到该标签，等待中的任务在那里启动。',
    });
    lab.node.update('worker2', { addLabels: { disk: 'ssd' } });
    lab.untilConverged('db');
    lab.expectEqual('the nodes of db', nodesOf('db'), ['worker2']);
    lab.expectEqual('the number of tasks created for db', lab.tasks('db').length, 1);

    lab.say(
      'The label is removed. The manager keeps checking constraints, so it rejects the running task. The replacement is pending.',
      {
        subject: ['service db', ...allNodes],
        zh: '标签被移除。管理节点会持续检查约束，所以拒绝了运行中的任务。替换它的任务进入等待。',
      },
    );
    lab.node.update('worker2', { removeLabels: ['disk'] });
    lab.until('a pending task', () => newest('db')?.error === noNode);
    const rejected = lab.tasks('db').find(({ state }) => state === 'rejected');
    lab.expectEqual(
      'the error of the old task',
      rejected?.error,
      'assigned node no longer meets constraints',
    );
    lab.expectEqual('its message', rejected?.message, 'task rejected by constraint enforcer');
    lab.until('the container to stop', () => !lab.containers('worker2').includes('db.1'));

    lab.say('worker3 gets the label in uppercase. The case of a value does not matter.', {
      subject: ['service db', ...allNodes],
      zh: 'worker3 得到大写的标签值。比较时不区分大小写。',
    });
    lab.node.update('worker3', { addLabels: { disk: 'SSD' } });
    lab.untilConverged('db');
    lab.expectEqual('the nodes of db', nodesOf('db'), ['worker3']);

    lab.say(
      'worker3 is paused, which means that it takes no new tasks, and then loses its label. db stays, because only active nodes are checked.',
      {
        subject: ['service db', ...allNodes],
        zh: 'worker3 被暂停（不再接收新任务），随后失去标签。db 留在原处，因为只有 active 的节点才会被检查。',
      },
    );
    lab.node.update('worker3', { availability: 'pause' });
    lab.node.update('worker3', { removeLabels: ['disk'] });
    lab.wait('1m');
    lab.expectEqual('the nodes of db', nodesOf('db'), ['worker3']);
    lab.say('worker3 is active again, so its task is rejected and stops.', {
      subject: ['service db', ...allNodes],
      zh: 'worker3 恢复为 active，它的任务随即被拒绝并停止。',
    });
    lab.node.update('worker3', { availability: 'active' });
    lab.until('db to be off worker3', () => !lab.containers('worker3').includes('db.1'));
    lab.until('a pending task', () => newest('db')?.error === noNode);
    lab.expectEqual('the containers on worker3', lab.containers('worker3'), []);
    lab.expectEqual(
      'the state of the task on worker3',
      lab.tasks('db').find(({ node }) => node === 'worker3')?.state,
      'rejected',
    );
  },
} satisfies Scenario;
