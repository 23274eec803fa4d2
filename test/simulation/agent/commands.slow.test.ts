// Commands in the containers of a swarm. test/conformance/real-swarm has the comparison with real engines.

import { assert, describe, expect, test } from 'vitest';
import { runScenario, type Scenario } from '../../../src/index.ts';
import { swarmProgram } from '../../../src/simulation/cluster/program.ts';
import type { SwarmWorld } from '../../../src/simulation/cluster/types.ts';
import { World } from '../../../src/simulation/sim/world.ts';
import { runWith } from '../../lab/shell/run.ts';

async function linesOf(script: string): Promise<readonly string[]> {
  const { all } = await runWith(`
    lab cluster --managers 1 --workers 1
    create() { docker service create -d --restart-condition none "$@" >/dev/null; }
    state() { docker service ps --no-trunc --format '{{.CurrentState}} {{.Error}}' $1 | sed -E 's/ .* ago//; s/ +$//'; }
    checked='--health-interval 2s --health-retries 2 --health-cmd'
    ${script}`);
  return all.trimEnd().split('\n');
}

test("an image's profile wins for the aspect that it names, and only for that", async () => {
  const lines = await linesOf(`
    lab image exits --exit 5 --after 3s; lab image logs --log scripted; lab image well --healthy-after 1s
    lab image alpine:1 --exit 0 --after 1s
    create --name a exits sh -c 'echo own; exit 1'
    create --name b logs sh -c 'echo own; sleep 1; exit 1'
    create --name c $checked 'curl -f http://absent' well
    create --name d alpine:1 migrate
    sleep 20
    for s in a b c d; do state $s; docker service logs --raw $s 2> /dev/null; done`);
  expect(lines).toEqual([
    'Failed "task: non-zero exit (5)"',
    'own',
    'Failed "task: non-zero exit (1)"',
    'scripted',
    'Running',
    'Complete',
  ]);
});

test('base images exit at once, unless they have a terminal', async () => {
  const lines = await linesOf(`
    for image in busybox ubuntu:24.04 python:3 nginx; do create --name \${image%:*} $image; done
    create --name tty --tty alpine
    sleep 15; for s in busybox ubuntu python nginx tty; do state $s; done`);
  expect(lines).toEqual(['Complete', 'Complete', 'Complete', 'Running', 'Running']);
});

test('a command that is not simulated keeps running, which the story and lab explain say once', async () => {
  const lines = await linesOf(`
    create --name db --replicas 3 $checked 'pg_isready || exit 1' postgres sh -c 'echo before; postgres; exit 1'
    sleep 20; state db | uniq; docker service logs --raw db | uniq
    lab story | grep -o 'does not run.*'; lab explain db | tr '\\n' ' ' | tr -s ' ' | grep -o 'swarmlab does not [^.]*'`);
  expect(lines).toEqual([
    'Running',
    'before',
    'does not run the command of db: the program postgres is not simulated, so the container keeps running',
    'does not run the health check of db: the program pg_isready is not simulated, so the check passes',
    'swarmlab does not run the command of db, because it does not simulate the program postgres',
    'swarmlab does not run the health check of db, because it does not simulate the program pg_isready',
  ]);
});

test('lab explain names the command that ends a task', async () => {
  const lines = await linesOf(`
    create --name a alpine sh -c 'sleep 2; exit 3'; create --name b $checked 'exit 7' nginx; sleep 20
    for s in a b; do lab explain $s.1 | tr '\\n' ' ' | tr -s ' '; echo; done`);
  expect(lines[0]).toContain("The command of a.1 exits with code 3: sh -c 'sleep 2; exit 3'");
  expect(lines[1]).toContain('b.1 becomes unhealthy, because its health check exits with code 7: exit 7');
});

describe('a health check', () => {
  test.each([
    ['nginx', 'curl -f localhost', 'Running'],
    ['nginx', 'curl -f localhost:8080', 'Complete'],
    ['shop/api', 'wget -q --spider http://127.0.0.1:3000/health', 'Running'],
    // What the program answers, and which files it has, is unknown.
    ['shop/api', 'curl -s localhost:3000 | grep -q UP', 'Running'],
    ['shop/api', 'test -f /app/ready', 'Running'],
    ['shop/api', 'sleep 60', 'Complete'],
  ])('of %s: %s', async (image, check, state) => {
    const script = `create --name web --health-timeout 1s $checked '${check}' ${image}; sleep 20; state web`;
    expect(await linesOf(script)).toEqual([state]);
  });

  test('fails until the program listens', async () => {
    const lines = await linesOf(`
      lab image slow --listens-after 20s
      create --name web --health-start-period 1m $checked 'wget -qO- localhost' slow
      sleep 18; state web; sleep 15; state web`);
    expect(lines).toEqual(['Starting', 'Running']);
  });
});

