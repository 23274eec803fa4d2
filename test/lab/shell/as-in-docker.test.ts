// Behaviour that follows the sources of Docker, SwarmKit and curl.

import { expect, test } from 'vitest';
import { runWith } from './run.ts';

async function outputOf(script: string): Promise<string> {
  const { out, all, passed } = await runWith(`lab cluster --managers 1 --workers 0; ${script}`);
  expect(passed, all).toBe(true);
  return out;
}

test.each([
  ['10.9.9.10', '28 3'],
  ['127.0.1.1', '7 0'],
  ['nowhere', '6 0'],
])('curl to %s ends with the exit code and seconds %s', async (host, expected) => {
  expect(await outputOf(`SECONDS=0; curl -s -m 3 http://${host}; echo $? $SECONDS`)).toBe(`${expected}\n`);
});

test.each([
  ['pkill -9 dockerd', 0],
  ['pkill dockerd', 0],
  ['systemctl restart --no-block docker', 0],
  ['systemctl stop --no-block docker', 0],
  ['systemctl stop --no-block docker.socket docker', 1],
])('a docker command after `%s` exits with %i', async (stop, code) => {
  expect(await outputOf(`${stop}; docker ps -q; echo $?`)).toBe(`${code}\n`);
});

test('a name resolves on an overlay before a bridge', async () => {
  const out = await outputOf(`docker network create -d overlay --attachable shared; docker network create app
    docker service create -q --name db --network shared nginx; docker run -d --name db --network app nginx
    docker run -d --name client --network app alpine sleep 1d; docker exec client nslookup db
    docker network connect shared client; sleep 3; docker exec client nslookup db`);
  expect(out.match(/(?<=^Address: )(?:10|172)\b/gm)).toEqual(['172', '10']);
});

test.each([
  ['html', '1/1'],
  ['other', '0/1'],
])(
  'after a container has made the folder %s, a service that mounts html has %s tasks',
  async (name, replicas) => {
    const out = await outputOf(`docker run --rm -v /srv/site:/out alpine mkdir /out/${name}
    curl -s --unix-socket /var/run/docker.sock http://localhost/services/create --json '{"Name": "web", "TaskTemplate":
      {"ContainerSpec": {"Image": "nginx", "Mounts": [{"Type": "bind", "Source": "/srv/site/html", "Target": "/www"}]}}}'
    sleep 10; docker service ls --format '{{.Replicas}}'`);
    expect(out).toContain(replicas);
  },
);

test('the name of a cluster volume leads to the newest one', async () => {
  const create = 'docker volume create -d disks --type mount data; sleep 10';
  await outputOf(`${create}; docker volume rm data; sleep 10; ${create}
    docker service create -d --name web --mount type=cluster,src=data,dst=/data nginx; sleep 20
    lab expect 'web.running = 1'`);
});

test('a cluster volume that was never created is removed only by force', async () => {
  const count = "sleep 20; docker volume ls --cluster | grep -c '^stuck'";
  const out = await outputOf(`docker volume create -d disks --type mount -o fails=create stuck
    docker volume rm stuck; ${count}; docker volume rm -f stuck; ${count} || true`);
  expect(out.match(/^\d$/gm)).toEqual(['1', '0']);
});
