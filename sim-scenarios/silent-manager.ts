// A manager stops reporting its tasks after the leader is lost.
//
// A container on a follower exits just after the leader has lost power, so its status is sent to the dead leader.
// That report has no time limit, and all later ones wait behind it, for up to 16 minutes. The node stays ready, the
// service shows 1/1, and nothing replaces the container. Restarting Docker on that manager ends it, and keeping tasks
// off the managers avoids it. Real engines do this in a swarm that has had an election.

import type { Scenario } from 'swarmlab';

export default {
  title: 'Silent manager: a dead container still counts as running',
  cluster: { managers: 3, workers: 1 },

  script(lab) {
    lab.say('web runs on manager2, and api on worker1.');
    // The swarm behaves like one that has had an election before.
    lab.race('silent-manager', 'always');
    lab.service.create('web', { image: 'nginx:1.27', constraints: ['node.hostname==manager2'] });
    lab.service.create('api', { image: 'nginx:1.27', constraints: ['node.role==worker'] });
    lab.untilConverged('web');
    lab.untilConverged('api');
    lab.expect('tasks web 1 manager2');
    lab.expect('tasks api 1 worker1');

    lab.say('The leader loses power, and both containers are killed before a new one is elected.');
    lab.crash('manager1');
    for (const host of ['manager2', 'worker1']) lab.at(host).kill(lab.containers(host)[0] ?? '');
    lab.expect('there is no leader yet', lab.leader() === undefined);
    lab.untilLeader('5m');
    lab.expect('api.running = 0');
    lab.expect('web.running = 0');

    lab.say('Three minutes later, api has a new container. web has none, but the managers still count one.');
    lab.wait('3m');
    lab.expect('api.running = 1');
    lab.expect('web.running = 0');
    lab.expect('tasks web 1');
    lab.expect('node manager2 ready');

    lab.say('Docker restarts on manager2. It reports the task as failed, and web gets a new container.');
    lab.daemonRestart('manager2');
    lab.until('web.running = 1', '5m');
    lab.expect('failed web');
    lab.expect('web.running = 1');
  },
} satisfies Scenario;
