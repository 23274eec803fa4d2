// What a test shows: one shrunk counterexample, its page, and its progress.

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import fc from 'fast-check';
import { type Lab, type LabProperty, type PlanOptions, planOf, plans, toleranceText } from 'swarmlab/testing';
import { expect, onTestFinished, test, vi } from 'vitest';
import { assertScenario, holds, tolerance } from '../../support/brief-library.ts';
import { runScript } from '../../support/run-script.ts';
import { cases, inBothTiers, inFullRun, tierItems } from '../../support/tiers.ts';
import { errorOf, inFolderWith } from './folder.ts';

const writer = 'docker service create --name writer --constraint node.role==worker writer:1';
inFolderWith({
  'writer.sh': `${writer}\n`,
  'own-swarm.sh': `lab cluster --managers 1 --workers 3\n${writer}\n`,
  'app.yml': 'services: { web: { image: nginx, environment: { TOKEN: "$TOKEN" } } }',
  'twice.sh': 'set -e; docker network create -d overlay back\ndocker network create -d overlay back\n',
  'app.env': 'TOKEN=s3cr3t-t0ken-value\n',
});

const setup = (lab: Lab): void => void lab.docker(writer);
const cluster = { managers: 1, workers: 2 };
const faults = { kinds: ['isolate'], targets: ['workers'], concurrent: 1, rounds: 1 } as const;
const pageOf = (report: string) =>
  readFileSync(fileURLToPath(/file:\S+\.html/.exec(report)?.[0] ?? ''), 'utf8');
const reportOf =
  (...given: (string | LabProperty)[]) =>
  async (options: PlanOptions) =>
    String((await errorOf(holds(...given).assert(plans(options), { seed: 2, numRuns: 3 }))).cause);

