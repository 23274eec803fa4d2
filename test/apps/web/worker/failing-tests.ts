// Generates small tests that are likely to fail, for each command that has a report.

import { stableStream } from '../../../../src/simulation/sim/random.ts';

export interface FailingTest {
  readonly files: Readonly<Record<string, string>>;
  /** The arguments of `swarmlab`. */
  readonly args: readonly string[];
}

type Choose = <T>(...choices: readonly [T, ...T[]]) => T;

/** A single run costs a fraction of a search, so it has more turns. */
const generators = [runTest, toleranceTest, runTest, campaignTest, runTest, stackTest] as const;

/** Consecutive seeds take the commands in turn. */
export function failingTest(seed: number): FailingTest {
  const stream = stableStream(String(seed), 'failing test');
  const choose: Choose = (...choices) => choices[stream.draw(choices.length)] ?? choices[0];
  return (generators[seed % generators.length] ?? runTest)(choose, String(seed));
}

function scriptOf(choose: Choose, ...lastLines: readonly string[]): FailingTest['files'] {
  const replicas = choose(1, 1, 2, 3);
  const placement = choose('node.role==worker', 'node.role==worker', 'node.hostname==worker1');
  const flags = choose('', '', '--restart-delay 20s', '--restart-condition none', '--update-parallelism 0');
  const limit = choose('', ' within 3s', ' within 10s', ' within 10s', ' within 40s');
  const properties = [
    choose(`web.running >= ${replicas}${limit}`, `web responds${limit}`, `converged web${limit}`),
    ...choose<readonly string[]>([], [], ['has quorum within 5s'], ['db keeps its data']),
  ];
  const database =
    'docker service create -q --name db --constraint node.role==worker --mount source=rows,target=/var/lib/postgresql/data -e POSTGRES_PASSWORD=Hidden-1 postgres:17';
  const lines = [
    `lab cluster --managers ${choose(1, 3)} --workers 2`,
    `docker service create -q --name web -p 80:80 --replicas ${replicas} --constraint ${placement} ${flags} nginx`,
    ...(properties.includes('db keeps its data') ? [database] : []),
    ...properties.map((text) => `lab property '${text}'`),
    ...lastLines,
  ];
  return { 'test.sh': `${lines.join('\n')}\n` };
}

const faultKind = (choose: Choose): string =>
  choose('crash', 'crash', 'pause', 'isolate', 'one-way', 'drain', 'reboot', 'daemon-restart');

function runTest(choose: Choose, seed: string): FailingTest {
  const seeds = choose(['--seed', seed], ['--seed', seed, '--keep-going'], ['--seeds', `${seed},1`]);
  if (choose(true, false, false, false)) {
    const update = choose('--image nginx:2', '--constraint-add node.labels.zone==a', '--replicas 0');
    const files = scriptOf(choose, 'lab wait 2s', `docker service update -d ${update} web`, 'lab wait 1m');
    return { files, args: ['run', 'test.sh', ...seeds] };
  }
  const targets = choose('worker1', 'worker1,worker2', 'worker1,worker2');
  const [kind, duration] = [faultKind(choose), choose('10s', '40s', '1m', '1m')];
  const endsByItself = kind === 'reboot' || kind === 'daemon-restart';
  const faults = [
    `${kind} ${targets} at 1s${endsByItself ? '' : ` for ${duration}`}`,
    ...choose<readonly string[]>([], [], ['crash manager1 at 0s for 50s']),
  ];
  return { files: scriptOf(choose), args: ['run', 'test.sh', ...seeds, '--faults', faults.join('; ')] };
}

function campaignTest(choose: Choose, seed: string): FailingTest {
  const faults = ['--fault-kinds', faultKind(choose), '--concurrent', choose('1', '2')];
  return {
    files: scriptOf(choose),
    args: ['campaign', 'test.sh', '--seeds', `${seed}..${seed}`, ...faults, '--bail', '--processes', '1'],
  };
}

function toleranceTest(choose: Choose, seed: string): FailingTest {
  const search = ['--up-to', choose('1', '1', '2'), '--fault', choose('crash', 'pause', 'isolate')];
  return {
    files: scriptOf(choose),
    args: ['tolerance', 'test.sh', '--seeds', `${seed}..${seed}`, ...search, '--processes', '1'],
  };
}

function stackTest(choose: Choose): FailingTest {
  const pinned = 'placement: { constraints: [node.hostname == worker1] }';
  const web = choose(
    'deploy: { replicas: 2 }',
    "volumes: ['rows:/var/www/html'], deploy: { replicas: 2 }",
    `deploy: { ${pinned} }`,
    'deploy: { restart_policy: { condition: on-failure, max_attempts: 3 } }',
    'deploy: { replicas: 4, placement: { max_replicas_per_node: 1 } }',
  );
  const db = choose(
    '',
    "volumes: ['data:/var/lib/mysql']",
    `volumes: ['data:/var/lib/mysql'], deploy: { ${pinned}, update_config: { order: start-first } }`,
  );
  const stack = `services:
  web: { image: 'wordpress:6.5', ports: ['8080:80'], ${web} }
  db: { image: 'mysql:8.0', environment: [MYSQL_ROOT_PASSWORD=Hidden-1], ${db} }
volumes: { rows: {}, data: {} }
`;
  const size = choose('managers: 1\nworkers: 2\n', 'managers: 2\nworkers: 1\n');
  return { files: { 'site.yml': stack, 'swarmlab.yml': size }, args: ['check', 'site.yml'] };
}
