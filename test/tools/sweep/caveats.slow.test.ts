// Every front end has the same caveats, and fails for them in the same way.

import { expect, test } from 'vitest';
import { stackCommand } from '../../../src/apps/cli/check/stack.ts';
import { plans, type Scenario } from '../../../src/testing.ts';
import { captured } from '../../apps/cli/captured.ts';
import { assertScenario, holds, tolerance } from '../../support/brief-library.ts';
import { commandsOnScripts } from './commands.ts';

const { run, campaign, search, write } = commandsOnScripts();
const property = 'has quorum within 1m';
const script = [
  'lab cluster --managers 3 --workers 0',
  'tc qdisc show 2>/dev/null || true',
  `lab property '${property}'`,
];
const entry = '  - { caveat: unsimulated-command, subject: "tc", reason: "" }';
const failOn = 'caveat';

/** The lines of a report under `accept:`, with a reason. */
function pasted(text: string): readonly string[] {
  const lines = text.split('\n').filter((line) => /^accept:$|^ {2}- \{ caveat/.test(line));
  return lines.map((line) => line.replace('reason: ""', 'reason: known'));
}

test.each([
  ['run', (flags: object) => run(script, flags)],
  ['run --seeds', (flags: object) => run(script, { seeds: ['1', '2'], ...flags })],
  [
    'campaign',
    (flags: object) => campaign(script, { seeds: ['1'], faultKinds: ['crash'], rounds: 1, ...flags }),
  ],
  ['tolerance', (flags: object) => search(script, flags)],
])(
  '%s fails on a caveat until its lines are pasted, and names an entry that is left over',
  async (_, command) => {
    write('swarmlab.yml', 'accept: [{ caveat: unsimulated-command, subject: rsync, reason: another }]');
    const open = await command({ failOn });
    expect(open.code).toBe(1);
    expect(open.text).toMatch(/(?:; |have )\d caveats?\.?$/m);
    expect(open.text).toContain(`accept:\n${entry}`);
    expect(open.text).toContain(
      '{ caveat: unsimulated-command, subject: "rsync" } under accept: no longer applies',
    );
    write('swarmlab.yml', ...pasted(open.text));
    const accepted = await command({ failOn, json: true });
    expect(accepted.code).toBe(0);
    expect(accepted.text).not.toMatch(/Not simulated|no longer applies/);
    expect(accepted.out).toMatch(/"caveats":\[\{"id":"unsimulated-command",[^}]*"accepted":"known"/);
  },
);

test('the stack check fails on a guess until it is accepted', async () => {
  const file = write('stack.yml', 'services:', '  app: { image: example/app:1, deploy: { replicas: 2 } }');
  const settings = ['managers: 1', 'workers: 1', 'images: { example/app: { releases_work: true } }'];
  write('swarmlab.yml', ...settings);
  const open = await captured(() => stackCommand([file], { failOn }));
  expect(open.code).toBe(1);
  expect(open.out).toContain('incomplete, because not every caveat is accepted');
  expect(pasted(open.err)).toEqual(['accept:', '  - { caveat: startup-time, reason: known }']);
  write('swarmlab.yml', ...settings, ...pasted(open.err));
  const accepted = await captured(() => stackCommand([file], { failOn }));
  expect(accepted.code).toBe(0);
  expect(accepted.out).toContain('1 accepted caveat.');
});

test.each([
  [entry, 'needs a reason'],
  ['  - { caveat: startup-time, service: web, reason: known }', 'accepts a caveat, which has no service'],
])('the entry %s is refused only where the verdict depends on it', async (line, message) => {
  write('swarmlab.yml', 'accept:', line);
  expect(await run(script, { failOn })).toMatchObject({ code: 1, text: expect.stringContaining(message) });
  expect((await run(script)).code).toBe(0);
});

test('a pass has its tightest property, and the table of faults only with --verbose', async () => {
  const limits = ['2m', '3m', '4m', '1m'].map((limit) => `lab property 'has quorum within ${limit}'`);
  const lines = ['lab cluster --managers 3 --workers 0', ...limits];
  const flags = { seeds: ['1'], targets: ['leader'], faultKinds: ['crash'], rounds: 1 };
  const { out } = await campaign(lines, { ...flags, verbose: false });
  expect(out).toMatch(/held +has quorum within 1m \(slowest recovery [\d.]+s\)\n/);
  expect(out).not.toMatch(/within 4m|Faults by machine/);
  expect((await campaign(lines, { ...flags, verbose: true })).out).toMatch(
    /within 4m: held.*Faults by machine.*Outside this campaign/s,
  );
});

const scenario: Scenario = {
  title: 'searches',
  cluster: { managers: 3 },
  script: (lab) => void lab.rejection(() => lab.docker('search x')),
};
const accept = [{ caveat: 'unsimulated-command', reason: 'known' }];

test.each([
  ['assertScenario', (options: object) => assertScenario(scenario, options)],
  [
    'tolerance',
    (options: object) => tolerance(scenario, { properties: [property], upTo: 1, seeds: [1], ...options }),
  ],
  [
    'holds',
    (options: object) =>
      holds(property, options).assert(
        plans({ managers: [3], workers: [0], setup: scenario.script, faults: { kinds: ['crash'] } }),
        { seed: 1, numRuns: 5 },
      ),
  ],
])('%s has the options strict, failOn and accept', async (_, call) => {
  await expect(call({ strict: true })).rejects.toThrow('docker search: not simulated');
  await expect(call({ failOn })).rejects.toThrow(
    '- { caveat: unsimulated-command, subject: "docker", reason: "" }',
  );
  await captured(async () => {
    await call({ failOn, accept });
    return 0;
  });
});

test('the summary of `holds` has the caveats', async () => {
  const predicate = holds(property);
  await captured(async () => {
    await predicate.assert(plans({ managers: [3], workers: [0], setup: scenario.script }), {
      seed: 1,
      numRuns: 5,
    });
    return 0;
  });
  expect(predicate.summary).toContain('Not simulated:\n  docker search: not simulated');
  expect(predicate.caveats).toMatchObject([{ id: 'unsimulated-command', subject: 'docker' }]);
});
