// Small searches of each front end, whose runs and events are counted.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { campaignCommand } from '../../src/apps/cli/campaign/campaign.ts';
import { assertScenario, holds, plans, tolerance } from '../../src/testing.ts';
import { withSteps } from '../support/report-steps.ts';
import { type BenchRow, inBaseline } from './budget.ts';
import { countWork, type Work } from './count-work.ts';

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

export const searches: Readonly<Record<string, Search>> = {
  'a campaign of a stack file': ['web.yml', stack, (file) => campaign(file, [property])],
  'a campaign with faults during an update': ['a.sh', update, campaign],
  '`holds` with faults after its setup': ['a.sh', deployed, propertyTest],
  '`holds` with faults during an update': ['a.sh', update, propertyTest],
  'a tolerance search': ['a.sh', update, toleranceSearch],
  '`assertScenario`': ['a.sh', update, (file) => assertScenario(file, { seeds })],
};

export const failingSearch: Search = [
  'a.sh',
  ['lab cluster --managers 1 --workers 2', create.replace('--replicas 2 ', '')],
  (file) => campaign(file, ['web.running >= 1 within 10s'], 1),
];

export const countsFile = 'test/bench/counts.json';

/** A change of the simulation places tasks differently, so a count may be a tenth above that of the baseline. */
export function rowsOf(search: string, { runs, events }: Work): BenchRow[] {
  return Object.entries({ runs, events }).map(([unit, value]) => {
    const name = `counts: ${unit} of ${search}`;
    return { name, figure: String(value), value, atMost: Math.ceil((11 * inBaseline(name)) / 10) };
  });
}

export async function workOf([name, lines, search]: Search): Promise<Work> {
  const folder = mkdtempSync(join(tmpdir(), 'swarmlab-bench-'));
  const file = join(folder, name);
  writeFileSync(file, `${lines.join('\n')}\n`);
  return await countWork(() => search(file)).finally(() => rmSync(folder, { recursive: true }));
}
