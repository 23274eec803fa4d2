// The list of what a run did not simulate.

import { expect, test } from 'vitest';
import { Session } from '../../../src/lab/session/session.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import { caveatLines } from '../../../src/tools/report/caveats.ts';
import { checkTest } from '../../../src/tools/run/check-test.ts';
import { notSimulatedIn, strictProblem } from '../../../src/tools/run/not-simulated.ts';
import { runScenario } from '../../../src/tools/run/scenario.ts';
import { scriptWorkload } from '../../../src/tools/run/script-workload.ts';
import { caveatsOf } from '../../../src/tools/sweep/caveats.ts';
import { runWith } from '../../lab/shell/run.ts';

const oneNode = 'lab cluster --managers 1 --workers 1\n';
const listOf = async (script: string) => (await runWith(oneNode + script)).notSimulated;

test.each([
  ['systemctl mask docker', "systemctl: 'mask' is not simulated in swarmlab", /lab crash/],
  ['tc qdisc show', 'tc: this command is not simulated in swarmlab', /lab link/],
  ['git status', 'git: version control is not simulated in swarmlab', /clone/],
  ['tcpdump -i eth0', 'tcpdump: packets are not simulated in swarmlab', /lab story.*lab explain/],
  ['rclone a b', 'rclone: not installed in swarmlab', /shell function/],
  ['command -v rclone', 'rclone: not installed in swarmlab', /shell function/],
  ["ssh worker1 'grep --frob x'", "grep: option '--frob' is not supported in swarmlab", undefined],
  ['docker search x', 'docker search: not simulated in swarmlab', undefined],
  ['docker buildx ls', 'docker buildx ls is not simulated', /docker build/],
  [
    'curl -s http://example.com',
    'the internet is not simulated, so example.com is unknown',
    /machine's name/,
  ],
  ['read -t 0 x', 'read: -t 0 is not supported in swarmlab', /number of seconds/],
  ['trap : DEBUG', 'trap: DEBUG: not supported in swarmlab', undefined],
  [
    'rm -r /var/lib/docker/swarm',
    'rm: /var/lib/docker/swarm is unchanged: changing it while Docker runs is not simulated in swarmlab',
    /systemctl stop/,
  ],
  [
    'docker-machine create --virtualbox-memory 512 a',
    'docker-machine: --virtualbox-memory: no effect in swarmlab',
    undefined,
  ],
  [
    'docker service create --replicas 100001 a',
    'swarmlab simulates at most 100000 tasks per service, not 100001',
    /fewer/,
  ],
  [
    "printf 'FROM a\\nRUN b\\n' | docker build -",
    'swarmlab builds only the metadata of an image: RUN, COPY and ADD were not run',
    undefined,
  ],
  ['ufw --dry-run enable', "ufw: Option '--dry-run' is not simulated in swarmlab", undefined],
  ['sed e /etc/hosts', "sed: command 'e' is not supported in swarmlab", undefined],
  ['echo a: 1 | yq frob', 'yq: frob/0 is not defined, or is not supported in swarmlab', undefined],
  ['printf %a 1', "printf: format '%a' is not supported in swarmlab", undefined],
  ['pkill nginx', 'pkill: only the process dockerd is simulated in swarmlab', /docker kill/],
  ['curl --frob x', 'curl: option --frob: is not supported in swarmlab', undefined],
  ['docker run --gpus all a', '--gpus is not simulated', /without it/],
  ['docker exec $(docker run -d alpine sleep 9) awk 1', 'the program awk is not simulated', undefined],
  ['apt-get install -y jq', 'apt-get: packages are not simulated in swarmlab', /skip/],
])('`%s` is listed with its line, although its errors are hidden', async (line, what, remedy) => {
  const { passed, notSimulated } = await runWith(`${oneNode}${line} >/dev/null 2>&1 || true`);
  expect(passed).toBe(true);
  expect(notSimulated).toEqual([
    {
      kind: 'command',
      subject: expect.any(String),
      what,
      ...(remedy && { remedy: expect.stringMatching(remedy) }),
      locations: ['script.sh: line 2'],
    },
  ]);
});

test('an entry is listed once, with each of its lines', async () => {
  const list = await listOf('for i in 1 2 3; do tc x; done\ntc y\ntrue');
  expect(list?.map(({ locations }) => locations)).toEqual([['script.sh: line 2', 'script.sh: line 3']]);
});

test('a route is listed with the request and the line', async () => {
  const list = await listOf(
    'curl -s --unix-socket /var/run/docker.sock http://localhost/v1.47/images/search',
  );
  expect(list).toMatchObject([{ kind: 'route', locations: ['GET /images/search'] }]);
  const top = await listOf('docker run -d --name one alpine sleep 99\ndocker top one -o pid || true');
  expect(top).toMatchObject([{ kind: 'route', locations: ['GET /containers/one/top', 'script.sh: line 3'] }]);
});

