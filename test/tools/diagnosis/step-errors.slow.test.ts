// An error while a violation is shrunk, explained or fixed does not replace its report.

import { inspect } from 'node:util';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { TrialProgress } from '../../../src/apps/cli/check/progress.ts';
import { TestProgress } from '../../../src/apps/testing/progress.ts';
import { edits } from '../../../src/lab/fixes/catalogue.ts';
import { plans } from '../../../src/testing.ts';
import { Progress } from '../../../src/tools/io/progress.ts';
import { ViolationCauses } from '../../../src/tools/run/violation-causes.ts';
import { inProcessWith } from '../../apps/cli/in-process.ts';
import { libraryWith } from '../../support/brief-library.ts';
import { inBothTiers, tierItems } from '../../support/tiers.ts';
import { folderWith } from '../project/folders.ts';

const inProcess = inProcessWith('fix');
const { assertScenario, holds } = libraryWith('fix');

// The outage ends by itself. Without its cause, an endless one would be followed for 20 minutes.
const create = 'docker service create -q --name web --replicas 2 --constraint node.role==worker nginx';
const property = 'web.running >= 2 within 5s';
const faults = 'crash worker1 for 2m';
const script = `lab cluster --managers 1 --workers 2\n${create}\nlab property '${property}'`;
const sweep = ['--seeds', '1', '--processes', '1'];

afterEach(() => void vi.restoreAllMocks());

function fail(): never {
  throw new TypeError('planted');
}

async function command(...args: string[]) {
  const { code, out, err } = await inProcess([...args, 'a.sh'], folderWith({ 'a.sh': script }));
  expect(code).toBe(1);
  return out + err;
}

const frontEnds = {
  run: () => command('run', '--faults', faults),
  campaign: () => command('campaign', ...sweep, '--fault-kinds', 'crash', '--rounds', '1'),
  tolerance: () => command('tolerance', ...sweep, '--up-to', '1', '--require', '1', '--spare', 'manager1'),
  assertScenario: () =>
    assertScenario((lab) => void lab.docker(create), { properties: [property], faults }).catch(inspect),
  holds: () =>
    holds(property)
      .assert(
        plans({ managers: [1], workers: [2], setup: [create], faults: { kinds: ['crash'], rounds: 1 } }),
        { numRuns: 1 },
      )
      .catch(inspect),
};

function expectReport(text: unknown, step: string) {
  expect(text).toContain(property);
  expect(text).toContain(`swarmlab could not ${step}: planted`);
}

describe.each(Object.entries(frontEnds))('%s reports the violation', (_, report) => {
  test('if a candidate fix throws', async () => {
    vi.spyOn(edits, 'replicas').mockImplementation(fail);
    expectReport(await report(), 'look for a fix');
  });

  test('if reading its cause throws', async () => {
    vi.spyOn(ViolationCauses.prototype, 'add').mockImplementation(fail);
    expectReport(await report(), 'explain the failure');
  });
});

test.each(tierItems(['campaign', 'holds'] as const))(
  '%s reports the violation if shrinking throws',
  inBothTiers,
  async (name) => {
    const failWhileShrinking = (text: string) => (text.startsWith('shrinking') ? fail() : undefined);
    vi.spyOn(Progress.prototype, 'draw').mockImplementation((_, text) => failWhileShrinking(text));
    vi.spyOn(TestProgress.prototype, 'step').mockImplementation(async (text) => failWhileShrinking(text));
    expectReport(await frontEnds[name](), 'shrink the faults');
  },
);

test('check reports its findings if the search for fixes throws', async () => {
  vi.spyOn(TrialProgress.prototype, 'startSearch').mockReturnValue(fail);
  const stack = 'services: { web: { image: nginx, deploy: { restart_policy: { condition: on-failure } } } }';
  const { code, out, err } = await inProcess(['check', 'a.yml', '--json'], folderWith({ 'a.yml': stack }));
  expect([code, err]).toEqual([1, expect.stringContaining('could not look for a fix: planted')]);
  expect(JSON.parse(out).weaknesses).not.toEqual([]);
});

test("a fix can label a machine that only the script's own cluster has", async () => {
  const large = `lab cluster --managers 1 --workers 5
for i in 1 2 3 4; do docker node update --label-add rack=$i worker$i; done
docker node update --label-add rack=0 manager1
docker service create -q --name web --constraint node.labels.rack==1 nginx
lab property 'web.running >= 1 within 1m'`;
  const { err } = await inProcess(['run', 'a.sh', '--faults', faults], folderWith({ 'a.sh': large }));
  expect(err).toContain('Give worker5 the label rack=1');
});
