// rename, update, top and cp. Messages and statuses are those of moby and docker/cli 28.2.2.

import { describe, expect, test } from 'vitest';
import { Session } from '../../../src/lab/session/session.ts';
import { Terminals } from '../../../src/lab/shell/terminals.ts';
import { packTar, unpackTar } from '../../../src/simulation/text/tar-format.ts';
import { play } from '../../../src/tools/run/plan.ts';
import { beginning, serve } from './served.ts';

async function withBox(options = '', command = 'sleep 1d') {
  const served = await serve();
  await served.run(`docker run -d --name box ${options} alpine ${command}; sleep 1`);
  return served;
}

describe('rename', () => {
  test('changes the name in events, and after a reboot', async () => {
    const { run } = await withBox();
    const format = '{{.Action}} {{.Actor.Attributes.name}} {{.Actor.Attributes.oldName}}';
    expect(
      await run(`docker rename box crate; docker kill crate > /dev/null
        docker events --since 0 --until $(( $(date +%s) + 1 )) -f event=rename -f event=die --format '${format}'
        lab crash manager1 > /dev/null; lab restart manager1 > /dev/null; sleep 5; docker ps -a --format '{{.Names}}'`),
    ).toBe('rename crate /box\ndie crate <no value>\ncrate\n');
  });

  test('changes the name that containers on other machines resolve', async () => {
    const { run } = await serve();
    await run(`docker network create -d overlay --attachable net
      docker run -d --name box --network net alpine sleep 1d
      docker --context worker1 run -d --name peer --network net alpine sleep 1d; sleep 5
      docker rename box crate; sleep 5`);
    const ping = (name: string) => run(`docker --context worker1 exec peer ping -c 1 ${name}`);
    expect(await ping('crate')).toContain('1 packets received');
    expect(await ping('box')).toContain("bad address 'box'");
  });

  test.each([
    ['', 400, 'Neither old nor new names may be empty'],
    ['/box', 400, 'Renaming a container with the same name as its current name'],
    ['a%20b', 400, 'Error when allocating new name: Invalid container name (/a b), only'],
    ['other', 409, 'Error when allocating new name: Conflict. The container name "/other" is already in use'],
  ])('to "%s" fails', async (name, status, message) => {
    const { run, request, get } = await withBox();
    await run('docker create --name other alpine');
    const response = await request('POST', `/containers/box/rename?name=${name}`);
    expect([response.status, await response.json()]).toEqual([
      status,
      { message: expect.stringContaining(message) },
    ]);
    expect((await get('/containers/box/json')).Name).toBe('/box');
  });
});

describe('update', () => {
  test('sets a restart policy that then applies', async () => {
    const { run } = await withBox('', 'sleep 20');
    expect(
      await run("docker update --restart always box; sleep 30; docker inspect -f '{{.RestartCount}}' box"),
    ).toBe('box\n1\n');
  });

  test('changes only the given limits, and the swap limit does not follow', async () => {
    const { run, get } = await withBox('-m 64m --cpus 1 --pids-limit 9 -c 2');
    await run('docker update -m 100m --cpus 0.5 --pids-limit -1 box');
    expect((await get('/containers/box/json')).HostConfig).toMatchObject({
      Memory: 100 * 2 ** 20,
      MemorySwap: 128 * 2 ** 20,
      NanoCpus: 5e8,
      PidsLimit: null,
      CpuShares: 2,
    });
  });

  test.each([
    ['', 'you must provide one or more flags'],
    ['-m 1m', 'Minimum memory limit allowed is 6MB'],
    ['-m 64m', 'Memory limit should be smaller than already set memoryswap limit'],
    ['--cpu-quota 5000', 'CPU Quota cannot be updated as NanoCPUs has already been set'],
    ['--restart always', 'Restart policy cannot be updated because AutoRemove is enabled'],
  ])('with "%s" fails', async (flags, message) => {
    const { run } = await withBox('--rm --cpus 1');
    expect(await run(`docker update ${flags} box`)).toContain(message);
  });

  test("of a task's container is refused as not simulated, like a rename", async () => {
    const { run } = await serve();
    await run('docker service create --name web --mode global nginx');
    expect(await run('docker update -c 2 $(docker ps -q)')).toContain("a task's container is not simulated");
  });
});

