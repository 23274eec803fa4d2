import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { startSwarm } from 'swarmlab/server';
import type { Lab } from 'swarmlab/testing';
import { expect, test } from 'vitest';
import type { Plan } from '../../../src/lab/session/plan/plan.ts';
import { checkTest } from '../../../src/tools/run/check-test.ts';
import { planWorkload } from '../../../src/tools/run/plan-workload.ts';
import { runScenario } from '../../../src/tools/run/scenario.ts';
import { assertScenario } from '../../support/brief-library.ts';
import { captured } from '../cli/captured.ts';
import { errorOf, inFolderWith } from './folder.ts';

const shop = (config: string) => `services:
  web:
    image: nginx:\${TAG:-1.27}
    ports: ["80:80"]
    configs: [site]
    deploy: { replicas: 3 }
configs:
  site: { file: ${config} }
`;

inFolderWith({
  'deploy/shop.yml': shop('site.conf'),
  'deploy/site.conf': 'near',
  'deploy/more.yml': 'services:\n  web:\n    env_file: web.env\n',
  'deploy/web.env': 'MODE=live\n',
  '../shop.yml': shop('../far.conf'),
  '../../far.conf': 'far',
  '../unclear.yml': shop('../twice.conf'),
  '../twice.conf': 'wrong',
  '../../twice.conf': 'right',
});

const scenario = (script: (lab: Lab) => void) => ({
  title: 'Shop',
  cluster: { managers: 1, workers: 1 },
  script,
});

const pinned = scenario((lab) => {
  lab.service.create('db', { image: 'nginx', constraints: ['node.role==worker'] });
  lab.untilConverged();
});

test('a rolling reboot keeps the shop up', async () => {
  await assertScenario(
    {
      title: 'Rolling reboot',
      cluster: { managers: 3, workers: 3 },
      script(lab) {
        lab.stack.deploy('shop', 'deploy/shop.yml');
        lab.untilConverged();
        lab.property('shop_web responds within 20s');
        for (const node of ['worker1', 'worker2']) {
          lab.reboot(node);
          lab.wait('2m');
        }
        expect(lab.running('shop_web')).toHaveLength(3);
      },
    },
    { seeds: [1, 2, 3] },
  );
});

test('it rejects with the error of the script, and adds the seed, the place and the replay', async () => {
  const failing = scenario((lab) => {
    lab.crash('worker1');
    expect([lab.seed]).toEqual(['1']);
  });
  const error = await errorOf(assertScenario(failing, { seeds: [1, 7] }));
  expect(error).toMatchObject({ name: 'AssertionError', actual: ['7'], expected: ['1'] });
  expect(error.message).toMatch(/^expected.*with seed 7.*line \d+ fails.*seeds: \['7'\]/s);
  expect(error.stack).toMatch(/seeds: \['7'\].*assert-scenario\.test\.ts:\d+/s);
  expect((await errorOf(assertScenario(failing, { seeds: ['7'] }))).message).toBe(error.message);
});

test('a typed schedule is the same as its text', async () => {
  const properties = ['db.running >= 1 within 1m'];
  const crash = { kind: 'crash', targets: ['worker1'], at: '5s' } as const;
  await assertScenario(pinned, { properties, faults: [{ ...crash, for: '10s' }] });
  const typed = await errorOf(assertScenario(pinned, { properties, faults: [{ ...crash, for: '2m' }] }));
  const written = await errorOf(assertScenario(pinned, { properties, faults: 'crash worker1 at 5s for 2m' }));
  expect(typed.message).toContain('"db.running >= 1 within 1m" is violated');
  expect(typed.message).toBe(written.message);
});

test.each([
  [{ seed: 1 }, 'did you mean seeds?'],
  [{ seeds: ['1..5'] }, 'not a range'],
  [{ seeds: [] }, 'is empty'],
  [{ faults: [{ kind: 'crsh', targets: ['worker1'] }] }, 'did you mean crash?'],
  [{ faults: [{ kind: 'crash' }] }, 'needs `targets`'],
  [{ faults: [{ kind: 'reboot', targets: ['worker1'], for: '1s' }] }, 'takes no `for`'],
  [{ properties: ['sometimes node worker1 down'] }, 'node worker1 down'],
  [{ properties: ['bd.running >= 1'] }, 'not tested'],
])('the options %j do not pass', async (options, message) => {
  await expect(assertScenario(pinned, Object(options))).rejects.toThrow(message);
});

