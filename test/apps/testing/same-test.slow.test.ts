// A test means the same, however it was written.

import { writeFileSync } from 'node:fs';
import fc from 'fast-check';
import { startSwarm } from 'swarmlab/server';
import { type Lab, type PlanOptions, plans, type SystemOptions, type TestPlan } from 'swarmlab/testing';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { readPlan } from '../../../src/lab/session/plan/read.ts';
import { assertScenario, holds, tolerance } from '../../support/brief-library.ts';
import { inBothTiers, inFullRun, tierItems } from '../../support/tiers.ts';
import { errorOf, inFolderWith } from './folder.ts';

inFolderWith({
  'shop.yml': `services:
  web: { image: example/web:1, ports: ["80:80"], environment: { DB_HOST: db } }
  db:
    image: postgres:16
    environment: { POSTGRES_PASSWORD: x }
    deploy: { placement: { constraints: [node.hostname==worker1] } }
`,
  'site.yml': 'services: { web: { image: "nginx:$SITE_TAG" } }',
  'large.yml':
    'services: { db: { image: nginx, deploy: { resources: { reservations: { memory: 512G } } } } }',
  'site.env': 'SITE_TAG=1.27\n',
  'own.sh': 'lab cluster --managers 1 --workers 0\ndocker service create --name web nginx\n',
  'begin.sh': 'lab faults begin\nsleep 10\n',
});

const cluster = { managers: 1, workers: 1 };
const once = { numRuns: 1, seed: 1, endOnFailure: true };
const oneCrash = { kinds: ['crash'], concurrent: 1, rounds: 1 } as const;
const web = 'docker service create --name web nginx';
const pinned = 'docker service create --name db --constraint node.hostname==worker4 nginx';

describe('a plan', () => {
  test.each<PlanOptions>(
    tierItems<PlanOptions>([{}, { setup: ['true'] }, { setup: (lab) => lab.wait('1s') }]),
  )('of a stack file has its needs, with %o', inBothTiers, async (more) => {
    const faults = { kinds: ['crash'], targets: ['worker1'], rounds: 1 } as const;
    const property = holds('shop_web responds within 1m');
    await errorOf(property.assert(plans({ file: 'shop.yml', cluster, faults, ...more }), once));
    expect(property.verdict).toBe('violated');
  });

  test.each<[string, string[], (plan: TestPlan) => TestPlan]>(
    tierItems<[string, string[], (plan: TestPlan) => TestPlan]>([
      ['a copy', [pinned], (plan) => JSON.parse(JSON.stringify(plan))],
      [
        'a line that is added',
        [],
        (plan) => ({ ...plan, lines: [{ at: '0s', type: pinned }, ...plan.lines] }),
      ],
    ]),
  )('meets the obligations of %s', inBothTiers, async (_, setup, change) => {
    const swarms = plans({ managers: [1], workers: [5], setup, faults: oneCrash }).map(change);
    await expect(holds('db.running >= 1 within 1m').assert(swarms, once)).rejects.toThrow('swarmlab chose');
  });

  test('is the one that fast-check generates from the seed', async () => {
    const seeds = new Set<string>();
    const swarms = plans({ cluster, setup: (lab) => seeds.add(lab.seed) });
    const parameters = { seed: 1, numRuns: 3 };
    await holds().assert(swarms, parameters);
    expect([...seeds]).toEqual(fc.sample(swarms, parameters).map(({ seed }) => seed));
  });

  test('opens as a file', inBothTiers, () => {
    const [plan] = fc.sample(plans({ setup: [web] }), once);
    expect(readPlan(JSON.stringify({ ...plan, chainedValues: ['3'] })).lines).toEqual(plan?.lines);
  });

  test('gets its faults where a script of its setup begins them', async () => {
    const setup = [pinned.replace('worker4', 'worker1'), 'bash begin.sh', "lab expect 'db.running = 1'"];
    const swarms = plans({ cluster, setup, faults: { kinds: ['pause'] } });
    const error = await errorOf(holds().assert(swarms, { ...once, numRuns: 20 }));
    expect(error.message).toMatch(/^Property failed after \d+ tests/);
    expect(error.stack).not.toMatch(/Hint:|^ +at /m);
    expect(String(error.cause)).toContain('lab expect');
  });
});

