// A tour of a swarm from its first election to the loss of its leader.
//
// The managers elect a leader. The scheduler spreads replicas and applies label constraints. A global service runs
// one task per node. A rolling update replaces tasks one at a time, and a bad image pauses it and is rolled back.
// Finally the leader crashes, and the other two managers elect a new one while the other nodes keep running their
// containers.

import type { Scenario } from 'swarmlab';

export default {
  title: 'The tour: elections, placement, updates, rollback and a crashed leader',
  zh: '导览：选举、调度、更新、回滚与领导者宕机',
  cluster: {
    managers: 3,
    workers: 3,
    nodes: {
      worker1: { labels: { zone: 'a' } },
      worker2: { labels: { zone: 'a' } },
      worker3: { labels: { zone: 'b' } },
    },
  },

  script(lab) {
    lab.say(
      'A swarm is a group of machines, called nodes. Its managers store what should run. One of them, the leader, assigns the work for a numbered period, called a term. Workers only run containers.',
      {
        zh: '集群（swarm）由若干台机器组成，每台叫作节点。管理节点保存应当运行的内容；其中一个是领导者，在一段带编号的时期（任期）内分配工作。工作节点只运行容器。',
      },
    );
    const leader = lab.untilLeader();
    lab.expectEqual('the number of managers', lab.managers().length, 3);

    lab.say('A service keeps copies of a container running. Each copy is a task, and web gets four.', {
      subject: 'service web',
      zh: '服务让一个容器的若干副本保持运行。每个副本是一个任务，web 有四个。',
    });
    lab.service.create('web', { image: 'nginx:1.27', replicas: 4, update: { parallelism: 1, delay: '2s' } });
    lab.untilConverged('web');
    lab.expectEqual(
      'the number of nodes web runs on',
      new Set(lab.running('web').map((task) => task.node)).size,
      4,
    );

    lab.say('A constraint limits where tasks may run: cache needs a node with the label zone=a.', {
      subject: ['service cache', 'node worker3', 'node manager1'],
      zh: '约束限制任务可以在哪里运行：cache 需要带有标签 zone=a 的节点。',
    });
    lab.service.create('cache', { image: 'redis:7', replicas: 2, constraints: ['node.labels.zone==a'] });
    lab.untilConverged('cache');
    const cacheNodes = lab.running('cache').map((task) => task.node);
    lab.expect(
      'cache runs only on worker1 and worker2',
      cacheNodes.every((node) => node !== 'worker3' && node.startsWith('worker')),
    );

    lab.say('A global service has one task on every node.', {
      subject: 'service agent',
      zh: '全局服务在每个节点上各有一个任务。',
    });
    lab.service.create('agent', { image: 'monitor:3', mode: 'global' });
    lab.untilConverged('agent');
    lab.expectEqual('the number of agent tasks', lab.running('agent').length, 6);

    lab.say('Each task fills a numbered slot. A rolling update replaces the task of one slot at a time.', {
      subject: 'update web',
      zh: '每个任务占一个带编号的槽位。滚动更新每次替换一个槽位中的任务。',
    });
    lab.service.update('web', { image: 'nginx:1.28' });
    lab.untilUpdate('web', 'completed');
    lab.expect(
      'every web task runs nginx:1.28',
      lab.running('web').every((task) => task.image === 'nginx:1.28'),
    );

    lab.say('The next image crashes after three seconds. The update pauses, but undoes nothing.', {
      subject: 'update web',
      zh: '下一个镜像运行三秒就崩溃。更新在第一次崩溃时暂停，但不会撤销已做的改动。',
    });
    lab.image('nginx:1.29-broken', { exits: { after: '3s', code: 1 } });
    lab.service.update('web', { image: 'nginx:1.29-broken', update: { monitor: '10s' } });
    lab.untilUpdate('web', 'paused');
    lab.expect(
      'at least two web tasks still run nginx:1.28',
      lab.running('web').filter((task) => task.image === 'nginx:1.28').length >= 2,
    );

    lab.say('A rollback restores the previous version, in the slots that the update has reached.', {
      subject: 'update web',
      zh: '回滚把更新已经改动的槽位恢复到上一个版本。',
    });
    lab.service.rollback('web');
    lab.untilUpdate('web', 'rollback_completed');
    lab.expect(
      'every web task runs nginx:1.28 again',
      lab.running('web').every((task) => task.image === 'nginx:1.28'),
    );

    lab.say(
      `The leader, ${leader}, loses power. The other two are a quorum, more than half of the managers, so they can elect a new leader. It replaces any task of web that was lost.`,
      {
        zh: `领导者 ${leader} 断电。其余两个管理节点超过半数，即达到法定人数，所以能选出新的领导者。新领导者会补上 web 丢失的任务。`,
      },
    );
    lab.crash(leader);
    lab.until('another leader', () => lab.leader() !== undefined && lab.leader() !== leader, '2m');
    lab.untilNode(leader, 'down');
    lab.untilConverged('web');
    lab.expectEqual('the number of web tasks that run', lab.running('web').length, 4);

    lab.say(`${leader} returns as a follower. It gets its global task, but no task moves back.`, {
      zh: `${leader} 恢复后成为跟随者。它得到全局服务的任务，但其他任务不会迁回。`,
    });
    lab.restart(leader);
    lab.untilNode(leader, 'ready');
    lab.untilConverged();
  },
} satisfies Scenario;
