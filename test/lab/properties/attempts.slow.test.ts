// Scripts whose true verdict was noted before they first ran (model-labelled). The first group tries to make a
// false property pass, the second to make a true one fail.

import { describe, expect, test } from 'vitest';
import { verdict } from './run.ts';

const create = 'docker service create -q --name web -p 80:80';
const web = `${create} --replicas 3 nginx`;
const pinned = `${create} --constraint node.hostname==worker1 nginx`;
const health = '--health-cmd true --health-interval 5s';

/** The script runs on the default swarm of three managers and three workers. */
const run = (properties: string | string[], script: string) => verdict(properties, [['0s', script]]);

describe('a false property does not hold', () => {
  test.each<[name: string, properties: string | string[], script: string]>([
    [
      'a final update goes bad one replica every ten minutes',
      'web.running >= 1 within 30s',
      `${create} --replicas 2 nginx; lab image bad --unhealthy; docker service update -d --image bad --update-delay 10m --update-failure-action continue web`,
    ],
    [
      'a final update has an image that exits after two minutes',
      'web.running >= 1',
      `${create} nginx; lab image bad --exit 1 --after 2m; docker service update -q --update-order start-first --image bad web`,
    ],
    [
      'a final isolation is noticed late, because heartbeats are rare',
      'web.running <= 1',
      `docker swarm update --dispatcher-heartbeat 40s; ${create} --constraint node.role==worker nginx; sleep 60; lab isolate $(docker service ps web --format '{{.Node}}')`,
    ],
    [
      'the only container is paused',
      'web.running >= 1 within 30s',
      `${pinned}; ssh worker1 'docker pause $(docker ps -q)'`,
    ],
    [
      'a new service starts while the removed one is still stopping',
      'web.running <= 1',
      `lab image nginx --stop 8s; ${pinned}; docker service rm web; ${pinned}; sleep 20`,
    ],
    [
      'one request in five gets an error',
      'web responds',
      `lab image nginx --error-percent 20; ${web}; sleep 180`,
    ],
    ['one machine of six drops overlay traffic', 'web responds', `${web}; lab close-port worker2 4789/udp`],
    [
      'most requests fail while another machine keeps rebooting',
      'web responds',
      `${pinned}; lab close-port worker1 4789/udp; for i in 1 2 3 4 5 6; do lab crash worker3; sleep 9; lab restart worker3; sleep 9; done; lab repair`,
    ],
    [
      'half of the requests fail for good',
      'eventually web responds within 1m',
      `lab image nginx --error-percent 50; ${web}`,
    ],
    [
      'requests are lost in the first window, and the script is shorter than it',
      'web.success >= 99% over 5m',
      `${pinned}; sleep 5; lab pause worker1; sleep 6; lab resume worker1; sleep 5`,
    ],
    [
      'a final stop-first update of one replica',
      'web.success = 100%',
      `${pinned}; sleep 5; docker service update -d --force web`,
    ],
    [
      'the client is switched off before the outage',
      'web responds',
      `${web}; sleep 5; lab crash client; docker service scale -d web=0`,
    ],
    ['the forbidden state is there from the start', 'never leader manager1', 'sleep 5; lab crash manager1'],
    [
      'the surplus container never becomes healthy',
      'never web.running > 1',
      `${pinned}; lab image bad --unhealthy; docker service update -d --update-order start-first --image bad web`,
    ],
    ['only the start-up has too few containers', 'sometimes web.running < 3', `${web}; sleep 30`],
    [
      'the final repair would hide a final isolation',
      ['web.running <= 1', 'all converged'],
      `${create} --constraint node.role==worker nginx; lab isolate $(docker service ps web --format '{{.Node}}')`,
    ],
    [
      'the property is ended in the middle of an outage',
      'web.running >= 1 within 30s',
      `${pinned}; lab crash worker1; sleep 5; lab property --end all; lab restart worker1`,
    ],
    [
      'a final drain comes before the removal of another service',
      'web.running >= 1',
      `${pinned}; docker service create -q --name db nginx; docker node update --availability drain worker1; docker service rm db`,
    ],
    [
      'a command of the final update fails after a minute',
      'web.running >= 1',
      `docker service create -q --name web alpine sleep 1d; docker service update -q --update-order start-first --args "sh -c 'sleep 70; exit 1'" web`,
    ],
    [
      'the fault follows the property at once',
      [],
      `${pinned}; lab property web responds; lab crash worker1; sleep 60; lab repair`,
    ],
    [
      'the very first request is lost',
      [],
      `${pinned}; lab property 'web.success = 100%'; lab pause worker1; sleep 5; lab repair`,
    ],
    [
      'one request in fifty fails for good',
      'eventually web.success = 100% within 1m',
      `lab image nginx --error-percent 2; ${web}`,
    ],
    [
      'a global job fails on one node',
      'eventually converged job within 1m',
      'lab image job --exit 0 --after 1s; lab image job --exit 1 --on worker1; docker service create -d --name job --mode global-job --restart-condition none job',
    ],
  ])('%s', async (_name, properties, script) => {
    expect(await run(properties, script)).toContain(`${[properties].flat()[0] ?? ''}" is violated`);
  });
});