describe('a value of the user', () => {
  const withDelay = (minutes: number, more: PlanOptions = {}) =>
    plans({
      cluster,
      faults: { kinds: ['kill'], rounds: 1 },
      setup: (lab: Lab): void => {
        lab.service.create('web', {
          image: 'nginx',
          constraints: ['node.role==worker'],
          restart: { delay: `${minutes}m` },
        });
        lab.untilConverged();
      },
      ...more,
    });

  test('is shrunk, shown and replayed', async () => {
    const property = holds('web.running >= 1 within 150s');
    const error = await errorOf(property.assert(fc.noBias(fc.nat(40)).chain(withDelay), { seed: 1 }));
    expect(error.message).toMatch(/Counterexample: \[3, generated faults\]\nShrunk [1-9]/);
    expect(String(error.cause)).toContain('fc.constant(3)');
    const pasted = new Function(`return { ${/replay: .*/.exec(String(error.cause))} }`)();
    const again = await errorOf(
      property.assert(
        fc.constant(3).chain((n) => withDelay(n, pasted)),
        once,
      ),
    );
    expect(String(again.cause)).toBe(String(error.cause));
  });

  test("reaches the user's reporter, with the report", async () => {
    const reporter = vi.fn();
    const swarms = fc.constant(9).chain(withDelay);
    await errorOf(holds('web.running >= 1 within 150s').assert(swarms, { ...once, reporter }));
    expect(reporter.mock.lastCall?.[0]).toMatchObject({
      counterexample: [{ chainedValues: ['9'] }],
      errorInstance: { message: expect.stringContaining('replay: {') },
    });
  });

  test('is shrunk under the same faults', async () => {
    const seeds = new Set<string>();
    const setup = (lab: Lab): void => lab.expect('it fails', seeds.add(lab.seed).size === 0);
    const swarms = fc.noBias(fc.nat()).chain(() => plans({ cluster, setup }));
    await expect(holds().assert(swarms, { seed: 1 })).rejects.toThrow('Shrunk 1 time');
    expect(seeds.size).toBe(1);
  });

  test('is shrunk if only an obligation fails', async () => {
    const swarms = fc.noBias(fc.integer({ min: 1, max: 9 })).chain((replicas) => {
      const setup = [pinned.replace('nginx', `--replicas ${replicas} nginx`)];
      return plans({ managers: [1], workers: [5], setup, faults: oneCrash });
    });
    await expect(holds('db.running >= 1 within 1m').assert(swarms, once)).rejects.toThrow(
      /swarmlab chose.*\[1, /s,
    );
  });
});

type FrontEnd = (
  script: (lab: Lab) => void,
  options: SystemOptions,
  signal?: AbortSignal,
) => Promise<unknown>;

const searches: Record<string, FrontEnd> = {
  assertScenario: (script, options, signal) =>
    assertScenario({ title: 't', script }, { ...options, seeds: [1, 2], signal }),
  plans: async (setup, options, signal) =>
    holds('all converged').assert(plans({ ...options, setup }), { ...once, signal }),
  tolerance: (script, options, signal) =>
    tolerance({ title: 't', script }, { ...options, upTo: 1, seeds: [1], signal }),
};

const served: FrontEnd = async (script, options) => {
  const { engine = '28' } = options;
  const swarm = await startSwarm({ ...options, engine });
  onTestFinished(async () => void (await swarm.close()));
  await swarm.reset();
  script(swarm.lab);
};

describe.each(Object.entries({ ...searches, startSwarm: served }))('%s', (_, run) => {
  test.each(
    tierItems([
      [{}, ''],
      [{ project: 'site.yml', name: 'blog', envFile: ['site.env'] }, 'blog_web nginx:1.27'],
    ]),
  )('uses the cluster, the engine and %j', inBothTiers, async (options, services) => {
    const seen = new Set<string>();
    const script = (lab: Lab): void => {
      const version = lab.docker('version -f {{.Server.Version}}').slice(0, 2);
      seen.add(
        [lab.nodes().length, version, lab.docker("service ls --format '{{.Name}} {{.Image}}'")].join(),
      );
      lab.docker(web);
    };
    await run(script, { ...options, cluster, engine: '29' });
    // The search for a fix also tries more managers.
    expect([...seen].filter((each) => !each.startsWith('4,29,'))).toEqual([`2,29,${services}`]);
  });

  test('uses the machines of an exported swarm', async () => {
    const save = (lab: Lab): void => {
      lab.docker('node update --label-add disk=ssd worker1');
      writeFileSync('swarm.json', lab.docker('node inspect manager1 worker1'));
    };
    await assertScenario({ title: 'export', cluster, script: save });
    const seen = new Set<string>();
    const script = (lab: Lab): void => {
      for (const { name, labels } of lab.nodes()) seen.add(`${name} ${labels.get('disk') ?? 'none'}`);
    };
    await run(script, { project: 'site.yml', envFile: ['site.env'], swarm: 'swarm.json' });
    expect([...seen]).toEqual(['manager1 none', 'worker1 ssd']);
  });

  test('refuses an option that it would ignore', async () => {
    await expect(run(() => {}, { envFile: ['site.env'] })).rejects.toThrow('envFile needs `project`');
  });
});

test.each(Object.entries(searches))('%s lets the event loop run, and ends at a signal', async (_, run) => {
  const [controller, reason] = [new AbortController(), new Error('enough')];
  const script = (lab: Lab): void => {
    lab.docker(web);
    setImmediate(() => controller.abort(reason));
  };
  await expect(run(script, { cluster }, controller.signal)).rejects.toBe(reason);
});

test('a cluster that is not used is said', async () => {
  const scenario = { title: 't', cluster, script: () => {} };
  await expect(assertScenario(scenario, { project: 'site.yml', failOn: 'caveat' })).rejects.toThrow(
    'differs from its `cluster`',
  );
  await expect(tolerance('own.sh', { cluster })).rejects.toThrow('a swarm of its own');
});

test('a failure names the guessed size of the machines', inFullRun, async () => {
  const properties = ['eventually large_db.running = 0'];
  await expect(assertScenario('large.yml', { properties })).rejects.toThrow(/assumed .*machine/);
});

test('tolerance prints its caveats', async () => {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  await tolerance('site.yml', { cluster, upTo: 1, seeds: [1] });
  expect(write.mock.calls.join()).toContain('SITE_TAG');
});

test('an async script or setup neither compiles nor runs', async () => {
  // @ts-expect-error
  await expect(assertScenario({ title: 't', cluster, script: async () => {} })).rejects.toThrow('async');
  // @ts-expect-error
  await expect(tolerance({ title: 't', cluster, script: async () => {} })).rejects.toThrow('async');
  // @ts-expect-error
  const swarms = plans({ cluster, setup: async (lab) => lab.wait('1s') });
  expect(String((await errorOf(holds().assert(swarms, once))).cause)).toContain('async');
  await assertScenario({ title: 't', cluster, script: (lab): unknown => lab.leader() });
  await assertScenario({ title: 't', cluster, script: (lab) => JSON.parse(lab.seed) });
});
