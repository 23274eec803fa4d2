// An explanation starts at the commands and faults that made its facts true, and says why a rule did not apply.

import { expect, test } from 'vitest';
import { inBothTiers, tierItems } from '../../support/tiers.ts';
import { sessionAfter } from '../shell/run.ts';
import { explainerAfter } from './explainer.ts';
import { basic, further } from './planted/mistakes.ts';
import { playSession } from './planted/session.ts';

test.each(
  tierItems(
    [basic, ...further]
      .flatMap((sample) => sample.mistakes.map(([name], i) => [name, sample, i + 1] as const))
      // A global service lacks no task on a node that the operator has removed. The table below has this case.
      .filter(([name]) => name !== 'live node removed'),
  ),
)('the mistake is a root: %s', inBothTiers, (_, sample, number) => {
  expect(playSession(sample, number + sample.mistakes.length, true)).toMatchObject({
    hasSymptom: true,
    isNamed: true,
  });
});

const create = 'docker service create -q --name web';
const release = 'docker service update -d --image web:2 web';
const stack = (keys: string) =>
  `echo 'services: {api: {${keys}}}' > site.yml; docker stack deploy -d -c site.yml site; sleep 20`;
const rejoin =
  'token=$(docker swarm join-token -q manager); for m in manager3 manager2; do ssh $m docker swarm leave -f; sleep 20; ssh $m docker swarm join --token $token manager1:2377; sleep 30; done';

test.each([
  [
    'a bad update, and then a scale',
    'web',
    `lab image web:2 --exit 1 --after 1s; ${create} web:1; ${release}; sleep 20; docker service scale -d web=2; sleep 30`,
    /previous image.*docker service update --image web:1@/s,
    /docker service rollback/,
  ],
  [
    'the wrong letter of a short label is doubled',
    'web',
    'docker node update --label-add disk=ssd worker1; docker service create -d --name web --constraint node.labels.disk==sdd web; sleep 5',
    /--constraint-add node.labels.disk==ssd/,
    /--label-add disk=sdd/,
  ],
  [
    'a container on a manager that has moved',
    'web',
    `${create} --mode global web; lab change-address manager2 192.168.99.200; sleep 90`,
    /Give manager2 its address 192.168.99.101 back/,
    /force-new-cluster/,
  ],
  [
    'firewalls',
    'leader',
    "for m in 1 2 3; do ssh manager$m 'ufw allow 22; ufw --force enable'; done; sleep 60",
    /cannot vote: .* firewall.*Open 2377/s,
    /force-new-cluster/,
  ],
  [
    'managers that joined again',
    'leader',
    rejoin,
    /still counted.*leave -f" on manager3.*leave -f" on manager2.*ejects/s,
    /"docker swarm init"/,
  ],
  [
    'a follower that returns',
    'leader',
    'lab crash manager3; sleep 30; lab restart manager3; sleep 35',
    /message from manager\d has term/,
    /swarm init/,
  ],
  [
    'a fault after the outage began',
    'web',
    `docker node update --label-add a=1 worker1; ${create} --constraint node.labels.a==1 web:1; docker node update --label-rm a worker1; sleep 10; lab crash manager1`,
    /label-rm a/,
    /no leader/,
  ],
  [
    'a late crash',
    'web',
    `lab image web:2 --exit 1 --after 40s; ${create} --update-failure-action rollback web:1; ${release}; sleep 100`,
    /does not roll back: .* monitor period of 5s/,
    /maximum ratio/,
  ],
  [
    'a new leader',
    'web',
    `lab image web:2 --exit 1 --after 8s; ${create} --constraint node.role==worker --update-failure-action rollback --update-monitor 2m web:1; ${release}; lab until image web web:2; sleep 1; lab crash manager1; sleep 90`,
    /manager1 loses power.*stopped watching the replaced tasks/s,
    /after the monitor/,
  ],
  [
    'a tolerated ratio',
    'web',
    `lab image web:2 --exit 1 --after 1s; ${create} --update-failure-action rollback --update-max-failure-ratio 1 web:1; ${release}; sleep 60`,
    /because --update-max-failure-ratio 1 tolerates/,
    /stopped watching/,
  ],
  [
    'a deploy that resets a setting',
    'site_api',
    `lab image web:2 --exit 1 --after 1s; ${stack('image: "web:1"')}; docker service update -q --update-failure-action rollback site_api; ${stack('image: "web:2"')}`,
    /from rollback to pause.*next deploy of site.yml/s,
    /monitor period of/,
  ],
  [
    'a rollback of the scale',
    'web',
    `${create} web:2; docker service scale web=2; docker service rollback -q web`,
    /undid the change of replicas, and kept the image web:2/,
    /converged/,
  ],
  [
    'a task that is not retried, although its node now qualifies',
    'web',
    `docker service create -d --name web --constraint node.labels.a==b web; sleep 5
    docker service scale -d web=2; sleep 5; docker node update --label-add a=b worker1; sleep 10`,
    /You can: Force an update/,
    /--constraint-rm/,
  ],
  [
    'a stack',
    'site_api',
    stack('image: nginx, deploy: {placement: {constraints: [node.hostname==x]}}'),
    /In site.yml, set deploy: { placement: { constraints: \[\] } }/,
    /the stack file/,
  ],
  [
    'a node that has left',
    'worker1',
    'ssh worker1 docker swarm leave; sleep 30',
    /^worker1 has left the swarm, and stays listed until docker node rm/,
    /heartbeat/,
  ],
  [
    'a global service after the removal of a node',
    'web',
    `${create} --mode global web:1; docker node rm --force worker2; sleep 30`,
    /^web runs 4 of 4 tasks.*"docker node rm --force worker2"/s,
    /no task on/,
  ],
  [
    'a refused removal',
    'worker1',
    'docker node rm worker1; sleep 1',
    /ssh worker1 docker swarm leave\n.*\n {2}docker node rm --force worker1$/,
    /is not down.*is not down/s,
  ],
  [
    'a node that returns',
    'web',
    `${create} --replicas 2 --constraint node.role==worker web:1; lab crash worker2; sleep 60; lab restart worker2; sleep 30`,
    /never move back.*update --force web$/s,
    /too late/,
  ],
])('%s', async (_, subject, script, expected, never) => {
  const text = (await explainerAfter(script, 3))(subject);
  expect(text).toMatch(expected);
  expect(text).not.toMatch(never);
});

test('a command for another machine can be pasted', async () => {
  const script = `${create} --constraint node.hostname==worker1 nginx; ssh worker1 'docker restart $(docker ps -q)'; sleep 30`;
  const command = (await explainerAfter(script))('web').split('\n').at(-1);
  const { session } = await sessionAfter(`lab cluster --managers 1 --workers 2\n${script}\n${command}`);
  const containers = [...(session.swarm.memoryOf('worker1')?.daemon.containers.values() ?? [])];
  expect(containers.map(({ phase }) => phase)).toEqual(['exited', 'running']);
});
