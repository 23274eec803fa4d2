// The forms of a health test. The values are from moby's daemon/health.go and executor/container/controller.go.

import { expect, test } from 'vitest';
import { correctedTest, mistakeIn } from '../../../src/simulation/model/health-test.ts';
import { explainerAfter } from '../explain/explainer.ts';
import { runWith, sessionAfter } from './run.ts';

const cluster = 'lab cluster --managers 1 --workers 0';
const deploy = (test: string, more = '') => `
  echo 'services: { web: { image: nginx, healthcheck: { test: ${test}, interval: 2s, timeout: 1s }${more} } }' |
    docker stack deploy -d -c - s >/dev/null`;
const outOf = async (script: string) =>
  (await runWith(`${cluster}; ${script}`, {}, { invariants: true })).out;
const health = (format: string) => `docker inspect -f '${format}' $(docker ps -q)`;

test.each([
  ['["true"]', 'Starting <nil>'],
  ['["cmd", "true"]', 'Starting <nil>'],
  ['[""]', 'Starting <nil>'],
  ['["NONE", "true"]', 'Running <nil>'],
  ['[]', 'Running <nil>'],
  ['["CMD", "true"]', 'Running healthy'],
])('a task with the test %s is %s', async (given, expected) => {
  const out = await outOf(`${deploy(given)}; sleep 40
    echo $(docker service ps s_web --format '{{.CurrentState}}' | cut -d' ' -f1) \\
      $(${health('{{with .State.Health}}{{.Status}}{{else}}<nil>{{end}}')})`);
  expect(out).toBe(`${expected}\n`);
});

test('a container from the API with a test of no type has no health, and passes the test on to its image', async () => {
  const out = await outOf(`docker pull -q nginx >/dev/null
    curl -s -H 'Content-Type: application/json' 'manager1:2375/containers/create?name=box' \\
      -d '{"Image":"nginx","Healthcheck":{"Test":["true"]}}' >/dev/null
    docker start box; sleep 40; docker ps -f health=none --format '{{.Status}}' | tr -d 0-9
    docker commit box app >/dev/null; docker service create -d app >/dev/null 2>&1; sleep 60
    docker service ls --format '{{.Replicas}}'`);
  expect(out).toBe('box\nUp  seconds\n0/1\n');
});

test.each([
  ['["CMD"]', /^-1 healthcheck for container \w{64} has no command/],
  ['["CMD-SHELL"]', /^-1 healthcheck for container \w{64} has no command/],
  ['["CMD", "nginx -t"]', /^-1 OCI runtime .* "nginx -t": executable file not found in \$PATH/],
  ['["CMD-SHELL", "curl", "-f", "localhost"]', /^2 curl: try 'curl --help'/],
  ['"echo waiting; sleep 5"', /^-1 Health check exceeded timeout \(1s\): waiting\n/],
  ['"seq 2000"', /^0 1\n[\d\n]{4094}\.\.\.\n$/],
])('the first probe of %s', async (given, expected) => {
  const out = await outOf(`${deploy(given)}; until [ "$(docker ps -q)" ]; do sleep 0.5; done; sleep 4
    ${health('{{with index .State.Health.Log 0}}{{.ExitCode}} {{.Output}}{{end}}')}`);
  expect(out).toMatch(expected);
});

test.each([
  ['28', ['empty-health-test']],
  ['29', []],
])('engine %s lists the crash that a test without a command causes', async (engine, ids) => {
  const { session } = await sessionAfter(`${cluster} --engine ${engine}; ${deploy('["CMD"]')}; sleep 15`);
  expect(session.notSimulated.entries.map(({ id }) => id)).toEqual(ids);
});

test('the events of a probe name the shell of the image, and a commit keeps a check turned off', async () => {
  const out =
    await outOf(`printf 'FROM nginx\\nSHELL ["/bin/bash", "-c"]\\nHEALTHCHECK CMD true\\n' >Dockerfile
    docker build -q -t app . >/dev/null; docker run -d app >/dev/null; sleep 35
    docker events --since 1m --until 0s --format '{{.Action}}' | grep exec_start
    docker commit $(docker create --no-healthcheck app) off >/dev/null
    docker image inspect -f '{{.Config.Healthcheck.Test}}' off`);
  expect(out).toBe('exec_start: /bin/bash -c true\n[NONE]\n');
});

test.each([
  [['curl', '-f', 'url'], 'no type', ['CMD', 'curl', '-f', 'url']],
  [['curl -f url'], 'no type', ['CMD-SHELL', 'curl -f url']],
  [['curl', 'url', '||', 'exit 1'], 'no type', ['CMD-SHELL', 'curl url || exit 1']],
  [['CMD_SHELL', 'true'], 'no type', ['CMD-SHELL', 'true']],
  [['CMD true'], 'no type', ['CMD', 'true']],
  [['none'], 'no type', ['NONE']],
  [['CMD', '/bin/check --all'], 'one word', ['CMD-SHELL', '/bin/check --all']],
  [['CMD-SHELL', 'wget', 'url'], 'lost arguments', ['CMD-SHELL', 'wget url']],
  [['CMD'], 'no command', undefined],
])('%j has the mistake `%s`', (given, mistake, corrected) => {
  expect([mistakeIn(given), correctedTest(given)]).toEqual([mistake, corrected]);
});

test('a path with a space is no mistake, nor is a program that works without its arguments', () => {
  expect(mistakeIn(['CMD', '/opt/my app/check'])).toBeUndefined();
  expect(mistakeIn(['CMD-SHELL', 'pg_isready', '-U', 'app'])).toBeUndefined();
});

const startFirst = ', deploy: { update_config: { order: start-first } }';

test.each([
  ['a new service', deploy('["echo", "a"]'), /lacks CMD or CMD-SHELL.*--health-cmd 'echo a' s_web/s],
  [
    'an update',
    `${deploy('"true"', startFirst)}; sleep 20; ${deploy('["true"]', startFirst)}`,
    /lacks CMD or CMD-SHELL.*--health-cmd true s_web/s,
  ],
])('lab explain names the mistake and its repair in %s', async (_, script, expected) => {
  const explain = await explainerAfter(`${script}; sleep 40`, 1, 0);
  expect(explain('s_web').replace(/\s+/g, ' ')).toMatch(expected);
});

test.each([
  ['a command line', deploy('["CMD", "echo a"]'), /where CMD needs a program.*--health-cmd 'echo a' s_web/s],
  ['an empty test', deploy('["CMD"]'), /has no command.*Start the test with CMD/s],
])('lab explain names %s', async (_, script, expected) => {
  expect((await outOf(`${script}; sleep 40; lab explain s_web`)).replace(/\s+/g, ' ')).toMatch(expected);
});
