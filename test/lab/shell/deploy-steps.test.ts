// What a deploy script does before `docker stack deploy`: Compose, Buildx and one-off containers.

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { runWith } from './run.ts';

const run = (script: string, files: Readonly<Record<string, string>> = {}, strict = false) =>
  runWith(`lab cluster --managers 1 --workers 1 > /dev/null\n${script}`, files, { strict, invariants: true });

const recorded = (name: string) =>
  readFileSync(new URL(`../../conformance/recordings/compose-plugin/${name}`, import.meta.url), 'utf8');

describe('compose config', () => {
  const names = ['compose.yml', 'prod.yml', 'app.env', 'vars.env'];

  test.each([
    ['mv vars.env .env; mkdir api; cd api; docker compose config', 'single.txt'],
    [
      'docker-compose --env-file vars.env -f compose.yml -f prod.yml --profile dev config -o out; cat out',
      'merged.txt',
    ],
  ])('prints what Compose does: %s', async (line, expected) => {
    const files = Object.fromEntries(names.map((name) => [name, recorded(name)]));
    const { out } = await run(`mkdir /shop; cp ${names.join(' ')} /shop; cd /shop; ${line}`, files);
    expect(out).toBe(recorded(expected));
  });

  test.each([
    [
      `image: "\${X:?need}"`,
      'error while interpolating services.a.image: required variable X is missing a value: need',
    ],
    [
      'image: x, deploy: {replica: 2}',
      "validating -: services.a.deploy additional properties 'replica' not allowed",
    ],
    [
      'image: x, deploy: {resources: {limit: {}}}',
      "validating -: services.a.deploy.resources additional properties 'limit' not allowed",
    ],
    [
      'image: x, container_name: xy, deploy: {replicas: 2}',
      "services.deploy.replicas: can't set container_name and a as container name must be unique: invalid compose project",
    ],
    ['imag: x', "validating -: services.a additional properties 'imag' not allowed"],
    ['tty: true', 'service "a" has neither an image nor a build context specified'],
    ['image: x, networks: [n]', 'service "a" refers to undefined network n'],
    ['image: x, depends_on: [n]', 'service "a" depends on undefined service "n"'],
    ['image: x, env_file: /n', 'env file /n not found'],
    ['image: x, extends: a', 'Circular reference'],
    ['image: x, ports: [a]', 'invalid containerPort'],
    ['image: x, ports: !reset []', 'the tag !reset of Compose is not simulated'],
  ])('rejects %s', async (service, message) => {
    const { out, all } = await run(
      `echo 'services: {a: {${service}}}' | docker compose -f - config; echo $?`,
    );
    expect(all).toContain(message);
    expect(out).toBe('1\n');
  });
});

test('an included file has its own folder and variables, and may not include itself', async () => {
  const { out, all } = await run('docker compose config; docker compose -f loop.yml config', {
    'compose.yml': 'include: [db/db.yml]',
    'db/db.yml': 'services: {db: {image: "redis:$V", build: {dockerfile: D}}}',
    'db/.env': 'V=7',
    'loop.yml': 'include: [{path: loop.yml}]',
  });
  expect(out).toMatch(/context: \/lab\/db\n.*image: redis:7\n/s);
  expect(all).toContain('include cycle detected');
});

test.each([
  ['', 'set COMPOSE_PROJECT_NAME'],
  ['COMPOSE_PROJECT_NAME=shop', undefined],
])('an image that is named after /lab is a caveat: %j', async (variable, remedy) => {
  const files = { 'compose.yml': 'services: {web: {build: .}}', Dockerfile: 'FROM nginx' };
  expect((await run(`${variable} docker compose build`, files)).notSimulated?.[0]?.remedy).toBe(remedy);
});

// The exit codes and files are those of the real rsync.
test.each([
  ['-a src to', '0 gone old/k.log src/.env src/a src/logs/1 src/sub/a src/sub/logs src/sub/x.log'],
  ['-a src/ to/new', '0 gone new/.env new/a new/logs/1 new/sub/a new/sub/logs new/sub/x.log old/k.log'],
  ['src/a to/b', '0 b gone old/k.log'],
  ['src/a to/c/', '0 c/a gone old/k.log'],
  ['src to', '0 gone old/k.log'],
  ['-a src/ to/x/y', '11 gone old/k.log'],
  ['-a nope src/a to', '23 a gone old/k.log'],
  ['-a --delete --exclude *.log --exclude /a --exclude logs/ src/ to', '0 .env old/k.log sub/a sub/logs'],
  ['-az --exclude sub/a src/. to/', '0 .env a gone logs/1 old/k.log sub/logs sub/x.log'],
  ['-a --delete --exclude **/logs src to', '0 gone old/k.log src/.env src/a src/sub/a src/sub/x.log'],
])('rsync %s', async (words, expected) => {
  const { out } = await run(`mkdir -p src/{sub,logs} to/old
    touch src/{a,.env,logs/1} src/sub/{a,x.log,logs} to/{gone,old/k.log}
    set -f; rsync ${words}; echo $? $(find to -type f | cut -c4- | sort)`);
  expect(out).toBe(`${expected}\n`);
});

