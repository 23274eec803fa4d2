// Generated stacks of well-known images behave alike as a project, in a script and in a lab: the same services run,
// respond and keep their data after the deploy, after an update, and after the loss of their machine.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { createLab } from '../../../src/index.ts';
import { quoted } from '../../../src/lab/base/shell-words.ts';
import { inProcess } from '../../apps/cli/in-process.ts';
import { runWith } from '../../lab/shell/run.ts';
import { caseSeeds, inBothTiers } from '../../support/tiers.ts';
import { folderWith } from './folders.ts';

/** An image with its ordinary settings, and other choices, of which most are mistakes. */
interface Choices {
  readonly images: readonly string[];
  readonly port: number;
  readonly data: string;
  readonly env: readonly (readonly string[])[];
  readonly args?: readonly (readonly string[])[];
}

const largeHeap = 'ES_JAVA_OPTS=-Xms2g';
const secretPath = '/run/secrets/pw';
const postgres = [['POSTGRES_PASSWORD=x'], [`POSTGRES_PASSWORD_FILE=${secretPath}`]];
const mysql = [['MYSQL_ROOT_PASSWORD=x'], [`MYSQL_ROOT_PASSWORD_FILE=${secretPath}`], []];

const catalogue: readonly Choices[] = [
  {
    images: [
      'postgres:16',
      'postgres:17-alpine',
      'postgres:18',
      'postgis/postgis:17-3.5',
      'pgvector/pgvector:pg16',
    ],
    port: 5432,
    data: '/var/lib/postgresql/data',
    env: [
      ...postgres,
      ['POSTGRES_PASSWORD=x', 'PGDATA=/pgdata'],
      ['POSTGRES_PASSWORD=x', 'PGDATA=/var/lib/postgresql/data/own'],
      ['POSTGRES_HOST_AUTH_METHOD=trust'],
      ['POSTGRES_HOST_AUTH_METHOD=md5'],
      ['POSTGRES_PASSWORD='],
      ['POSTGRES_PASSWORD_FILE=/run/secrets/other'],
      postgres.flat(),
    ],
    args: [['-c', 'fsync=off']],
  },
  {
    images: ['mysql:8.0', 'mysql:8.4', 'mysql:9', 'mariadb:10.11', 'mariadb:11'],
    port: 3306,
    data: '/var/lib/mysql',
    env: [...mysql, ['MYSQL_ROOT_PASSWORD=x', 'MYSQL_USER=root']],
    args: [['--default-authentication-plugin=mysql_native_password'], ['--datadir=/rows']],
  },
  {
    images: ['mongo:6', 'mongo:7', 'mongo:8'],
    port: 27_017,
    data: '/data/db',
    env: [[], ['MONGO_INITDB_ROOT_USERNAME=root']],
    args: [['--dbpath', '/docs'], ['mongodump']],
  },
  {
    images: ['redis:7', 'valkey/valkey:8'],
    port: 6379,
    data: '/data',
    env: [[]],
    args: [['--appendonly', 'yes']],
  },
  {
    images: ['rabbitmq:3.13', 'rabbitmq:4-management'],
    port: 5672,
    data: '/var/lib/rabbitmq',
    env: [[], ['RABBITMQ_NODENAME=rabbit@localhost'], [`RABBITMQ_DEFAULT_PASS_FILE=${secretPath}`]],
  },
  {
    images: ['couchdb:3'],
    port: 5984,
    data: '/opt/couchdb/data',
    env: [['COUCHDB_USER=a', 'COUCHDB_PASSWORD=x'], ['COUCHDB_PASSWORD=x'], []],
  },
  {
    images: ['grafana/grafana:11.0.0'],
    port: 3000,
    data: '/var/lib/grafana',
    env: [[], ['GF_PATHS_DATA=/own']],
  },
  { images: ['prom/prometheus:v3.0.0'], port: 9090, data: '/prometheus', env: [[]] },
  { images: ['vaultwarden/server:1.32.0'], port: 80, data: '/data', env: [[], ['DATA_FOLDER=/own']] },
  { images: ['eclipse-mosquitto:2', 'registry:2'], port: 1883, data: '/mosquitto/data', env: [[]] },
  {
    images: ['nginx:1.27', 'httpd:2.4', 'traefik/whoami'],
    port: 80,
    data: '/usr/share/nginx/html',
    env: [[]],
  },
  {
    images: ['traefik:v2.11', 'traefik:v3.6'],
    port: 80,
    data: '/letsencrypt',
    env: [[]],
    args: [['--providers.docker.swarmMode=true'], ['--providers.swarm=true'], ['--docker']],
  },
  {
    images: ['elasticsearch:8.15.0'],
    port: 9200,
    data: '/usr/share/elasticsearch/data',
    env: [['discovery.type=single-node'], ['discovery.type=single-node', largeHeap]],
  },
  {
    images: ['example/app:1', 'example/app:2'],
    port: 8000,
    data: '/uploads',
    env: [[]],
    args: [['./migrate']],
  },
];