test.each<[string, PlanOptions]>(
  tierItems<[string, PlanOptions]>(
    [
      ['lines', { setup: [writer], faults: { kinds: ['isolate'], rounds: 1 } }],
      ['a function', { setup, faults }],
      ['a script', { file: 'writer.sh', faults }],
    ],
    { inGate: (_, i) => i === 1 },
  ),
)(
  'a setup of %s is shrunk to the smallest swarm, and has a page and a replay',
  inBothTiers,
  async (_, options) => {
    const run = reportOf('writer.running <= 1');
    const managers = cases(1, 3);
    const sizes = { managers: [managers], workers: cases([4, 3, 2], [6, 5, 4, 2]) };
    const report = await run({ ...options, ...sizes });
    expect(report).toMatch(
      new RegExp(
        `replay: { seed: '\\d+', managers: ${managers}, workers: 2, faults: 'cut worker\\d at \\w+ for \\w+' }`,
      ),
    );
    expect(pageOf(report)).toMatch(/writer\.running &#60;= 1.*The timeline as text/s);
    const pasted = new Function(`return { ${/replay: .*/.exec(report)} }`)();
    expect((await run({ ...options, ...sizes, ...pasted })).split('\n')[0]).toBe(report.split('\n')[0]);
  },
);

test('a smaller swarm gets no faults beyond a minority of its managers', inFullRun, async () => {
  const run = reportOf({
    name: 'at most one is off',
    when: 'always',
    holds: (lab) => lab.status().machines.length - lab.managers().length < 2,
  });
  expect(
    await run({ managers: [5, 3], workers: [0], faults: { kinds: ['crash'] }, setup: () => {} }),
  ).toContain('managers: 5');
});

test('an upper bound in TypeScript has the cause of the built-in one', async () => {
  const run = reportOf({
    name: 'one writer',
    when: 'always',
    holds: (lab) => lab.alive('writer').length <= 1,
  });
  expect(await run({ cluster, setup, faults })).toMatch(
    /the old writer\.1 (still runs|has not stopped yet) on worker\d/,
  );
});

test('lines that a user adds after the faults run after them', async () => {
  const check = { at: '0s', type: "lab story | grep -q 'loses power'" };
  const swarms = plans({ cluster, setup: [writer], faults: { kinds: ['crash'] } });
  for (const plan of fc.sample(swarms, { seed: 1, numRuns: 1 })) {
    await holds('all converged')({ ...plan, lines: [...plan.lines, check] });
    await expect(holds('all converged')({ ...plan, lines: [check, ...plan.lines] })).rejects.toThrow('grep');
  }
});

test('a counterexample is kept in a file, and found again although no fault is generated for it', async () => {
  const run = reportOf('writer.running <= 1');
  const options = { cluster, setup, regressions: 'kept.json' };
  expect(await run({ ...options, faults })).toMatch(/kept +in kept.json/);
  const kept = readFileSync('kept.json', 'utf8');
  expect(JSON.parse(kept).counterexamples).toMatchObject([
    { faults: expect.stringMatching(/^cut /), workers: 2 },
  ]);
  expect(await run({ ...options, faults: { kinds: ['clock'] } })).toContain("faults: 'cut ");
  expect(readFileSync('kept.json', 'utf8')).toBe(kept);
});

test.each([[setup], ['writer.sh'], [{ title: 'A writer', script: setup }]])(
  'assertScenario and tolerance take %o, and name a page',
  async (target) => {
    const properties = ['writer.running >= 1'];
    await assertScenario(target, { cluster, properties });
    const error = await errorOf(
      assertScenario(target, { cluster, properties, faults: 'crash workers for 1m' }),
    );
    expect(pageOf(error.message)).toContain('The timeline as text');
    const report = await tolerance(target, { cluster, properties, upTo: 1, seeds: [1] });
    expect(pageOf(toleranceText(report))).toContain('The timeline as text');
  },
);

test('a script that fails shows its error', async () => {
  await expect(assertScenario('twice.sh', { cluster })).rejects.toThrow(/^.*line 2.*already exists/);
});

test('a page hides the values of variables', async () => {
  const script = (lab: Lab) => lab.docker('service update -q --label-add token=s3cr3t-t0ken-value app_web');
  const options = { project: 'app.yml', envFile: ['app.env'], properties: ['app_web.running >= 1'] };
  const page = pageOf(
    (await errorOf(assertScenario(script, { ...options, faults: 'kill app_web' }))).message,
  );
  expect(page).toContain('--label-add token=');
  expect(page).not.toContain('s3cr3t');
});

test.each([
  [0, []],
  [3_000, ['swarmlab: slow: 2 of 6 seeds (6 s so far)\n']],
  [12_000, ['swarmlab: slow: 1 of 6 seeds (12 s so far)\n', 'swarmlab: slow: 4 of 6 seeds (48 s so far)\n']],
])('a test whose runs take %i ms prints %j', async (milliseconds, lines) => {
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now);
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => void [clock, write].map((spy) => spy.mockRestore()));
  const slow = (lab: Lab): void => {
    now += milliseconds;
    lab.expect('leader');
  };
  await assertScenario(slow, { cluster, seeds: [1, 2, 3, 4, 5, 6] });
  expect(write.mock.calls.flat()).toEqual(lines);
});

test('a limit in words is a mistake in the duration', () => {
  expect(() => holds('web.running >= 1 within 2 minutes')).toThrow('within DURATION, such as 30s');
});

test('a plan that a user has written is saved as a script, with the files that it reads', async () => {
  const plan = planOf(cluster, 1, [
    'docker stack deploy -c app.yml app',
    'lab wait converged',
    'lab crash manager1 worker1 worker2',
  ]);
  const { message } = await errorOf(holds('app_web.running >= 1')(plan));
  let err = '';
  const [, script = ''] = /npx swarmlab run (\S+)$/.exec(message) ?? [];
  await runScript(script, { seed: '1', out: () => {}, err: (text) => (err += text) });
  expect(err).toContain('"app_web.running >= 1" is violated');
});

test('a replay has the size of the swarm that the script makes', inFullRun, async () => {
  const run = reportOf('writer.running <= 1');
  const report = await run({ file: 'own-swarm.sh', faults });
  const [, seed = '', schedule = ''] =
    /replay: \{ seed: '(\d+)', managers: 1, workers: 3, faults: '(.*)' \}/.exec(report) ?? [];
  expect(schedule, report).not.toBe('');
  const replay = { seed, managers: 1, workers: 3, faults: schedule };
  expect(await run({ file: 'own-swarm.sh', replay })).toContain(`faults: '${schedule}'`);
});
