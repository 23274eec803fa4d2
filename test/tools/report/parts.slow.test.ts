// A report is printed as its parts become known, and its short level has only the lines that help its reader.

import process from 'node:process';
import { type Lab, plans } from 'swarmlab/testing';
import { describe, expect, test, vi } from 'vitest';
import { campaignCommand } from '../../../src/apps/cli/campaign/campaign.ts';
import { toleranceCommand } from '../../../src/apps/cli/tolerance.ts';
import { inProcessWith } from '../../apps/cli/in-process.ts';
import { errorOf } from '../../apps/testing/folder.ts';
import { libraryWith } from '../../support/brief-library.ts';
import { withSteps } from '../../support/report-steps.ts';
import { commandsOnScripts } from '../sweep/commands.ts';

const { campaign, run, search, write } = commandsOnScripts('fix', 'odds');

/** Each text that the action writes to stdout or stderr, in order. */
async function writesOf(action: () => Promise<unknown>): Promise<readonly string[]> {
  const texts: string[] = [];
  const spies = [process.stdout, process.stderr].map((stream) =>
    vi.spyOn(stream, 'write').mockImplementation((text) => texts.push(String(text)) > 0),
  );
  await action().finally(() => {
    for (const spy of spies) spy.mockRestore();
  });
  return texts;
}

const pinned = (n: number) => [
  `docker service create -q --name web${n} --constraint node.hostname==worker${n} nginx`,
  `lab property 'web${n}.running >= 1 within 1m'`,
];
const onePinned = ['lab cluster --managers 1 --workers 2', ...pinned(1)];
const crashes = { seeds: ['1'], faultKinds: ['crash'], rounds: 1, processes: 1, verbose: false };
const upToOutage = /^ +fault .*\n +outage .*\n$/m;

describe('a failing campaign', () => {
  test('prints the outage, then the fix, and then makes its remaining runs', async () => {
    const file = write('two.sh', ...onePinned, ...pinned(2));
    expect(await writesOf(() => campaignCommand(file, { ...crashes, ...withSteps('fix') }))).toEqual([
      expect.stringMatching(/^swarmlab: "web1.running/),
      expect.stringMatching(new RegExp(`^ {2}web1 runs 0 of 1 .*\n +property .*\n${upToOutage.source}`, 'm')),
      expect.stringMatching(/^ {2}why {7}[\s\S]*\n {2}fix {7}[\s\S]*\n {2}repeat {4}.*\n$/),
      expect.stringMatching(/^swarmlab: "web2.running/),
      expect.stringMatching(/^\ncause 2 {2}web2 [\s\S]*\nFAILED .*: 1 of 1 seed, 2 causes/),
    ]);
  });

  test('with --bail has at most 12 lines, and says that its fix saw only the failing run', async () => {
    const { text } = await campaign(onePinned, { ...crashes, bail: true });
    expect(text.split('\n').filter(Boolean).length).toBeLessThanOrEqual(12);
    expect(text).not.toMatch(/^ +(odds|then|not tried) |INCOMPLETE/m);
    expect(text.replace(/\s+/g, ' ')).toMatch(
      /Tried in the failing run only.*stopped at the first violation/,
    );
  });

  test('with --bail counts no odds', async () => {
    const { out } = await campaign(onePinned, { ...crashes, bail: true, verbose: true });
    expect(out).toMatch(/^ +outage /m);
    expect(out).not.toMatch(/^ +odds /m);
  });

  test('has its phases and certain odds with --verbose, and prints no line twice', async () => {
    const { out } = await campaign(onePinned, { ...crashes, verbose: true });
    expect(
      out
        .match(/^ +(fault|odds|repeat) |heartbeats|^Not tried/gm)
        ?.slice(0, 5)
        .map((each) => each.trim()),
    ).toEqual(['fault', 'heartbeats', 'odds', 'repeat', expect.stringMatching(/heartbeats|Not tried/)]);
    expect(out.match(/^ {2}fault /gm)).toHaveLength(1);
  });
});

describe('a tolerance search', () => {
  const flags = { seeds: [1], upTo: 1, processes: 1, spare: ['manager1'] };

  test('prints the outage before the fix', async () => {
    const file = write('one.sh', ...onePinned);
    const texts = await writesOf(() => toleranceCommand([file], { ...flags, ...withSteps('fix') }));
    expect(texts.slice(-2)).toEqual([
      expect.stringMatching(new RegExp(`^RESULT [\\s\\S]*${upToOutage.source}`, 'm')),
      expect.stringMatching(/^ {2}why {9}.*\n {2}fix /),
    ]);
  });

  test('with --bail tries a fix only in the failing run', async () => {
    expect((await search(onePinned, { ...flags, bail: true })).out).toContain(
      'Tried in the failing run only',
    );
  });

  test('of the main help prints at most 20 lines', async () => {
    const example = 'tolerance sim-scenarios/shop/data.yml --up-to 1 --processes 1';
    const { out, err } = await inProcessWith('fix', 'odds')(example.split(' '));
    expect((err + out).trimEnd().split('\n').length).toBeLessThanOrEqual(20);
  });
});

test('holds prints the outage before it fails, and names no generated counterexample', async () => {
  const setup = (lab: Lab): void => {
    lab.service.create('early', { image: 'nginx', constraints: ['node.hostname==worker1'] });
    lab.untilConverged();
  };
  const faults = { kinds: ['crash'], targets: ['worker1'], duration: '2m' } as const;
  const swarms = plans({ cluster: { managers: 1, workers: 1 }, setup, faults });
  const { holds } = libraryWith();
  let message = '';
  const texts = await writesOf(async () => {
    ({ message } = await errorOf(holds('early.running >= 1 within 47s').assert(swarms, { seed: 1 })));
  });
  expect(texts).toContainEqual(
    expect.stringMatching(new RegExp(`^swarmlab: +early runs 0 of 1[\\s\\S]*${upToOutage.source}`, 'm')),
  );
  expect(message).toMatch(/^Property failed after 1 tests\n\{ seed: 1, .*\}\n.*$/);
});

test("a run under --faults leaves out the docker client's countdown", async () => {
  const lines = ['lab cluster --managers 1 --workers 1', 'docker service create --name web nginx'];
  const outputs = [];
  for (const flags of [{ faults: 'none' }, { faults: 'none', verbose: true }, {}])
    outputs.push((await run(lines, flags)).out);
  expect(outputs.map((out) => [/verify: Waiting/.test(out), /verify: Service/.test(out)])).toEqual([
    [false, true],
    [true, true],
    [true, true],
  ]);
});