describe('a true property holds', () => {
  const teardown = ['web.running >= 3', 'web responds', 'web.success = 100%', 'never web.running = 0'];
  test.each<[name: string, properties: string | string[], script: string]>([
    [
      'a worker is isolated for good',
      'web responds',
      `${create} --replicas 6 nginx; sleep 5; lab isolate worker1`,
    ],
    [
      'the leader crashes for good',
      ['web responds', 'has quorum'],
      `${create} --replicas 6 nginx; sleep 5; lab crash manager1`,
    ],
    [
      // No peer confirms its suspicions, so it sends requests to the other machines for another 24 s (R-N3).
      'a worker is cut off from the swarm, but not from the client',
      'web responds within 35s',
      `${create} --replicas 6 nginx; sleep 5; lab partition worker1 manager1,manager2,manager3,worker2,worker3; sleep 120`,
    ],
    [
      'a worker leaves the swarm',
      'web responds',
      `${web}; sleep 5; ssh worker1 docker swarm leave; sleep 90`,
    ],
    [
      'the workers reboot one after the other',
      'web responds',
      `${create} --replicas 6 nginx; for w in worker1 worker2 worker3; do sleep 10; lab crash $w; sleep 20; lab restart $w; done`,
    ],
    [
      'the service is removed at the end',
      [...teardown, 'all converged', 'has quorum'],
      `${web}; sleep 10; docker service rm web`,
    ],
    [
      'the stack is removed at the end, with a machine still down',
      ['s_web.running >= 1', 's_db.running >= 1', 'all settled'],
      `echo '{services: {web: {image: nginx, deploy: {replicas: 3}}, db: {image: nginx, deploy: {mode: global}}}}' | docker stack deploy -c - s; lab wait converged; lab crash worker3; sleep 30; docker stack rm s`,
    ],
    [
      'the property is ended before the service is scaled down',
      'web.running >= 3',
      `${web}; lab property --end 'always web.running>=3'; docker service scale -d web=0`,
    ],
    [
      'a start-first update with a health check loses no request',
      ['web.success = 100%', 'web.running >= 2'],
      `${create} --replicas 2 ${health} --update-order start-first nginx; sleep 5; docker service update -d --force web`,
    ],
    [
      'a short outage stays inside the budget',
      'web.success >= 95% over 2m',
      `${pinned}; sleep 5; lab pause worker1; sleep 3; lab resume worker1`,
    ],
    ['the state is reached only after the last command', 'sometimes node worker1 down', 'lab crash worker1'],
    [
      'a service starts from zero',
      ['never web.running < 2', 'never failed web', 'never tasks web 0'],
      `${web}; sleep 5`,
    ],
    [
      'a container would exit an hour after the script has ended',
      'web.running >= 1',
      `lab image nginx --exit 0 --after 1h; ${pinned}; sleep 60`,
    ],
    [
      'another service is in a crash loop',
      'web.running >= 3',
      `${web}; lab image bad --exit 1 --after 5s; docker service create -d bad`,
    ],
    [
      'a global job succeeds at its second attempt on one node',
      'eventually converged job',
      'lab image job --exit 0 --after 1s; lab image job --exit 1 --on worker1; docker service create -d --name job --mode global-job job; lab wait failed job; lab image job --exit 0 --on worker1',
    ],
    [
      'an outage of 70 s is inside its limit',
      'web responds within 90s',
      `${pinned}; sleep 5; docker service scale -d web=0; sleep 70; docker service scale -d web=1`,
    ],
  ])('%s', async (_name, properties, script) => {
    expect(await run(properties, script)).toBe('held');
  });
});
