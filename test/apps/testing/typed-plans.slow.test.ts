// Plans with functions, scenarios and conditions in TypeScript, and their replays.

import fc from 'fast-check';
import { type Lab, type PlanOptions, plans, toleranceText } from 'swarmlab/testing';
import { expect, test } from 'vitest';
import type { LabProperty } from '../../../src/lab/api/custom-property.ts';
import { formatTime } from '../../../src/lab/base/time.ts';
import { holds, tolerance } from '../../support/brief-library.ts';
import { inBothTiers, inFullRun, tierItems } from '../../support/tiers.ts';
import { errorOf, inFolderWith } from './folder.ts';

const create = 'docker service create --name web --replicas 3 nginx';

inFolderWith({
  'pending.sh':
    'docker service create -d --name db --constraint node.labels.disk==ssd nginx\n# add a lab property later\n',
  'own.sh': `lab cluster --managers 1 --workers 1\n${create}\n`,
  'web.sh': `# no lab cluster here\n${create}\n`,
  'web.mjs': `export default { title: 't', cluster: { managers: 1, workers: 1 }, script: (lab) => { lab.docker('${create}'); } };`,
  '../shop.yml': 'services:\n  web:\n    image: nginx\n',
});

const setup = (lab: Lab) => void lab.docker(create);
const scenario = { title: 't', cluster: { managers: 1, workers: 1 }, script: setup };
const few = { numRuns: 1 };
/** The default sizes are larger, and shrinking them takes many runs. */
const small = { managers: [3], workers: [1] };
const crashes = { kinds: ['crash'], rounds: 1 } as const;

async function reportOf(test: Promise<void>) {
  return String((await errorOf(test)).cause);
}

test('a function is a setup', async () => {
  const property = holds('web.running >= 1 within 2m');
  await property.assert(
    plans({
      ...small,
      faults: crashes,
      setup: (lab) => {
        lab.service.create('web', { image: 'nginx', replicas: 3 });
      },
    }),
    few,
  );
  expect(property.verdict).toBe('held');
});

test('a comment does not replace the default property, and a property does', inFullRun, async () => {
  expect(await reportOf(holds().assert(plans({ ...small, file: 'pending.sh' }), few))).toMatch(
    /all converged: violated/,
  );
  const property = holds();
  await property.assert(plans({ ...small, setup: (lab) => lab.property('has quorum within 5m') }), few);
  expect(property.summary).toContain('has quorum');
  expect(property.summary).not.toContain('all converged');
});

test.each<[string, PlanOptions]>(
  tierItems<[string, PlanOptions]>([
    ['lines', { ...small, setup: [create] }],
    [
      'lines beside faults',
      { ...small, setup: [create], faults: { targets: ['workers'], kinds: ['crash'] } },
    ],
    ['a function', { ...small, setup }],
    ['a scenario', { scenario }],
    ['a script', { ...small, file: 'web.sh' }],
    ['a larger scenario file', { file: 'web.mjs', workers: [3] }],
  ]),
)(
  'the replay of a condition in TypeScript fails in the same way, for %s',
  inBothTiers,
  async (_, options) => {
    const property = holds({
      name: 'three run',
      when: 'always',
      holds: (lab) => lab.running('web').length === 3,
    });
    const report = await reportOf(property.assert(plans(options)));
    expect(report).not.toMatch(/npx|reproduces it/);
    const pasted = new Function(`return { ${report.split('\n').at(-1)} }`)();
    const again = await reportOf(property.assert(plans({ ...options, ...pasted }), { numRuns: 1 }));
    expect(report).toMatch(/^Error: three run: violated at/);
    expect(again).toBe(report);
  },
);

test('the replay of a script has its generated swarm, whatever its comments say', async () => {
  expect(await reportOf(holds('web.running >= 3').assert(plans({ ...small, file: 'web.sh' })))).toMatch(
    /manager1 (is without a running engine|restarted).*managers: 3, workers: 1/s,
  );
});

test.each<[PlanOptions, number]>(
  tierItems<[PlanOptions, number]>([
    [{ file: 'web.mjs' }, 2],
    [{ file: 'web.mjs', managers: [5], workers: [6] }, 11],
    [{ scenario }, 2],
    [{ scenario, workers: [4] }, 5],
  ]),
)('%j has %i nodes', inBothTiers, async (options, count) => {
  const property = holds({ name: 'size', when: 'eventually', holds: (lab) => lab.nodes().length === count });
  await property.assert(plans({ ...options, faults: { kinds: ['crash'], concurrent: 1 } }), { numRuns: 1 });
  expect(property.verdict).toBe('held');
});

test('sizes that a script overrides are refused', async () => {
  expect(await reportOf(holds().assert(plans({ file: 'own.sh', managers: [5] })))).toContain(
    'own.sh makes a swarm of its own',
  );
});

test('a stack file may lie outside the current folder', async () => {
  const property = holds('eventually shop_web.running = 1');
  await property.assert(plans({ ...small, file: '../shop.yml', faults: crashes }), few);
  expect(property.verdict).toBe('held');
});

test('a misspelled key of a property is refused', () => {
  expect(() => holds(Object({ name: 'x', when: 'eventually', withn: '1s', holds: () => true }))).toThrow(
    'did you mean within?',
  );
});

test('the error of a setup is the cause of its report', inBothTiers, async () => {
  const thrown = new Error('no');
  const swarms = plans({
    setup: () => {
      throw thrown;
    },
  });
  await expect(Promise.all(fc.sample(swarms, 1).map(holds()))).rejects.toMatchObject({
    message: expect.stringMatching(/typed-plans\.slow\.test\.ts: line \d+ fails without an injected fault/),
    cause: thrown,
  });
});

test.each(tierItems([scenario, 'own.sh']))(
  'a search of %j takes a condition in TypeScript, and its replay fails',
  inBothTiers,
  async (target) => {
    const onWorker: LabProperty = {
      name: 'worker1 works',
      when: 'always',
      within: '30s',
      holds: (lab) => lab.containers('worker1').length > 0,
    };
    const options = { properties: [onWorker], upTo: 1, seeds: [1] };
    const report = await tolerance(target, options);
    expect(report).toMatchObject({ tolerates: 0, minimalFailures: [['worker1']], complete: true });
    expect(toleranceText(report)).not.toMatch(/swarmlab run|--export/);
    const { replay, at = 0 } = report.properties[0]?.counterexamples[0] ?? {};
    const pasted = new Function(`return { ${replay}\n }`)();
    await expect(tolerance(target, { ...options, ...pasted })).rejects.toThrow(
      `at ${formatTime(at)}: the property "worker1 works" is violated`,
    );
  },
);

test('options that would be ignored are refused', async () => {
  const replay = { seed: 1, cluster: { managers: 1 }, lines: [create, 'lab crash manager1'] };
  expect(() => plans({ setup: [`${create}:1.27`], replay })).toThrow('has another setup');
  await expect(holds().assert(plans(), Object({ properties: [] }))).rejects.toThrow('no option properties');
});
