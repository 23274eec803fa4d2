// Ordinary incidents get their usual remedy: asked by name, from `lab explain` alone, and in the report of a failing run.
// Each remedy is then run as it was printed.

import { describe, expect, test } from 'vitest';
import { inFullRun } from '../../support/tiers.ts';
import { unwrapped } from '../../tools/report/unwrapped.ts';
import { commandsOnScripts } from '../../tools/sweep/commands.ts';
import { runWith } from '../shell/run.ts';
import { explainerAfter } from './explainer.ts';

const { run } = commandsOnScripts('fix');

const create = 'docker service create -d --name';
const update = 'docker service update -d';
const onWorkers = '--constraint node.role==worker';
const tasks = (format: string) => `docker service ps web -f desired-state=running --format '${format}'`;
const home = `home=$(${tasks('{{.Node}}')})`;
const stack = (file: string) => `echo '${file}' > s.yml; docker stack deploy -c s.yml s 2>&1`;

interface Incident {
  /** Fails during the incident, and holds after the remedy. */
  readonly condition: string;
  /** The lines to run, separated by semicolons. */
  readonly remedy: RegExp;
  /** What the report must say. Default: the last of those lines. */
  readonly reported?: RegExp;
  /** A further command that must succeed after the remedy. */
  readonly check?: string;
  readonly subject?: string;
  /** Leaves the report to the full run, because the gate has the report of a similar incident. */
  readonly isVariant?: boolean;
}

const database = (flags: string, mount = 'src=rows') =>
  `${create} web ${flags} -e POSTGRES_PASSWORD=x --mount ${mount},dst=/var/lib/postgresql/data postgres:16; sleep 20; ${home}`;
const dataIsBack = (first = ''): Omit<Incident, 'condition'> => ({
  remedy: new RegExp(`^${first}docker service update .*--constraint-add node.hostname==worker\\d web$`),
  reported: /Pin web to /,
  check: `[ "$(${tasks('{{.Node}}')})" = $home ]`,
});

const probe = '--health-interval 5s';
const runs = (count: number, service = 'web') => `${service}.running >= ${count}`;
const moreTime = (period: string) => ({
  remedy: new RegExp(`^docker service update (--image \\S+ )?--health-start-period ${period} web$`),
  reported: /health-start-period[ =]\d+m/,
});
const moreMemory = {
  remedy: /^docker service update --limit-memory 1024m \w+$/,
  reported: /memory(?::? |=)1024m/,
};
const unpause = /^(ssh \w+ docker unpause [\w. ]+(; |$))+$/;
const force = /^docker service update --force web$/;
const job = (flags: string) => `${create} web ${flags} alpine true; sleep 30`;
const jobIsDone = {
  condition: 'all converged',
  check: `[ "$(docker service ps web --format '{{.CurrentState}}' | grep -c Complete)" -gt 0 ]`,
};

const networks = 'docker network create -d overlay back; docker network create -d overlay front';
const db = (flags: string) =>
  `${networks}; ${create} db ${flags} --constraint node.hostname==worker1 --mount src=rows,dst=/data redis:7; sleep 9`;
const shop = (flags: string, behaviour = '') =>
  `lab image shop:1 --needs db:6379 ${behaviour}; ${create} web -p 80:80 --constraint node.role==manager ${flags} shop:1; sleep 62`;
const attach = (network: string, service = 'web') =>
  new RegExp(`^docker service update --network-add ${network} ${service}$`);

/** The machine of a task that is starting is lost during `command`. */
const lostDuring = (flags: string, command: string, fault = 'crash') =>
  `for v in 1 2; do lab image app:$v --healthy-after 15s; done; ${create} web ${flags} ${onWorkers} app:1; sleep 40
  ${command}; sleep 5; lab ${fault} $(${tasks('{{.Node}} {{.CurrentState}}')} | awk '/Starting/{print $1; exit}'); sleep 180`;
const release = `${update} --image app:2 web`;
const endsOn = (image: string, remedy = force): Incident => ({
  condition: 'all converged',
  remedy,
  check: `[ "$(${tasks('{{.Image}}')} | sort -u)" = ${image} ]`,
});