/** The first value has half of the chances. */
function usually<T>(usual: T, ...others: readonly T[]): fc.Arbitrary<T> {
  return others.length === 0 ? fc.constant(usual) : fc.oneof(fc.constant(usual), fc.constantFrom(...others));
}

const services = fc
  .constantFrom(...catalogue, ...catalogue.slice(0, 3))
  .chain(({ images, port, data, env, args = [] }) =>
    fc.record({
      image: fc.constantFrom(...images),
      env: usually(env[0] ?? [], ...env.slice(1)),
      args: usually<readonly string[]>([], ...args),
      port: usually<number | undefined>(port, port + 1, undefined),
      volume: usually<string | undefined>(
        data,
        data.replace(/(.)\/[^/]+$/, '$1'),
        `${data}/part`,
        '/backup',
        undefined,
      ),
      hostname: usually<string | undefined>(undefined, 'fixed'),
      run: usually('any', 'any', 'any', 'none', 'job'),
      hasHealthCheck: fc.boolean(),
      order: usually('stop-first', 'start-first'),
      update: usually(['--force'], ['--secret-rm', 'pw'], ...images.map((image) => ['--image', image])),
    }),
  );

type Service = typeof services extends fc.Arbitrary<infer Value> ? Value : never;

/** With restarts, a server that is killed for its heap would run at some moments, and chance would decide the answers. */
function withoutCrashLoop(service: Service): Service {
  const isKilled = service.env.includes(largeHeap) && service.run === 'any';
  return isKilled ? { ...service, run: 'none' } : service;
}

/** Only a project looks at several services together, and takes two such servers for the members of a cluster. */
function hasNoCluster(stack: readonly Service[]): boolean {
  return ['rabbitmq', 'couchdb'].every(
    (name) => stack.filter(({ image }) => image.startsWith(name)).length < 2,
  );
}

const stacks = fc.array(services.map(withoutCrashLoop), { minLength: 2, maxLength: 3 }).filter(hasNoCluster);

const nameOf = (i: number): string => `shop_s${i}`;
const onWorker = 'node.role==worker';
const health = { test: '/probe', interval: '5s', start_period: '40s' };

function stackFile(stack: readonly Service[]): string {
  const definitions = stack.map(
    ({ image, env, args, port, volume, hostname, run, hasHealthCheck, order }, i) => ({
      image,
      environment: env,
      command: args,
      hostname,
      secrets: ['pw'],
      ports: port && [`${9000 + i}:${port}`],
      volumes: volume && [`v${i}:${volume}`],
      healthcheck: hasHealthCheck ? health : undefined,
      deploy: {
        ...(run === 'job' ? { mode: 'replicated-job' } : { update_config: { order } }),
        restart_policy: { condition: run === 'job' ? 'none' : run },
        resources: { limits: { memory: '1g' } },
        placement: { constraints: [onWorker] },
      },
    }),
  );
  return stringify(
    {
      services: Object.fromEntries(definitions.map((each, i) => [`s${i}`, each])),
      volumes: Object.fromEntries(stack.map((_, i) => [`v${i}`, {}])),
      secrets: { pw: { external: true } },
    },
    { aliasDuplicateObjects: false },
  );
}

function createWords(service: Service, i: number): readonly string[] {
  const { image, env, args, port, volume, hostname, run, hasHealthCheck, order } = service;
  return [
    `service create -d --name ${nameOf(i)} --network shop --secret pw --limit-memory 1g --constraint ${onWorker}`,
    run === 'job'
      ? '--mode replicated-job --restart-condition none'
      : `--restart-condition ${run} --update-order ${order}`,
    env.map((entry) => `-e ${entry}`),
    port === undefined ? [] : `-p ${9000 + i}:${port}`,
    volume === undefined ? [] : `--mount src=v${i},dst=${volume}`,
    hostname === undefined ? [] : `--hostname ${hostname}`,
    hasHealthCheck
      ? `--health-cmd ${health.test} --health-interval ${health.interval} --health-start-period ${health.start_period}`
      : [],
    image,
    args,
  ]
    .flat()
    .flatMap((words) => words.split(' '));
}

interface Step {
  readonly name: string;
  readonly commands: readonly (readonly string[])[];
  readonly crashes?: string;
}