test('commands reach services and machines over the simulated network', async () => {
  const lines = await linesOf(`
    docker network create -d overlay app >/dev/null
    create --name client --network app --constraint node.role==manager alpine sh -c '
      until nc -z web 80 2>/dev/null; do sleep 1; done; wget -qO- web; wget -qO- 192.168.99.100:8080
      nc -z idle 80; echo idle $?; ping -qc1 idle | grep -o "0% .*"; ping -qc1 docker.com | grep -o "0% .*"
      sleep 20; wget -qO- -T 2 web'
    create --name idle --network app alpine sleep 1d
    sleep 10; docker service logs --raw client; echo starts
    create --name web --network app -p 8080:80 --constraint node.role==worker nginx
    sleep 15; lab close-port worker1 4789/udp; sleep 20; docker service logs --raw client`);
  expect(lines).toEqual([
    'starts',
    'web.1 on worker1',
    'web.1 on worker1',
    'idle 1',
    '0% packet loss',
    '0% packet loss',
    'wget: download timed out',
  ]);
});

test('an exec in an unknown image tells a missing config from what is not simulated', async () => {
  const lines = await linesOf(`
    echo hi | docker config create motd - >/dev/null
    create --name db --config motd --constraint node.role==manager redis; sleep 10
    x() { docker exec $(docker ps -q) "$@"; echo $?; }
    x bash -c 'echo "$(< /motd)"'; x cat /other; x cat /etc/redis.conf; x redis-cli
    docker pull -q hello-world >/dev/null; docker run --rm hello-world | grep .
    create --name ping alpine ping 8.8.8.8; sleep 10; lab story | grep -o 'answers pings.*'`);
  expect(lines).toEqual([
    ...['hi', '0', "cat: can't open '/other': No such file or directory", '1'],
    ...['swarmlab: the content of /etc/redis.conf is not simulated', '126'],
    ...['swarmlab: the program redis-cli is not simulated', '126'],
    'Hello from Docker!',
    'answers pings to 8.8.8.8 itself: the internet is not simulated',
  ]);
});

test('a volume outlives the container, and its own layer does not', async () => {
  const lines = await linesOf(`
    create --name job --constraint node.role==worker --mount src=data,dst=/data alpine sh -c '
      mkdir -p /data/empty; echo x >> /data/runs; echo x >> /tmp/runs; wc -l /data/runs; wc -l /tmp/runs; ls /data'
    sleep 10; docker service update -d --force job >/dev/null; sleep 10; docker service logs --raw job | sort | uniq`);
  expect(lines).toEqual(['1 /data/runs', '1 /tmp/runs', '2 /data/runs', 'empty', 'runs']);
});

test('a world that is saved, forked or replayed in the middle of commands has the same digest', () => {
  const script = `
    i=0; trap 'echo bye' EXIT
    ping web | while read line; do echo "$line" >> /tmp/log; done &
    tail -F /tmp/log | grep seq &
    while [ $i -lt 9 ]; do i=$((i+1)); echo "$i $RANDOM $(sleep 0.7; wget -qO- web)"; done`;
  const worlds: SwarmWorld[] = [];
  const scenario: Scenario = {
    title: 'Commands',
    cluster: { managers: 1, workers: 1 },
    script(lab) {
      const [original] = worlds;
      assert(original !== undefined);
      lab.docker('network create -d overlay app');
      lab.docker('service create --name web --network app nginx');
      const flags = ['--network', 'app', '--health-cmd', 'sleep 1', '--health-interval', '1s'];
      lab.docker(['service', 'create', '-d', '--name', 'client', ...flags, 'alpine', 'sh', '-c', script]);
      for (let step = 0; step < 8; step++) {
        lab.wait('1100ms');
        worlds.push(original.fork(), World.load(swarmProgram, original.save()));
      }
      worlds.push(World.replay(swarmProgram, original.seed, original.journal));
      lab.wait('10s');
      for (const world of worlds) world.runUntil(original.now);
      expect(worlds.map(({ digest }) => digest)).toEqual(worlds.map(() => original.digest));
      expect(lab.docker('service logs client')).toMatch(/seq=5.*9 \d+ web\.1 on .*bye/s);
    },
  };
  const outcome = runScenario(scenario, { seed: '1', onStart: (world) => worlds.push(world) });
  expect(outcome).toMatchObject({ passed: true, failure: undefined });
});
