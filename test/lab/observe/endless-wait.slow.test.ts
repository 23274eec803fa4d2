// A command that can never end fails soon, and every other command ends as it would have.

import { describe, expect, test } from 'vitest';
import { createLab } from '../../../src/index.ts';
import { fromSchedule } from '../../../src/lab/session/faults/injector.ts';
import { parseSchedule } from '../../../src/lab/session/faults/schedule.ts';
import { minute } from '../../../src/simulation/model/duration.ts';
import { planWorkload } from '../../../src/tools/run/plan-workload.ts';
import { scriptWorkload } from '../../../src/tools/run/script-workload.ts';
import { runTest, type Test } from '../../../src/tools/run/test.ts';
import { inBothTiers, tierItems } from '../../support/tiers.ts';
import { longWait, scriptOf } from './long-waits.ts';

const cluster = { managers: 1, workers: 2 };
const create = 'docker service create -q --name app';

async function outcomeOf(test: Omit<Test, 'seed'>) {
  const { failure, error, session, workloadEnd } = await runTest(
    { ...test, seed: '1' },
    { hasStory: false, isOverdue: ({ swarm }) => swarm.world.now > 60 * minute },
  );
  if (error !== undefined) throw error;
  return { message: failure?.message, exitCode: failure?.exitCode ?? 0, time: workloadEnd, session };
}

function run(text: string, faults?: string) {
  return outcomeOf({
    workload: scriptWorkload({ file: 'a.sh', text, cluster }, () => {}),
    faults: faults === undefined ? undefined : fromSchedule(parseSchedule('faults', faults)),
  });
}

const stack = `echo 'services: {app: {image: "app:1"}, db: {image: postgres}}' > s.yml`;

test.each([
  [`lab image app:1 --exit 1 --after 1s; ${create} --replicas 3 app:1`, 'non-zero exit (1)'],
  [`${create} postgres`, 'POSTGRES_PASSWORD'],
  [`${create} --mode global -p 80:80 alpine`, 'exiting with code 0'],
  [`lab link manager1 worker1 --loss 10; lab image app:1 --missing; ${create} app:1`, 'No such image'],
  [`${create} --mount type=bind,source=/absent,target=/data nginx`, 'bind source /absent'],
  [`lab image app:1 --unhealthy; ${create} app:1`, 'health check'],
  [`${create} --mode replicated-job alpine false`, 'non-zero exit (1)'],
  [`${create} --restart-max-attempts 2 alpine false`, 'restart policy'],
  [`${create} --reserve-memory 99G nginx`, 'insufficient resources'],
  [`${create} --replicas 4 --replicas-max-per-node 1 alpine sleep 60`, 'max replicas'],
  [`${create} nginx; docker service update -q --constraint-add node.labels.a==b app`, 'node.labels.a==b'],
  [`${create} --replicas 0 alpine; docker service scale app=2`, 'exiting with code 0'],
  [
    `${create} -d --constraint node.labels.a==b nginx; docker service update -q --constraint-rm node.labels.a==b app; docker service rollback app`,
    'node.labels.a==b',
  ],
  [`${stack}; lab image app:1 --needs db:5432; docker stack deploy --detach=false -c s.yml s`, 'exit'],
  [`${create} alpine | cat & docker service create -q --name db postgres & wait`, 'POSTGRES_PASSWORD'],
  ['docker run nginx', 'add --detach'],
])('%s is stopped within five minutes, with its cause', async (script, cause) => {
  const { message, time } = await run(script);
  expect(message).toContain('can never end');
  expect(message).toContain(cause);
  expect(time).toBeLessThan(5 * minute);
});

test('a well-known server does not start if it is asked for its version', async () => {
  const { exitCode, time, session } = await run('docker run mysql:8 --version');
  expect([exitCode > 0, time < minute]).toEqual([true, true]);
  expect(JSON.stringify(session.notSimulated.member)).toContain('--version');
});

test('the last line of a plan is stopped', async () => {
  const lines = [{ at: '0s', type: `${create} postgres` }];
  const workload = planWorkload({ swarmlab: 'plan', version: 1, seed: '1', cluster, lines });
  expect((await outcomeOf({ workload })).message).toMatch(/can never end.*POSTGRES_PASSWORD/);
});

test('a lab gives up a command, unless the command has a timeout', () => {
  const lab = createLab(cluster);
  expect(() => lab.docker(`${create} postgres`)).toThrow(/^at 02:.* can never end.*POSTGRES_PASSWORD/);
  expect(() => lab.docker('service scale app=2', { timeout: '5m' })).toThrow(/^at 07:.* timeout of 5m/);
});

test('a command waits for the repair of an injected fault, and is stopped if none will come', async () => {
  const script = `lab faults begin; sleep 1; ${create} --constraint node.hostname==worker1 nginx`;
  const repaired = await run(script, 'crash worker1 at 0s for 10m');
  expect([repaired.message, repaired.time > 10 * minute]).toEqual([undefined, true]);
  expect((await run(script, 'crash worker1 at 0s')).message).toMatch(/can never end.*worker1/);
});

test('a wait is not given up while a background job is between two commands', async () => {
  const { message } =
    await run(`set -e; lab cluster --managers 3 --workers 0; lab crash manager2 manager3; sleep 1m
    (sleep 1m; lab restart manager2) & lab wait leader`);
  expect(message).toBeUndefined();
});

test('a property that the wait violates gets its verdict', async () => {
  const { session } = await run(`${create} nginx; lab property 'app.running >= 1 within 6m'
    docker service update -q --constraint-add node.labels.a==b app`);
  expect(session.properties.failures).toMatchObject([{ property: 'app.running >= 1 within 6m' }]);
});

const seeds = Array.from({ length: 20 }, (_, i) => i + 1);

test.for(tierItems(seeds, { inGate: (seed) => seed <= 6 }))(
  'the long wait of seed %i is not cut short',
  inBothTiers,
  async (seed) => {
    const wait = longWait(seed);
    const [patient, plain] = [await run(scriptOf(wait, '2h')), await run(scriptOf(wait))];
    const hasEnded = patient.time < 60 * minute;
    expect(plain.time === patient.time || !hasEnded, scriptOf(wait)).toBe(true);
  },
);

describe('a wait for convergence without a leader', () => {
  const withoutLeader = (fault: string) =>
    run(`lab cluster --managers 3 --workers 2
      ${create} --constraint node.role==worker nginx
      lab crash manager3; ${fault}
      lab wait to 3m; lab wait converged app`);

  test.each([
    'lab link manager1 manager2 --loss 100',
    'lab link manager1 manager2 --latency 30s',
    'lab link manager1 manager2 --latency 2s; lab clock manager1 --percent 900; lab clock manager2 --percent 900',
    'lab partition manager1 manager2; sleep 1m; lab slow-disk manager1 manager2 --latency 1m; lab heal',
  ])('ends at once after %s', async (fault) => {
    const { message, time, session } = await withoutLeader(fault);
    expect([message, time, session.swarm.leader()]).toEqual([undefined, 3 * minute, undefined]);
  });

  test.each([
    'lab link manager1 manager2 --loss 100; lab wait to 179s; lab link manager1 manager2 --loss 20',
    'lab link manager1 manager2 --loss 100; (lab wait to 4m; lab link manager1 manager2 --loss 0) & true',
  ])('lasts until the election after %s', async (fault) => {
    const { message, time, session } = await withoutLeader(fault);
    expect([message, time > 3 * minute, session.swarm.leader()]).toEqual([
      undefined,
      true,
      expect.any(String),
    ]);
  });
});
