// What a script learns about the programs of its services: jobs end, and a pass names what never ran.

import { expect, test } from 'vitest';
import { inProcess, inProcessWith } from '../../apps/cli/in-process.ts';
import { folderWith } from '../../tools/project/folders.ts';
import { runWith } from '../shell/run.ts';

const cluster = (workers: number): string => `lab cluster --managers 1 --workers ${workers} > /dev/null`;
const create = 'docker service create -d --name';

async function caveatsOf(script: string): Promise<unknown> {
  const { out } = await inProcess(['run', 'test.sh', '--json'], folderWith({ 'test.sh': script }));
  return JSON.parse(out).caveats;
}

test('a job ends unless it is a server, or the user has described its image', async () => {
  const examples = [
    ['Complete', '--mode replicated-job app:1 ./manage.py migrate'],
    ['Complete', '--mode global-job app:1'],
    ['Complete', "--mode replicated-job app:1 sh -c 'sleep 3; ./migrate'"],
    ['Complete', '--mode replicated-job postgres:17 psql -h db'],
    ['Complete', '--restart-condition none app:1 ./manage.py migrate'],
    ['Failed', "--restart-condition none app:1 sh -c 'exit 3'"],
    ['Running', '--mode replicated-job endless ./work'],
    ['Running', '--mode replicated-job nginx'],
    ['Running', '--restart-condition none app:1'],
    ['Running', '--restart-condition none -p 80:80 app:1 ./serve'],
    ['Running', 'app:1 ./manage.py migrate'],
  ] as const;
  const { out } = await runWith(
    `${cluster(0)}; lab image endless
    { ${examples.map(([, words], i) => `${create} s${i} ${words}`).join('\n')}; } > /dev/null 2>&1; sleep 30
    for i in $(seq 0 ${examples.length - 1}); do docker service ps --format '{{.CurrentState}}' s$i; done`,
    {},
    { invariants: true },
  );
  const states = out.split('\n').map((line) => line.split(' ')[0]);
  expect(examples.map(([, words], i) => [states[i], words])).toEqual(examples);
});

test('a job without a job mode has converged once all its tasks have completed', async () => {
  const once = '--restart-condition none';
  const { out } = await runWith(`${cluster(0)}
    { ${create} migrate ${once} app ./migrate
      ${create} half ${once} --replicas 2 -e N={{.Task.Slot}} app sh -c 'test $N = 1'; } > /dev/null; sleep 20
    for name in migrate half; do lab wait converged $name --timeout 1s 2> /dev/null; echo $?; done; lab explain migrate`);
  expect(out).toMatch(/^0\n1\n/);
  expect(out).not.toContain('Ongoing outage');
});

test.each([
  ['', true],
  ["--hostname '{{.Task.ID}}'", true],
  ["--hostname 'mq{{.Task.Slot}}'", false],
])('RabbitMQ with the options "%s" loses its data to a new hostname: %s', async (options, isLost) => {
  const script = `${cluster(0)}
    docker service create -q --name mq ${options} --mount src=mq,dst=/var/lib/rabbitmq rabbitmq:3.13
    lab property 'mq keeps its data'; docker service update -q --force mq`;
  const { out, err } = await inProcessWith('fix')(['run', 'test.sh'], folderWith({ 'test.sh': script }));
  const reason = /hostname of the old container.*Give it a fixed one, as with --hostname mq,/;
  expect(reason.test(`${out}${err}`.replace(/\s+/g, ' '))).toBe(isLost);
});

test('a server that exits on its settings never counts as converged', async () => {
  const { out } = await runWith(`${cluster(0)}; ${create} db postgres:17 > /dev/null
    lab wait converged db --timeout 1m 2> /dev/null || echo never`);
  expect(out).toBe('never\n');
});

test('a pass says which services have never run, and why, and which job is assumed to succeed', async () => {
  const caveats = await caveatsOf(`${cluster(0)}
    { ${create} db postgres:16; ${create} far --constraint node.labels.far==yes app; ${create} web nginx
      ${create} once --restart-condition none alpine false; ${create} migrate --mode replicated-job app ./migrate
      ${create} broken -e POSTGRES_PASSWORD=x postgres:16; sleep 15
      docker service update -d --env-rm POSTGRES_PASSWORD broken; sleep 15; ${create} late app; } > /dev/null
    lab expect 'web.running = 1'`);
  expect(caveats).toMatchObject([
    { id: 'job-succeeds', subject: 'migrate' },
    { id: 'never-ran', text: expect.stringMatching(/^db has never run, because .*POSTGRES_PASSWORD/) },
    { id: 'never-ran', text: expect.stringMatching(/^far has never run, because .*node\.labels\.far/) },
  ]);
});

test.each([
  ['worker', [{ id: 'path-on-each-machine', kind: 'condition', subject: './site.conf' }]],
  ['manager', undefined],
])('a relative bind mount on a %s has the condition that the stack check states', async (role, expected) => {
  const web = `{image: web, volumes: ["./site.conf:/etc/site.conf"], deploy: {placement: {constraints: [node.role==${role}]}}}`;
  const caveats = await caveatsOf(`${cluster(1)}; echo x > site.conf; echo 'services: {web: ${web}}' > s.yml
    docker stack deploy -d -c s.yml t > /dev/null; sleep 20; lab expect 't_web.running = 1'`);
  expect(caveats).toEqual(expected?.map((caveat) => expect.objectContaining(caveat)));
});

test('a server that takes its whole heap at its start does not survive a lower memory limit', async () => {
  const start = (name: string, limit: string, image: string): string =>
    `${create} ${name} --restart-condition none --limit-memory ${limit} -e ES_JAVA_OPTS=-Xms2g ${image} > /dev/null`;
  const { out } = await runWith(`${cluster(0)}
    ${start('a', '1g', 'elasticsearch:8.15.0')}; ${start('b', '3g', 'elasticsearch:8.15.0')}; ${start('c', '1g', 'app')}
    sleep 20; docker service ls --format '{{.Replicas}}'`);
  expect(out).toBe('0/1\n1/1\n1/1\n');
});
