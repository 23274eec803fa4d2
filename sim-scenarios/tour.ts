// A tour of a swarm from its first election to the loss of its leader.
//
// The managers elect a leader. The scheduler spreads replicas and applies label constraints. A global service runs
// one task per node. A rolling update replaces tasks one at a time, and a bad image pauses it, keeps crashing and is
// rolled back. Finally the leader crashes, the other two managers elect a new one, and the lost task is replaced.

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
    const images = () => lab.alive('web').map(({ image }) => image);
    const webTasks = () => lab.alive('web').map(({ id }) => id);
    const broken = 'nginx:1.29-broken';

    lab.say(
      'A swarm is a group of machines, called nodes. Its managers store what should run. One of them, the leader, assigns the work for a numbered period, called a term. Workers only run containers.',
      {
        zh: '集群（swarm）由若干台机器组成，每台叫作节点。管理节点保存应当运行的内容；其中一个是领导者，在一段带编号的时期（任期）内分配工作。工作节点只运行容器。',
      },
    );
    const leader = lab.untilLeader();
    lab.expectEqual('the number of managers', lab.managers().length, 3);

    lab.say(
      'A service keeps copies of a container running. Each copy is a task, and web gets four. The managers first copy the command into their logs, so that a crash cannot lose it.',
      {
        subject: 'service web',
        zh: '服务让一个容器的若干副本保持运行。每个副本是一个任务，web 有四个。管理节点先把这条命令复制到各自的日志中，这样宕机也不会丢失它。',
      },
    );
    lab.service.create('web', { image: 'nginx:1.27', replicas: 4, update: { delay: '4s' } });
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
    lab.expectEqual(
      'the nodes that run agent',
      new Set(lab.running('agent').map((task) => task.node)).size,
      6,
    );

    lab.say('Each task fills a numbered slot. A rolling update replaces the task of one slot at a time.', {
      subject: 'update web',
      zh: '每个任务占一个带编号的槽位。滚动更新每次替换一个槽位中的任务。',
    });
    lab.service.update('web', { image: 'nginx:1.28' });
    let fewest = 4;
    lab.until('the update to complete', () => {
      fewest = Math.min(fewest, images().length);
      return lab.updateStatus('web')?.state === 'completed';
    });
    lab.expectEqual('the fewest tasks that ran', fewest, 3);
    lab.expectEqual('the images of web', images(), Array(4).fill('nginx:1.28'));

    lab.say('The next image crashes after 3 s. The update pauses but undoes nothing, so it keeps crashing.', {
      subject: 'update web',
      zh: '下一个镜像运行 3 秒就崩溃。更新暂停，但不撤销任何改动，所以它反复崩溃。',
    });
    lab.image(broken, { exits: { after: '3s', code: 1 } });
    lab.service.update('web', { image: broken });
    const crashes = () => lab.tasks('web').filter(({ state }) => state === 'failed').length;
    lab.until('three crashes and another start', () => crashes() === 3 && images().includes(broken));
    lab.wait('1s');
    lab.expect('update web paused');
    lab.expectEqual('the images of web', images().toSorted(), [...Array(3).fill('nginx:1.28'), broken]);

    lab.say('A rollback restores the previous version, in the one slot that the update has reached.', {
      subject: 'update web',
      zh: '回滚把更新已经改动的那一个槽位恢复到上一个版本。',
    });
    const beforeRollback = webTasks();
    lab.service.rollback('web');
    lab.untilUpdate('web', 'rollback_completed');
    lab.expectEqual('the images of web', images(), Array(4).fill('nginx:1.28'));
    lab.expectEqual('the replaced tasks', webTasks().filter((id) => !beforeRollback.includes(id)).length, 1);

    lab.say(
      `The leader, ${leader}, loses power. When its messages stop, another manager asks for votes in a new term. It wins with a quorum: more than half of the managers.`,
      {
        subject: 'vote',
        zh: `领导者 ${leader} 断电。它的消息停止后，另一个管理节点在新的任期请求投票。得票达到法定人数，即超过管理节点的半数，它就当选。`,
      },
    );
    const oldTerm = lab.term(leader);
    lab.crash(leader);
    const next = lab.untilLeader();
    const term = lab.term(next);
    lab.expect('another manager leads, in a higher term', next !== leader && term > oldTerm);
    lab.expectEqual('its votes', lab.raftState().filter(({ vote }) => vote === next).length, 2);

    lab.say(`The new leader waits for ${leader}, marks it down, and replaces its task of web.`, {
      subject: 'service web',
      zh: `新领导者等待 ${leader} 无果，把它标记为下线，并补上它运行的 web 任务。`,
    });
    lab.expect('web.running = 3');
    lab.untilNode(leader, 'down');
    lab.untilConverged('web');
    lab.expect('web.running = 4');

    lab.say(`${leader} returns as a follower in the new term. It gets its global task, but no task of web.`, {
      zh: `${leader} 恢复后成为新任期中的跟随者。它得到全局服务的任务，但 web 的任务不会迁回。`,
    });
    const beforeReturn = webTasks();
    lab.restart(leader);
    lab.untilNode(leader, 'ready');
    lab.untilConverged();
    const returned = () => lab.raftState().find(({ name }) => name === leader);
    lab.until(`${leader} to hear from the leader`, () => returned()?.leader !== undefined);
    lab.expectEqual(
      'its role and term',
      [returned()?.role, returned()?.term],
      ['follower', lab.term(lab.untilLeader())],
    );
    lab.expect(`tasks agent 1 ${leader}`);
    lab.expect('web has the same tasks', webTasks().join() === beforeReturn.join());
  },
} satisfies Scenario;
