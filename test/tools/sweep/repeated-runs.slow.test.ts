// A search makes no run twice, in any front end.

import { expect, test } from 'vitest';
import { campaignCommand } from '../../../src/apps/cli/campaign/campaign.ts';
import { assertScenario, holds, plans, tolerance } from '../../../src/testing.ts';
import { captured } from '../../apps/cli/captured.ts';
import { withSteps } from '../../support/report-steps.ts';
import { temporaryFolder } from '../tolerance/files.ts';
import { countWork } from './count-work.ts';

const property = 'web.running >= 1 within 1m';
const create = 'docker service create -q --name web --replicas 2 --constraint node.role==worker nginx';
const deployed = ['lab cluster --managers 3 --workers 2', create, `lab property '${property}'`];
const update = [
  ...deployed,
  'lab faults begin',
  'docker service update -d --image nginx:1.28 web',
  'sleep 5',
];
const stack = ['services:', '  web: { image: nginx, deploy: { replicas: 2 } }'];
const seeds = ['1', '2', '3'];
const faults = { kinds: ['crash'], targets: ['workers'], concurrent: 1, rounds: 1 } as const;

async function campaign(file: string, properties: readonly string[] = [], expected = 0): Promise<void> {
  const { kinds: faultKinds, ...scope } = faults;
  const code = await campaignCommand(file, {
    ...withSteps('odds'),
    ...scope,
    faultKinds,
    seeds,
    property: properties,
    processes: 1,
  });
  if (code !== expected) throw new Error(`the campaign has exited with ${code}`);
}

function propertyTest(file: string): Promise<void> {
  return holds().assert(plans({ file, faults }), { seed: 1, numRuns: seeds.length });
}

function toleranceSearch(file: string): Promise<unknown> {
  return tolerance(file, {
    upTo: 1,
    seeds: [1, 2],
    momentSeeds: 0,
    spare: ['manager1'],
  });
}

type Search = readonly [file: string, lines: readonly string[], search: (file: string) => Promise<unknown>];

const searches: Readonly<Record<string, Search>> = {
  'a campaign of a stack file': ['web.yml', stack, (file) => campaign(file, [property])],
  'a campaign with faults during an update': ['a.sh', update, campaign],
  '`holds` with faults after its setup': ['a.sh', deployed, propertyTest],
  '`holds` with faults during an update': ['a.sh', update, propertyTest],
  'a tolerance search': ['a.sh', update, toleranceSearch],
  '`assertScenario`': ['a.sh', update, (file) => assertScenario(file, { seeds })],
};

const failingSearch: Search = [
  'a.sh',
  ['lab cluster --managers 1 --workers 2', create.replace('--replicas 2 ', '')],
  (file) => campaign(file, ['web.running >= 1 within 10s'], 1),
];

const { write } = temporaryFolder();

async function expectRepeatedRuns([name, lines, search]: Search, expected: number): Promise<void> {
  await captured(async () => {
    const { repeatedRuns } = await countWork(() => search(write(name, ...lines)));
    expect(repeatedRuns).toBe(expected);
    return 0;
  });
}

test.each(Object.entries(searches))('%s makes no run twice', (_, search) => expectRepeatedRuns(search, 0));

// Outcomes travel between processes as data, so shrinking starts with the failed run and the run without faults.
// Its result is confirmed with all properties.
test('a campaign that fails repeats only three runs for its report', () =>
  expectRepeatedRuns(failingSearch, 3));