describe('top', () => {
  test('lists the processes with their parents, under IDs that no process of the host can have', async () => {
    const { get } = await withBox('-u 7', `sh -c 'sleep 1d & sleep 2d; true'`);
    const { Titles, Processes } = await get('/containers/box/top');
    const main = String((await get('/containers/box/json')).State.Pid);
    expect(Titles).toEqual(['UID', 'PID', 'PPID', 'C', 'STIME', 'TTY', 'TIME', 'CMD']);
    expect(Processes).toMatchObject(
      [
        { 0: '7', 1: main, 7: 'sh -c sleep 1d & sleep 2d; true' },
        { 2: main, 7: 'sleep 1d' },
        { 2: main, 7: 'sleep 2d' },
      ].map((cells) => expect.objectContaining(cells)),
    );
    for (const [, pid, parent] of Processes) expect(Math.min(pid, parent)).toBeGreaterThan(4_194_304);
  });

  test('names a program that is not simulated after its image, and refuses other options of ps', async () => {
    const { run } = await serve();
    await run('docker run -d --name web shop:1; docker run -d --name site nginx:1.27');
    expect(await run('docker top web aux')).toMatch(/^USER {16}PID .*\nroot .* \[shop\]\n$/);
    expect(await run('docker top site')).toMatch(/ nginx -g daemon off;\n$/);
    expect(await run('docker top web -o pid')).toContain('ps -o pid is not simulated');
    expect(await run('docker kill web; docker top web')).toMatch(/container \w+ is not running/);
  });
});

describe('cp', () => {
  const folder = `mkdir -p d/empty; echo 'echo ran' > d/run; chmod 755 d/run; printf '\\xff\\x00\\x80' > d/bin`;

  test('copies a folder in and out with its bytes and modes, also while the container is stopped', async () => {
    const { run } = await withBox();
    expect(
      await run(`${folder}; docker cp d box:/new; docker cp d box:/srv; docker cp d/. box:/mnt
        docker exec box sh -c '/new/run; /srv/d/run; /mnt/run'; docker kill box
        docker cp box:/new out; cmp d/bin out/bin; ./out/run; docker cp box:/new - | tar t`),
    ).toBe('ran\nran\nran\nbox\nran\nnew/\nnew/bin\nnew/empty/\nnew/run\n');
  });

  test.each([
    ['d/bin box:/no/', 'no such directory'],
    ['d/bin box:/no/x', 'Could not find the file /no in container box'],
    ['d box:/etc/hosts', 'cannot copy directory'],
    ['d/bin box:/tmp', 'container rootfs is marked read-only'],
    ['d/bin box:/ro', 'mounted volume is marked read-only'],
    ['box:/none x', 'Could not find the file /none in container box'],
    ['box:/etc x', 'the content of /etc is not simulated'],
    ['box:/run x', 'such as /run, is not simulated'],
    ['- box:/data < d/run', 'unexpected EOF'],
  ])('%s fails', async (args, message) => {
    const { run } = await withBox('--read-only -v ro:/ro:ro -v data:/data --tmpfs /run');
    expect(await run(`${folder}; docker cp ${args}`)).toContain(message);
  });

  const file = { kind: 'file', mode: 0o600, uid: 5, gid: 6, time: 0 } as const;
  const put = (url: string, name: string, content: string) =>
    fetch(`${url}/containers/box/archive?path=/tmp`, {
      method: 'PUT',
      body: Buffer.from(packTar([{ ...file, name, content }]), 'latin1'),
    });

  test('every byte survives the socket, and the replay of the plan', async () => {
    const { url, session } = await withBox();
    const content = String.fromCharCode(...Array.from({ length: 256 }, (_, i) => (i < 128 ? i : 0xdc00 + i)));
    expect((await put(url, 'a/b', content)).status).toBe(200);
    const response = await fetch(`${url}/containers/box/archive?path=/tmp/a/b`);
    const archive = Buffer.from(await response.arrayBuffer()).toString('latin1');
    expect([...unpackTar(archive)]).toEqual([{ ...file, name: 'b', content, time: expect.any(Number) }]);
    const stat = atob(response.headers.get('x-docker-container-path-stat') ?? '');
    expect(JSON.parse(stat)).toMatchObject({ name: 'b', size: 256, mode: 0o600, linkTarget: '' });

    const replay = new Session(beginning);
    await play(session.plan, replay, new Terminals({ session: replay, print: () => {} }));
    replay.swarm.advance(5_000_000);
    const [box] = replay.swarm.memoryOf('manager1')?.daemon.containers.values() ?? [];
    expect(box?.layer?.get('/')?.get('tmp/a/b')).toBe(content);
  });

  test('a member outside of the destination is rejected', async () => {
    const { url, request } = await withBox();
    expect((await put(url, '../x', '')).status).toBe(500);
    expect((await request('HEAD', '/containers/box/archive?path=/x')).status).toBe(404);
  });
});