/** An update runs a job again, so a job keeps its constraint. Otherwise chance would decide where it runs. */
function stepsOf(stack: readonly Service[]): readonly Step[] {
  const update = (flags: readonly string[], i: number) => ['service', 'update', '-d', ...flags, nameOf(i)];
  return [
    { name: 'deployed', commands: [] },
    { name: 'updated', commands: stack.map((service, i) => update(service.update, i)) },
    {
      name: 'lost',
      commands: stack.flatMap(({ run }, i) =>
        run === 'job' ? [] : [update(['--constraint-rm', onWorker], i)],
      ),
      crashes: 'worker1',
    },
  ];
}

function conditionsOf(stack: readonly Service[]): readonly string[] {
  return stack.flatMap(({ port }, i) => [
    `${nameOf(i)}.running >= 1`,
    ...(port === undefined ? [] : [`${nameOf(i)} responds`]),
    `${nameOf(i)} keeps its data`,
  ]);
}

/** Longer than a server waits for a lock. */
const pause = 150;

/** A condition must hold twice, because a container in a crash loop also runs for a moment. */
function scriptOf(stack: readonly Service[]): string {
  return stepsOf(stack)
    .flatMap(({ name, commands, crashes }) => [
      ...commands.map((words) => `docker ${words.map(quoted).join(' ')} > /dev/null; sleep 1`),
      crashes === undefined ? '' : `lab crash ${crashes} > /dev/null`,
      `sleep ${pause}`,
      ...conditionsOf(stack).map((each) => {
        const wait = `lab wait '${each}' --timeout 2s > /dev/null 2>&1`;
        return `${wait} && sleep 1 && ${wait} && is=yes || is=no; echo "> ${name}, ${each}: $is"`;
      }),
    ])
    .join('\n');
}

function answersIn(output: string): readonly string[] {
  return output.split('\n').flatMap((line) => (line.startsWith('> ') ? line.slice(2) : []));
}

async function inProject(stack: readonly Service[]): Promise<string> {
  const folder = folderWith({
    'shop.yml': stackFile(stack),
    'swarmlab.yml': 'stacks: { shop: shop.yml }\nmanagers: 1\nworkers: 1\nproperties: [has quorum]\n',
    'steps.sh': scriptOf(stack),
  });
  const { out, err } = await inProcess(['run', 'steps.sh', '--project', '.'], folder);
  return `${out}\n${err}`;
}

async function inScript(stack: readonly Service[]): Promise<readonly string[]> {
  const setup =
    'lab cluster --managers 1 --workers 1; echo x | docker secret create pw -; docker stack deploy -d -c shop.yml shop';
  const { out } = await runWith(`${setup}\n${scriptOf(stack)}`, { 'shop.yml': stackFile(stack) });
  return answersIn(out);
}

function inLab(stack: readonly Service[]): readonly string[] {
  const lab = createLab({ managers: 1, workers: 1 });
  lab.docker('secret create pw -', { stdin: 'x' });
  lab.docker('network create -d overlay shop');
  for (const [i, service] of stack.entries()) lab.docker(createWords(service, i));
  const holds = (condition: string): boolean => {
    try {
      lab.until(condition, '2s');
      lab.wait('1s');
      lab.until(condition, '2s');
      return true;
    } catch {
      return false;
    }
  };
  return stepsOf(stack).flatMap(({ name, commands, crashes }) => {
    for (const words of commands) {
      lab.docker(words);
      lab.wait('1s');
    }
    if (crashes !== undefined) lab.crash(crashes);
    lab.wait(`${pause}s`);
    return conditionsOf(stack).map((each) => `${name}, ${each}: ${holds(each) ? 'yes' : 'no'}`);
  });
}

test.for(caseSeeds(3, 30))('a project, a script and a lab agree on stack %i', inBothTiers, async (seed) => {
  const [stack = []] = fc.sample(stacks, { seed, numRuns: 1, unbiased: true });
  const script = await inScript(stack);
  expect(script).toHaveLength(3 * conditionsOf(stack).length);
  expect(inLab(stack), JSON.stringify(stack)).toEqual(script);

  // A project describes a swarm that may have run before. If a server starts only with data, the project assumes that
  // its volume has some, and says so.
  const report = await inProject(stack);
  const conditions = report.replace(/\s+/g, ' ');
  const isCertain = (answer: string): boolean =>
    !conditions.includes(`v${/shop_s(\d)/.exec(answer)?.[1]} already has the data`);
  expect(answersIn(report).filter(isCertain), JSON.stringify(stack)).toEqual(script.filter(isCertain));
});