const incidents: readonly (readonly [string, string, Incident | Omit<Incident, 'condition'>])[] = [
  [
    'data on a machine that has returned',
    `${database(onWorkers)}; lab crash $home; sleep 60; lab restart $home; sleep 30`,
    dataIsBack(),
  ],
  [
    'data on a drained machine',
    `${database(onWorkers)}; docker node update --availability drain $home; sleep 60`,
    dataIsBack('docker node update --availability active worker\\d; '),
  ],
  [
    'data that a constraint has left behind',
    `${database('--constraint node.hostname==worker1')}
    ${update} --constraint-rm node.hostname==worker1 --constraint-add node.hostname==worker2 web; sleep 60`,
    dataIsBack(),
  ],
  [
    'a slow starter',
    `lab image app:1 --healthy-after 90s; ${create} web ${probe} app:1; sleep 120`,
    { condition: runs(1), ...moreTime('3m') },
  ],
  [
    'a starter that is slower than the usual start period',
    `lab image app:1 --healthy-after 5m; ${create} web --health-interval 10s --health-start-period 3m app:1; sleep 500`,
    { condition: runs(1), ...moreTime('10m') },
  ],
  [
    'a slow starter without further attempts',
    `lab image app:1 --healthy-after 60s; ${create} web --restart-max-attempts 1 ${probe} app:1; sleep 120`,
    { condition: runs(1), ...moreTime('3m') },
  ],
  ...['pause', 'rollback'].map(
    (action) =>
      [
        `a slow release with the failure action ${action}`,
        `lab image app:2 --healthy-after 60s; ${create} web --replicas 2 --update-failure-action ${action} ${probe} app:1
        sleep 20; ${release}; sleep 120`,
        { condition: 'image web app:2', ...moreTime('3m'), isVariant: action === 'pause' },
      ] as const,
  ),
  ...['any', 'none'].map(
    (condition) =>
      [
        `a low memory limit with the restart condition ${condition}`,
        `lab image app:1 --memory 700m; ${create} web --restart-condition ${condition} --limit-memory 128m app:1; sleep 60`,
        { condition: runs(1), ...moreMemory },
      ] as const,
  ),
  [
    'a memory limit that an update has lowered',
    `lab image app:1 --memory 700m; ${create} web --replicas 2 app:1; sleep 20; ${update} --limit-memory 512m web; sleep 60`,
    { condition: runs(2), ...moreMemory, isVariant: true },
  ],
  [
    'a low memory limit in a stack',
    `lab image app:1 --memory 700m
    ${stack('services: {web: {image: "app:1", deploy: {mode: global, resources: {limits: {memory: 256M}}}}}')}; sleep 62`,
    { subject: 's_web', condition: runs(3, 's_web'), ...moreMemory, isVariant: true },
  ],
  [
    'a paused container',
    `${create} web --health-cmd true --constraint node.role==manager nginx; sleep 40; docker pause $(docker ps -q); sleep 60`,
    { subject: 'web.1', condition: runs(1), remedy: unpause },
  ],
  [
    'paused containers on two machines',
    `${create} web --replicas 6 nginx; sleep 9
    for n in worker1 worker2; do ssh $n docker pause $(ssh $n docker ps -q); done; sleep 60`,
    { condition: runs(6), remedy: unpause, isVariant: true },
  ],
  [
    'workers that have returned',
    `${create} web --replicas 6 nginx; sleep 9; lab crash worker1 worker2; sleep 60; lab restart worker1 worker2; sleep 120`,
    { condition: 'tasks web 2 worker1', remedy: force, isVariant: true },
  ],
  [
    'a worker that has returned after an outage of the whole service',
    `${create} web --replicas 4 ${onWorkers} nginx; sleep 9; lab crash worker1 worker2; sleep 60
    lab restart worker1; sleep 60; lab restart worker2; sleep 60`,
    { condition: 'tasks web 2 worker2', remedy: force },
  ],
  [
    'a worker that is active again, before a change of labels',
    `${create} web --replicas 3 nginx; sleep 9
    for to in drain active; do docker node update --availability $to worker1; sleep 30; done; ${update} --label-add a=b web`,
    { condition: 'tasks web 1 worker1', remedy: force, isVariant: true },
  ],
  [
    'a job that is larger than any machine',
    job('--mode replicated-job --reserve-memory 64g'),
    { ...jobIsDone, remedy: /^docker service update --reserve-memory 8192m web$/, reported: /8192m/ },
  ],
  [
    'a job for which the machines are too full',
    `${create} big --replicas 3 --reserve-memory 6g nginx; sleep 5; ${job('--mode replicated-job --replicas 3 --reserve-memory 4g')}`,
    { ...jobIsDone, remedy: /^lab node add worker3$/, reported: / fix / },
  ],
  [
    'a job with a misspelled constraint',
    job('--mode replicated-job --constraint node.role==managers'),
    { ...jobIsDone, remedy: /--constraint-add node.role==manager web$/, reported: /Correct the constraint/ },
  ],
  [
    'a job for a drained node',
    `docker node update --availability drain worker1; ${job('--mode replicated-job --constraint node.hostname==worker1')}`,
    { ...jobIsDone, remedy: /^docker node update --availability active worker1$/ },
  ],
  ...['exits', 'waits'].map(
    (reaction) =>
      [
        `a program that ${reaction} without a common network`,
        `${db('--network back')}; ${shop('--network front', `--if-unavailable ${reaction}`)}`,
        { condition: 'web responds', remedy: attach('back'), isVariant: reaction === 'waits' },
      ] as const,
  ),
  [
    'a dependency that is on no network',
    `${db('')}; ${shop('--network front')}`,
    { condition: 'web responds', remedy: attach('front', 'db'), isVariant: true },
  ],
  [
    'two services that are on no network',
    `${db('')}; ${shop('')}`,
    {
      condition: 'web responds',
      remedy: /^docker network create .* db-net db; .* --network-add db-net web$/,
      isVariant: true,
    },
  ],
  [
    'a dependency that has left the network',
    `${db('--network back')}; ${shop('--network back')}; ${update} --network-rm back --network-add front db; sleep 30`,
    { condition: 'web responds', remedy: attach('front') },
  ],
  [
    'a dependency whose machine is off before the start',
    `${db('--network back')}; lab crash worker1; sleep 30; ${shop('--network back')}`,
    {
      condition: 'web responds',
      remedy: /^lab restart worker1$/,
      reported: /Restart worker1/,
      isVariant: true,
    },
  ],
  [
    'a dependency whose machine fails later',
    `${db('--network back')}; ${shop('--network back')}; lab crash worker1; sleep 60`,
    { condition: 'web responds', remedy: /^lab restart worker1$/, reported: /Restart worker1/ },
  ],
  [
    'an update that waits for a lost machine',
    lostDuring('--replicas 4 --update-parallelism 2 --update-failure-action rollback', release),
    { ...endsOn('app:2'), reported: /--force web\)\. Removing worker\d from the swarm instead rolls/ },
  ],
  [
    'a start-first update that waits for a lost machine',
    lostDuring('--replicas 2 --update-order start-first', release),
    endsOn('app:2'),
  ],
  [
    'an update that waits for a machine that is cut off',
    lostDuring('--replicas 3', release, 'isolate'),
    endsOn('app:2', /^lab heal; docker service update --force web$/),
  ],
  [
    'a rollback that waits for a lost machine',
    lostDuring('--replicas 3', `${release}; sleep 90; docker service rollback -d web`),
    endsOn('app:1'),
  ],
];

