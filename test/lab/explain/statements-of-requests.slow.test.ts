// Sentences about requests. Each is compared with what the client has seen.

import { expect, test } from 'vitest';
import { staged } from './statements.ts';

const pair = '--managers 1 --workers 1';
const network = 'docker network create -d overlay';
const proxy = `lab program edge --proxy traefik-3
  docker service create -q --name edge --network n -p 80:80 --constraint node.role==manager edge --providers.swarm
  sleep 5`;
const status = "curl -s -o /dev/null -w '%{http_code}' -H 'Host: shop.test' manager1";

test.each([
  {
    title: 'a program that waits for a dependency',
    script:
      'lab image app --needs db:5432 --if-unavailable waits; docker service create -q --name web -p 80:80 app',
    observation: "docker service ls --format '{{.Name}} {{.Replicas}}'; curl -s manager1 || echo $?",
    shows: /^web 1\/1\n7$/,
    says: {
      request: 'web.1 runs image app:latest, which waits for a dependency before it listens.',
      'web.1': 'web.1 does not listen yet: its program waits for db:5432.',
    },
  },
  {
    title: 'a closed port',
    script: ':',
    observation: 'curl -s worker1 || echo $?',
    shows: /^7$/,
    says: { 'request route': 'The request to worker1:80 was refused.\n' },
  },
  {
    title: 'a stopped engine',
    script: 'docker service create -q --name web -p 80:80 nginx; ssh worker1 systemctl stop docker',
    observation: 'ssh worker1 systemctl is-active docker || true; curl -s worker1 || echo $?',
    shows: /^inactive\n7$/,
    says: { request: 'was refused: worker1 has no engine running.' },
  },
  {
    title: 'an address outside a container without a network',
    script: ':',
    observation: 'docker run -q --rm --network none alpine wget 10.1.2.3 || true',
    shows: /Network is unreachable/,
    says: { request: 'The request to 10.1.2.3 found no route out of its container.' },
  },
  {
    title: 'a proxy without a route',
    script: `${network} n; ${proxy}`,
    observation: status,
    shows: /^404$/,
    says: { request: 'edge found no backend for the request in its last poll.' },
  },
  {
    title: 'a proxy whose backend is on another network',
    script: `${network} n; ${network} back
      docker service create -q --name shop --network back -l 'traefik.http.routers.shop.rule=Host(\`shop.test\`)' \\
        -l traefik.http.services.shop.loadbalancer.server.port=80 nginx
      ${proxy}`,
    observation: status,
    shows: /^504$/,
    says: { request: 'edge is not on the network that it chose for shop.' },
  },
  {
    title: 'a program that needs two of its three databases, and has one',
    script: `${network} n; lab image app --needs 'majority of db1 db2 db3'
      for db in db1 db2; do docker service create -q --name $db --network n nginx; done
      docker service create -qd --name web --network n -p 80:80 app; sleep 15`,
    observation: `${status}; docker service rm db2; sleep 10; ${status}`,
    shows: /^200db2\n500$/,
    says: { request: 'web reaches too few of db1 and its peers.' },
  },
])('a request to $title', async ({ script, observation, shows, says }) => {
  const { seen, explain } = await staged(pair, script, observation);
  expect(seen).toMatch(shows);
  for (const [subject, sentence] of Object.entries(says)) expect(explain(subject)).toContain(sentence);
});

test.each(['docker service create -q', 'docker run -d'])('a wrong target port in %s', async (create) => {
  const { seen, explain } = await staged(
    '--managers 1 --workers 0',
    `${create} --name web -p 8080:81 nginx:1.27; sleep 5`,
    "curl -s manager1:8080 || echo $?; docker exec $(docker ps -q) curl -s -o /dev/null -w '%{http_code}' localhost:80",
  );
  expect(seen).toBe('7\n200');
  expect(explain('web')).toMatch(/^web refuses connections: nginx:1.27 listens on port 80, and not on 81\./);
});

test('a firewall that dropped encrypted traffic, and has been disabled', async () => {
  const request = "ssh worker1 'docker exec $(docker ps -q) curl -s -o /dev/null -m 2 web'; echo $?";
  const create = 'docker service create -q --network n --constraint';
  const script = `${network} --opt encrypted n
    ${create} node.role==worker --name client nginx; ${create} node.role==manager --name web nginx
    for rule in 22/tcp 2377/tcp 7946 4789/udp; do ufw allow $rule; done; ufw --force enable; sleep 5`;
  const repaired = `${request}; ufw disable >/dev/null; sleep 5`;
  const { seen, explain } = await staged(pair, script, repaired);
  expect(seen).toBe('28');
  expect(explain('request')).toMatch(/dropped encrypted traffic \(ESP\) on manager1\..*would succeed now/s);
  expect((await staged(pair, script, `${repaired}; ${request}`)).seen).toBe('28\n0');
});