test('what is not simulated is a warning, or an error if the run is strict', async () => {
  const unknown = scenario((lab) => void lab.rejection(() => lab.docker('plugin ls')));
  const { err } = await captured(() => assertScenario(unknown).then(() => 0));
  expect(err).toContain('Shop: 1 caveat\nNot simulated:\n  docker plugin ls');
  await expect(assertScenario(unknown, { strict: true })).rejects.toThrow('not simulated');
});

test('a stack finds its files outside the current folder, and never guesses between two', async () => {
  const deploying = (file: string, config: string) =>
    assertScenario(
      scenario((lab) => {
        lab.stack.deploy('shop', file);
        lab.untilConverged();
        expect(lab.container('shop_web.1').files.get('/site')).toBe(config);
      }),
    );
  await deploying('../shop.yml', 'far');
  await expect(deploying('../unclear.yml', 'right')).rejects.toThrow('give the absolute path');
  await deploying(resolve('../unclear.yml'), 'right');
  await expect(deploying('shop.yml', '')).rejects.toThrow('open shop.yml: no such file');
});

test('the plan of a scenario has its files, variables, properties and faults', async () => {
  const plans: Plan[] = [];
  const script = (lab: Lab) => {
    lab.stack.deploy('shop', ['deploy/shop.yml', 'deploy/more.yml'], { env: { TAG: '1.29' } });
    lab.untilConverged();
    lab.property('shop_web.running >= 3');
    lab.wait('10s');
    lab.reboot('worker1');
    lab.wait('1m');
  };
  expect(runScenario(scenario(script), { seed: 1, onPlan: (plan) => plans.push(plan) }).passed).toBe(false);
  expect(plans).toHaveLength(1);
  for (const plan of plans) {
    const { broken, run } = await checkTest({ workload: planWorkload(plan), seed: '1' });
    expect(broken).toMatchObject({ property: 'shop_web.running >= 3', verdict: 'violated' });
    expect(run.session.inspector.inspect('shop_web').spec.task.container).toMatchObject({
      image: 'nginx:1.29',
      env: ['MODE=live'],
    });
  }
});

test('a served swarm has the lab object', async () => {
  const swarm = await startSwarm({ managers: 1, workers: 1 });
  const { lab } = swarm;
  const get = (machine: string, path: string) => fetch(swarm.host(machine).replace('tcp', 'http') + path);
  try {
    pinned.script(lab);
    expect(await (await get('manager1', '/services')).json()).toHaveLength(1);
    lab.property('db.running >= 1');
    lab.crash('worker1');
    await expect(get('worker1', '/_ping')).rejects.toThrow();
    await expect(swarm.reset()).rejects.toThrow('is violated');
    expect(lab.service.ls()).toEqual([]);
    await swarm.run('sleep 60 &');
    expect(() => lab.wait('1s')).toThrow('would stand still');
  } finally {
    await swarm.close();
  }
  expect(() => lab.crash('worker1')).toThrow('closed');
});

test('faults that nothing checks are an error', async () => {
  const faults = 'crash worker1';
  await expect(assertScenario(pinned, { faults })).rejects.toThrow('nothing was checked then');
  await assertScenario(
    scenario((lab) => {
      lab.faults.begin();
      lab.until('node worker1 down');
    }),
    { faults },
  );
});

test.each([false, () => {}, ['docker service create nginx']])(
  'a script that returns %o has not done it',
  async (result) => {
    await expect(assertScenario(scenario(() => result))).rejects.toThrow('the script returned');
  },
);

test('a call that comes after the script is an error', async () => {
  let late = () => {};
  await assertScenario(
    scenario((lab) => {
      late = () => lab.crash('worker1');
    }),
  );
  expect(late).toThrow('the script has ended');
});

test('traffic has to be stopped before its world is left', async () => {
  await assertScenario(
    scenario((lab) => {
      lab.fork('before');
      const traffic = lab.traffic({ to: 'worker1:80' });
      expect(() => lab.loadWorld('before')).toThrow('stop it first');
      traffic.stop();
      lab.loadWorld('before');
    }),
  );
});

test('a plan and a script are measured under their own seeds', async () => {
  const lines = [{ at: '10s', type: 'lab crash manager1' }];
  const cluster = { managers: 3, workers: 0 };
  writeFileSync(
    'own-seed.json',
    JSON.stringify({ swarmlab: 'plan', version: 1, seed: '10', seedFormat: 2, cluster, lines }),
  );
  writeFileSync('own-seed.sh', 'lab cluster --managers 1 --workers 0 --seed 10');
  const measure = 'has quorum';
  const expected = [{ seeds: [{ seed: '10' }] }];
  expect(await assertScenario('own-seed.json', { measure })).toMatchObject(expected);
  expect(await assertScenario('own-seed.sh', { measure, seeds: [1, 2] })).toMatchObject(expected);
});