/** The commands of an explanation's advice, and the commands that do what its sentences ask for. */
function stepsOf(explanation: string): readonly string[] {
  const [, advice = ''] = explanation.split('You can: ');
  return advice.split('\n').flatMap((line) => {
    if (line === 'Repair the network.') return 'lab heal';
    const [, hosts] = /^Restart (.*)\.$/.exec(line) ?? [];
    return hosts ? `lab restart ${hosts}` : line.startsWith('  ') ? line.trim() : [];
  });
}

const cluster = 'lab cluster --managers 1 --workers 2';

describe.each(incidents)('%s', (_, setup, incident) => {
  const { subject = 'web', remedy, reported, check = 'true', isVariant } = incident;
  const condition = 'condition' in incident ? incident.condition : undefined;
  let steps: readonly string[] | undefined;

  test('is ended by the advice of lab explain', async () => {
    const why = await explainerAfter(setup);
    steps = stepsOf(why(subject));
    expect(steps.join('; ')).toMatch(remedy);
    expect(stepsOf(why(''))).toEqual(steps);
    const { all } = await runWith(`${cluster}
      { ${setup}
      ${steps.map((step) => `${step} || echo refused >&2`).join('\n')}
      sleep 400; ${condition ? `lab expect '${condition}'` : 'true'}; } > /dev/null
      ${check} && echo well`);
    expect(all).toBe('well\n');
  });

  test('has its remedy in a report', isVariant ? inFullRun : {}, async () => {
    const script = condition
      ? [setup, `lab property 'eventually ${condition} within 20s'`]
      : ["lab property 'web keeps its data'", setup];
    const { code, text } = await run([cluster, ...script], { repair: false });
    const last = reported ?? (steps ?? stepsOf((await explainerAfter(setup))(subject))).at(-1) ?? 'a remedy';
    expect(unwrapped(text)).toMatch(last);
    expect(code).toBe(1);
  });
});

