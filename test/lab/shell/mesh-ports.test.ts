// Every node holds the ports of the routing mesh, also one that has no task and has had no request (R-N28).

import { expect, test } from 'vitest';
import { runWith } from './run.ts';

const web =
  'docker service create -q --name web --constraint node.hostname==worker2 -p 8080:80 nginx > /dev/null';

async function run(script: string): Promise<string> {
  const setup = `lab cluster --managers 1 --workers 2 > /dev/null
    box() { docker -c worker1 "$@" 2>&1 | grep -o 'address already in use' || echo started; }
    start() { box run -d --name box -p "$1:80" nginx; }
  `;
  const { out, all, failure } = await runWith(setup + script, {}, { invariants: true });
  expect(failure, all).toBeUndefined();
  return out;
}

test.each([
  ['refuses its port', `${web}; start 8080`, 'address already in use'],
  ['leaves other ports alone', `${web}; start 8081`, 'started'],
  ['needs no manager', `${web}; lab crash manager1; start 8080`, 'address already in use'],
  [
    'releases the port with the last task',
    `${web}; docker service scale web=0 > /dev/null; sleep 10; start 8080`,
    'started',
  ],
  ['is unknown to a node that was cut off', `lab isolate worker1; ${web}; start 8080`, 'started'],
  [
    'does not concern a node that has left',
    `${web}; ssh worker1 docker swarm leave > /dev/null; start 8080`,
    'started',
  ],
  [
    'of another swarm does not count',
    `docker swarm leave -f > /dev/null; docker swarm init > /dev/null
    docker service create -q -p 8080:80 nginx > /dev/null; start 8080`,
    'started',
  ],
  [
    'refuses a stopped container whose port it has taken',
    `start 8080 > /dev/null; box stop box > /dev/null; ${web}; box start box`,
    'address already in use',
  ],
  ['has no socket where a container was first', `start 8080 > /dev/null; ${web}; box restart box`, 'started'],
])('the mesh %s', async (_, script, result) => {
  expect(await run(script)).toBe(`${result}\n`);
});

test('the mesh gets the requests for a container that had the port first', async () => {
  const out =
    await run(`lab image slow:1 --response-time 10s; docker -c worker1 run -d -p 8080:80 slow:1 > /dev/null 2>&1
    ask() { curl -s -m 2 -o /dev/null worker1:8080; echo $?; }
    ask; ${web}; ask; docker service rm web > /dev/null; sleep 10; ask`);
  expect(out).toBe('28\n0\n28\n');
});

test('an update of a single replica from the mesh to host mode succeeds', async () => {
  const out = await run(`docker service create -q --name web -p 80:80 nginx > /dev/null
    docker service update -q --publish-rm 80 --publish-add mode=host,published=80,target=80 web > /dev/null
    docker service ps web --format '{{.CurrentState}}' | cut -d ' ' -f 1`);
  expect(out).toBe('Running\nShutdown\n');
});

test('an update from the mesh to host mode fails while another task keeps the port', async () => {
  const out = await run(`docker service create -q --name web --replicas 3 -p 80:80 nginx > /dev/null
    docker service update -d --publish-rm 80 --publish-add mode=host,published=80,target=80 web; sleep 15
    docker service inspect web --format '{{.UpdateStatus.State}}'; lab explain web`);
  expect(out).toContain('paused');
  expect(out).toContain('The routing mesh holds port 80 on every node until the last task of web');
});