test('a health check that was not run is listed, until a profile describes it', async () => {
  const create =
    "docker service create -d --name cache --health-cmd 'test -f /ok' --health-interval 1s redis";
  expect(await listOf(`${create}; sleep 12`)).toMatchObject([
    { kind: 'health check', what: expect.stringContaining('health check of cache') },
  ]);
  expect(await listOf(`lab image redis --healthy-after 1s; ${create}; sleep 12`)).toBeUndefined();
});

test('a job that never ends is listed, and the command that waits for it says so at once', async () => {
  const create = 'timeout 30 docker service create --name migrate --mode replicated-job';
  const { all, notSimulated } = await runWith(
    `${oneNode}lab image example/migrate; ${create} example/migrate`,
  );
  expect(notSimulated).toMatchObject([{ kind: 'job' }]);
  expect(all).toMatch(/swarmlab: a job never ends.*`lab image example\/migrate:latest --exit 0 --after 5s`/);
  expect(
    await listOf(`lab image example/migrate --exit 0 --after 5s; ${create} example/migrate`),
  ).toBeUndefined();
  expect(await listOf(`${create} alpine sleep 5`)).toBeUndefined();
});

test('errors that a real machine has too, and what a script prints itself, are not listed', async () => {
  const script =
    'docker service rm x; cat /none; ./none; echo "x is not simulated" >&2; curl -s worker9; true';
  expect(await listOf(script)).toBeUndefined();
});

test('the words of a container, a file name or an error of the engine are not listed', async () => {
  const script = `docker run -q --rm alpine sh -c 'echo payments are not simulated in staging >&2'
    cat 'x is not simulated'; docker service inspect 'y is not simulated'; true`;
  expect(await listOf(script)).toBeUndefined();
});

test('a copy of a world and a saved one keep the list', () => {
  const setup = { seed: '1', cluster: { managers: 1 }, fresh: true };
  const [original, copy, loaded] = [new Session(setup), new Session(setup), new Session(setup)];
  original.notSimulated.addCommand({ what: 'x is not simulated' });
  copy.copy(original);
  loaded.load(original.save());
  for (const { notSimulated } of [copy, loaded]) expect(notSimulated.entries).toHaveLength(1);
});

test('a copy remembers what may lead to an entry', () => {
  const setup = { seed: '1', cluster: { managers: 3, workers: 0 }, fresh: false };
  const [original, copy] = [new Session(setup), new Session(setup)];
  const port = { host: 'manager3', port: '2377/tcp' };
  original.swarm.fault({ kind: 'close', ...port });
  original.swarm.advance(60 * second);
  copy.copy(original);
  expect(copy.notSimulated.entries).toEqual([]);
  copy.swarm.fault({ kind: 'open', ...port });
  copy.swarm.advance(second);
  expect(copy.notSimulated.entries).toMatchObject([{ id: 'slow-reconnect' }]);
  // No workload has asked for it.
  expect(strictProblem(copy.notSimulated.member)).toBeUndefined();
});

test('a scenario has the list too', () => {
  const { passed, notSimulated } = runScenario(
    {
      title: 'unsimulated',
      cluster: { managers: 1 },
      script: (lab) => {
        lab.rejection(() => lab.docker('search x'));
        lab.docker('service create --name app example/app node app.js');
      },
    },
    { seed: 1 },
  );
  expect(passed).toBe(true);
  expect(notSimulated?.map(({ kind }) => kind)).toEqual(['command', 'container command']);
});

test('a strict run is not tested if its list has an entry', async () => {
  const failureOf = async (text: string) => {
    const workload = scriptWorkload({ file: 'a.sh', text: oneNode + text }, () => {});
    return (await checkTest({ workload, seed: '1' }, { strict: true })).broken;
  };
  expect(await failureOf('docker node ls')).toBeUndefined();
  expect(await failureOf('tc x 2>/dev/null || true')).toMatchObject({
    verdict: 'not tested',
    found: expect.stringContaining('a.sh: line 2: tc:'),
  });
  expect((await runWith(`${oneNode}tc x || true`, {}, { strict: true })).exitCode).toBe(1);
});

test('the summary of a sweep joins the lists of its runs', () => {
  const entry = { kind: 'command', what: 'x is not simulated', remedy: 'use y' } as const;
  const runs = [{}, ...['a', 'b'].map((place) => ({ notSimulated: [{ ...entry, locations: [place] }] }))];
  expect(caveatLines(caveatsOf({ outcomes: runs, properties: [], notes: [] }))).toEqual([
    'Not simulated:',
    '  a, b: x is not simulated; use y',
  ]);
  expect(notSimulatedIn([{}])).toEqual({});
});

test('systemctl lists the unit of Docker', async () => {
  const { out, notSimulated } = await runWith(`${oneNode}exec 3>&1 >/dev/null
    systemctl list-unit-files | grep -c '^docker.service' >/tmp/out
    systemctl list-unit-files 'ngin*' || echo none >>/tmp/out
    systemctl stop docker; systemctl list-units --type=service | grep -c docker >>/tmp/out
    systemctl list-units --all --no-legend --plain | awk '{print $1, $3}' >>/tmp/out
    cat /tmp/out >&3`);
  expect(out).toContain('1\nnone\n0\ndocker.service inactive\n');
  expect(notSimulated).toBeUndefined();
});