const labels =
  'docker node update --label-add disk=ssd worker1; docker node update --label-add disk=hdd worker2';
const addSsd = 'lab node add worker3 && docker node update --label-add disk=ssd worker3';

test.each([
  [
    'machines that are full',
    `${create} web --replicas 4 --reserve-memory 5g app`,
    'lab node add worker3',
    '4/4',
  ],
  [
    'a pin to a machine that is full',
    `for name in big web; do ${create} $name --constraint node.hostname==worker1 --reserve-memory 5g app; sleep 5; done`,
    'docker service update --constraint-rm node.hostname==worker1 web',
    '1/1',
  ],
  [
    'a label that only a full machine has',
    `${labels}; ${create} web --replicas 2 --constraint node.labels.disk==ssd --reserve-memory 5g app`,
    addSsd,
    '2/2',
  ],
  ...['--replicas 1', '--mode global'].map((mode) => [
    `a value that no label has, with ${mode}`,
    `docker node update --label-add disk=hdd worker2; ${create} web ${mode} --constraint node.labels.disk==ssd app`,
    addSsd,
    '1/1',
  ]),
  [
    'a constraint that an update has added to a global service',
    `${create} web --mode global app; sleep 9; ${update} --constraint-add node.labels.disk==ssd web; sleep 9; ${update} --env-add A=1 web`,
    'docker service update --constraint-rm node.labels.disk==ssd web',
    '3/3',
  ],
  [
    'a reservation and an image that were changed one after the other',
    `lab image app:2 --missing; ${create} web --no-resolve-image app:1; sleep 9
    ${update} --reserve-memory 64g web; sleep 30; ${update} --no-resolve-image --image app:2 web`,
    'docker service update --image app:1 --reserve-memory 0m web',
    '1/1',
  ],
])('%s needs no untrue label, and no reservation that is too low', async (_, setup, remedy, replicas) => {
  expect(stepsOf((await explainerAfter(`${setup}; sleep 30`))('web'))).toEqual([remedy]);
  const { all } = await runWith(`${cluster}; { ${setup}; sleep 30; ${remedy}; } > /dev/null 2>&1; sleep 60
    docker service ls -f name=web --format '{{.Replicas}}'`);
  expect(all).toBe(`${replicas}\n`);
});

test('a paused container that belongs to no service is unpaused', async () => {
  const why = await explainerAfter('docker run -d --name box nginx; sleep 5; docker pause box');
  expect([why('box'), why('')].map(stepsOf)).toEqual(Array(2).fill(['ssh manager1 docker unpause box']));
});

const loseLabel = 'docker node update --label-rm files worker1; sleep 20';
const sharer = `${create} other --constraint node.hostname==worker1 --mount src=files,dst=/files app; sleep 9`;

test.each([
  ['has shared', `${sharer}; ${loseLabel}`, /You can: Label the node/],
  [
    'has never shared',
    `${loseLabel}; ${sharer}`,
    /You can: Each remedy found does harm: .* also writes to files/,
  ],
])('a service returns to a volume that it %s with the service there', async (_, events, advice) => {
  const why = await explainerAfter(`docker node update --label-add files=yes worker1
    ${create} web --constraint node.labels.files==yes --mount src=files,dst=/files app; sleep 9; ${events}`);
  expect(why('web')).toMatch(advice);
});

test('a worker that has left joins again with the line that a script prints', async () => {
  const setup = `${cluster}; ${create} web --constraint node.hostname==worker1 app; ssh worker1 docker swarm leave; sleep 60`;
  const steps = stepsOf((await runWith(`${setup}; lab explain web`)).all);
  const { all, passed } = await runWith(`set -e; ${setup}; ${steps.join('; ')}; lab wait 'web.running = 1'`);
  expect(passed, all).toBe(true);
});
