// The same fix is tested for each kind of workload, and printed in its form. Reports name the setting that decided.

import { expect, test } from 'vitest';
import type { Lab } from '../../../src/index.ts';
import { plans } from '../../../src/testing.ts';
import { inProcessWith } from '../../apps/cli/in-process.ts';
import { libraryWith } from '../../support/brief-library.ts';
import { inFullRun } from '../../support/tiers.ts';
import { folderWith } from '../project/folders.ts';
import { unwrapped } from '../report/unwrapped.ts';

const inProcess = inProcessWith('fix');
const { assertScenario, holds } = libraryWith('fix');

const reportOf = (script: (lab: Lab) => void, options = {}) =>
  assertScenario(script, { seeds: [1], ...options }).then(
    () => 'passed',
    (error) => unwrapped(error.message),
  );

test(
  'a stack with a volume for its logs gets a second replica, tested in the search',
  inFullRun,
  async () => {
    const folder = folderWith({
      'stack.yml':
        'services: {web: {image: nginx, volumes: ["logs:/var/log/nginx"], deploy: {placement: {constraints: [node.role==worker]}}}}\nvolumes: {logs: {}}',
    });
    const flags =
      '--name site --seeds 1 --processes 1 --fault-kinds crash --targets workers --concurrent 1'.split(' ');
    const { out } = await inProcess([
      'campaign',
      `${folder}/stack.yml`,
      ...flags,
      '--property',
      'site_web.running >= 1 within 10s',
    ]);
    expect(unwrapped(out)).toContain(
      '(deploy: { replicas: 2 }, or --set site_web.replicas=2). Tested in the same campaign.',
    );
  },
);

test('a saved swarm gets a command', async () => {
  const services = [
    {
      Name: 'web',
      TaskTemplate: { ContainerSpec: { Image: 'nginx' } },
      Mode: { Replicated: { Replicas: 1 } },
    },
  ];
  const cluster = { managers: 1, workers: 1, content: { services, placement: { web: ['worker1'] } } };
  const report = await reportOf(
    (lab) => {
      lab.property('web.running >= 1 within 5s');
      lab.crash('worker1');
      lab.wait('1m');
    },
    { cluster },
  );
  expect(report).toContain('(docker service scale web=2). Tested in this run only.');
});

test('a typed call gets options, and the parallelism is named', async () => {
  const report = await reportOf((lab) => {
    lab.service.create('web', { image: 'web:1', replicas: 3, update: { parallelism: 0 } });
    lab.untilConverged();
    lab.property('web.running >= 1');
    lab.service.update('web', { image: 'web:2' });
    lab.untilUpdate('web', 'completed');
  });
  expect(report).toMatch(/With parallelism 0, it stops 3 tasks at once.*\(update: { parallelism: 1 }\)/);
});

test('a typed health check has no command, and works as printed', async () => {
  const script = (more: object) => (lab: Lab) => {
    lab.image('web:2', { serves: { after: '20s' } });
    lab.service.create('web', {
      image: 'web:1',
      publish: ['80:80'],
      update: { order: 'start-first' },
      ...more,
    });
    lab.untilConverged();
    lab.property('web responds within 5s');
    lab.service.update('web', { image: 'web:2' });
    lab.wait('1m');
  };
  expect(await reportOf(script({}))).toContain(
    "(health: { interval: '5s', timeout: '5s', startPeriod: '3m' })",
  );
  expect(await reportOf(script({ health: { interval: '5s', timeout: '5s', startPeriod: '3m' } }))).toBe(
    'passed',
  );
});

test('a rollback that never comes names the monitor period', async () => {
  const report = await reportOf((lab) => {
    lab.image('web:2', { exits: { after: '6s', code: 1 } });
    lab.service.create('web', { image: 'web:1', replicas: 3, update: { failureAction: 'rollback' } });
    lab.untilConverged();
    lab.service.update('web', { image: 'web:2' });
    lab.untilUpdate('web', 'rollback_completed');
  });
  expect(report).toMatch(/monitor period of 5s.*monitor: '15s'/);
});

test('a replay uses a worker that was added as its fix', inFullRun, async () => {
  const withWorkers = (workers: number) =>
    holds('web.running >= 3 within 2m').assert(
      plans({
        managers: [3],
        workers: [workers],
        setup: [
          'docker service create --name web --replicas 3 --reserve-memory 5g --constraint node.role==worker nginx',
        ],
        replay: { seed: '1', managers: 3, workers: 3, faults: 'crash worker1 at 0s for 2m' },
      }),
    );
  expect(await withWorkers(3).catch((error) => unwrapped(error.cause.message))).toMatch(
    /Use 4 workers. Tested in this run only/,
  );
  await withWorkers(4);
});

test('further replicas do not crowd out a fix of two changes', inFullRun, async () => {
  const solo = plans({
    managers: [1],
    workers: [2],
    faults: { kinds: ['crash'], targets: ['workers'], concurrent: 1 },
    setup: ['docker service create --name solo --constraint node.role==worker nginx'],
  });
  const error = await holds('solo.running >= 1 within 5s')
    .assert(solo, { numRuns: 3, seed: 1 })
    .catch((each) => each);
  expect(unwrapped(error.cause.message)).toMatch(
    /--replicas 2.*--replicas-max-per-node 1\), which needs a node for each replica\. Tested in the same test\./,
  );
});
