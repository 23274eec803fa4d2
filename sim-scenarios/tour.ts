// A tour of a swarm from its first election to the loss of its leader, in about four virtual minutes.
//
// The managers elect a leader. The scheduler spreads replicas and applies label constraints. A global service runs
// one task per node. A rolling update replaces tasks one at a time, and a bad image pauses it and is rolled back.
// Finally the leader crashes, and the other two managers elect a new one while the other nodes keep running their
// containers.

import type { Scenario } from 'swarmlab';

export default {
  title: 'The tour: elections, placement, updates, rollback and a crashed leader',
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
    lab.say('A swarm of six machines, called nodes. Three managers elect a leader, which assigns the work.');
    const leader = lab.untilLeader();
    lab.expectEqual('the number of managers', lab.managers().length, 3);

    lab.say('A replicated service keeps four containers, called tasks, spread over the nodes.');
    lab.service.create('web', { image: 'nginx:1.27', replicas: 4, update: { parallelism: 1, delay: '2s' } });
    lab.untilConverged('web');
    lab.expectEqual(
      'the number of nodes web runs on',
      new Set(lab.running('web').map((task) => task.node)).size,
      4,
    );

    lab.say('A label constraint: only nodes of zone a may run the cache.');
    lab.service.create('cache', { image: 'redis:7', replicas: 2, constraints: ['node.labels.zone==a'] });
    lab.untilConverged('cache');
    const cacheNodes = lab.running('cache').map((task) => task.node);
    lab.expect(
      'cache runs only on worker1 and worker2',
      cacheNodes.every((node) => node !== 'worker3' && node.startsWith('worker')),
    );

    lab.say('A global service: one task on every node.');
    lab.service.create('agent', { image: 'monitor:3', mode: 'global' });
    lab.untilConverged('agent');
    lab.expectEqual('the number of agent tasks', lab.running('agent').length, 6);

    lab.say('A rolling update replaces one task at a time, so the others keep serving.');
    lab.service.update('web', { image: 'nginx:1.28' });
    lab.untilUpdate('web', 'completed');
    lab.expect(
      'every web task runs nginx:1.28',
      lab.running('web').every((task) => task.image === 'nginx:1.28'),
    );

    lab.say('A bad image fails after three seconds. The update pauses before it reaches all tasks.');
    lab.image('nginx:1.29-broken', { exits: { after: '3s', code: 1 } });
    lab.service.update('web', { image: 'nginx:1.29-broken', update: { monitor: '10s' } });
    lab.untilUpdate('web', 'paused');
    lab.expect(
      'most web tasks still run nginx:1.28',
      lab.running('web').filter((task) => task.image === 'nginx:1.28').length >= 2,
    );

    lab.say('A rollback: docker service rollback restores the previous version.');
    lab.service.rollback('web');
    lab.untilUpdate('web', 'rollback_completed');
    lab.expect(
      'every web task runs nginx:1.28 again',
      lab.running('web').every((task) => task.image === 'nginx:1.28'),
    );

    lab.say(`The leader, ${leader}, loses power. The other two managers are a majority, and elect another.`);
    lab.crash(leader);
    lab.until('another leader', () => lab.leader() !== undefined && lab.leader() !== leader, '2m');
    lab.untilNode(leader, 'down');
    lab.untilConverged('web');
    lab.expectEqual('the number of web tasks that run', lab.running('web').length, 4);

    lab.say(`${leader} restarts and rejoins as a follower. Running tasks do not move back.`);
    lab.restart(leader);
    lab.untilNode(leader, 'ready');
    lab.untilConverged();
  },
} satisfies Scenario;