describe('an image reaches other nodes only if it is pushed', () => {
  const image = 'registry.example.com/shop:2';
  const files = {
    'web/Dockerfile': 'FROM nginx\nARG V\nENV V=$V\n',
    'compose.yml': `services: {db: {image: redis}, web: {image: "${image}", build: {context: web, args: [V=7]}}}`,
  };

  test.each([
    ['docker compose build; docker compose push', true],
    ['docker compose build --push web', true],
    ['docker compose build; docker compose push db; docker compose pull --ignore-buildable', false],
    [`docker compose build; lab image ${image} --one-off-exit 0`, false],
    [`docker buildx create --use; docker buildx build --build-arg V=7 --push -t ${image} web`, true],
    [`docker buildx build --platform linux/amd64 --build-arg V=7 --load -t ${image} web`, false],
  ])('%s', async (steps, isPushed) => {
    const print = `docker run -q --rm ${image} printenv V`;
    const { out } = await run(`set -e; ${steps}; ${print}; ssh worker1 ${print} || echo missing`, files);
    expect(out).toBe(isPushed ? '7\n7\n' : '7\nmissing\n');
  });
});

describe('an image for another platform', () => {
  const image = 'registry.example/app:1';
  const files = {
    Dockerfile: 'FROM nginx\n',
    'compose.yml': `services: { app: { image: "${image}", build: { context: ., platforms: [linux/arm64, linux/s390x] } } }`,
  };
  const deploy = `docker service create -d --name app ${image} > /dev/null; sleep 10
    docker service ps app --no-trunc --format '{{.Node}} {{.Error}}'`;

  test.each([
    `docker buildx build --platform linux/arm64/v8 --push -t ${image} .`,
    `DOCKER_DEFAULT_PLATFORM=aarch64 docker build -t ${image} .; docker push ${image}`,
    'docker compose build --push',
    `lab image ${image} --platform linux/arm64`,
  ])('stays pending after %s', async (steps) => {
    const { out } = await run(`{ ${steps}; } > /dev/null; ${deploy}`, files);
    expect(out).toBe(' "no suitable node (unsupported platform on 2 nodes)"\n');
  });

  test.each([
    ['worker1', '--platform linux/arm64,linux/s390x'],
    ['manager1', ''],
  ])('runs on %s, the only arm64 machine, after a build with "%s"', async (machine, flags) => {
    const cluster = `lab cluster --managers 1 --workers 2 --platform ${machine}=linux/aarch64`;
    const build = `docker build ${flags} --push -t ${image} .`;
    const { out } = await runWith(
      `{ ${cluster}; ${build}; } > /dev/null; ${deploy.replace('-d', '-d --replicas 2')}`,
      files,
    );
    expect(out).toBe(`${machine} \n`.repeat(2));
  });

  test('can be neither run nor pulled', async () => {
    const { out } = await run(
      `exec 2>&1; docker build --platform linux/arm64 --push -t ${image} . > /dev/null
      docker image inspect -f '{{.Architecture}}' ${image}; docker run --rm ${image}; echo $?; ssh worker1 docker pull -q ${image}`,
      files,
    );
    expect(out).toMatch(
      /\narm64\n.*entrypoint.sh: exec format error\n255\n.*no matching manifest for linux\/amd64 in/s,
    );
  });
});

test.each([
  ['version', 0],
  ['--version', 0],
  ['pull', 1],
  ['pull --ignore-pull-failures', 0],
  ['push', 0],
  ['build nope', 1],
  ['--dry-run push', 1],
  ['up -d', 1],
])('compose %s exits with %i for a missing image', async (words, code) => {
  const { out } = await run(`lab image gone --missing; docker compose ${words} >&2; echo $?`, {
    'compose.yml': 'services: {a: {image: gone}}',
  });
  expect(out).toBe(`${code}\n`);
});

describe('a one-off container', () => {
  test.each(['./manage migrate', '--migrate', 'sh -c "sleep 1; ./manage migrate"'])(
    'is assumed to succeed: %s',
    async (command) => {
      const script = `docker run -q --rm shop ${command}; echo $?; docker ps -aq`;
      expect(await run(script)).toMatchObject({
        passed: true,
        out: '0\n',
        notSimulated: [{ id: 'one-off-command' }],
      });
      expect((await run(script, {}, true)).passed).toBe(false);
      expect((await run(`lab image shop --one-off-exit 0; ${script}`, {}, true)).passed).toBe(true);
    },
  );

  test('fails on request, while the services of its image keep their behaviour', async () => {
    const { out } = await run(`lab image shop --log ready; lab image shop --one-off-exit 3
      docker run -q --rm shop migrate >&2; echo $?
      docker service create -q --name web shop serve >&2; sleep 20; docker service logs --raw web`);
    expect(out).toBe('3\nready\n');
  });

  test.each([
    ['alpine migrate', 127, 0],
    ['shop false', 1, 0],
    ['-d shop serve', 0, 1],
    ['-p 80:80 shop serve', 126, 1],
  ])('is not assumed for %s', async (words, code, running) => {
    const { out } = await run(`docker run -q --rm ${words} >&2; echo $?; sleep 5; docker ps -q | wc -l`);
    expect(out).toBe(`${code}\n${running}\n`);
  });
});

test.each([
  ["docker ps --format '{{.HealthStatus}}'", 'needs Docker 29.5.0'],
  [
    `docker service create -d --name api --health-cmd true --health-start-period 2s --health-start-interval 2m --health-interval 2s nginx
    sleep 40; lab expect 'api.running >= 1'`,
    'Docker Engine 29.8.0 has fixed',
  ],
])('a failure that a later engine would not have names its version: %s', async (script, version) => {
  expect((await run(script)).all).toContain(version);
});
