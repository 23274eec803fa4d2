// A campaign covers before it samples, says what it has left out, and says how reliable its counterexamples are.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { campaignCommand } from '../../../src/apps/cli/campaign/campaign.ts';
import type { CampaignFlags } from '../../../src/apps/cli/campaign/flags.ts';
import type { Gaps } from '../../../src/tools/campaign/gaps.ts';
import { captured } from '../../apps/cli/captured.ts';
import { withSteps } from '../../support/report-steps.ts';
import { inFullRun } from '../../support/tiers.ts';
import { temporaryFolder } from '../tolerance/files.ts';
import { firstFailingRun, flaws, runBudget } from './flaws.ts';
import { casesOf, script } from './harness.ts';

const { folder, write } = temporaryFolder();
const upTo = (last: number) => Array.from({ length: last }, (_, i) => String(i + 1));
const campaign = (file: string, seeds: number, flags: Partial<CampaignFlags> = {}) =>
  captured(() =>
    campaignCommand(file, {
      seeds: upTo(seeds),
      processes: 1,
      verbose: true,
      ...withSteps('odds'),
      ...flags,
    }),
  );
const summaryOf = async (
  file: string,
  seeds: number,
  flags: Partial<CampaignFlags>,
): Promise<{ notTested: Gaps }> =>
  JSON.parse((await campaign(file, seeds, { ...flags, json: true })).out.trimEnd().split('\n').at(-1) ?? '');

const web = 'docker service create -q --name web';
const small = write('small.sh', 'lab cluster --managers 3 --workers 2', `${web} --replicas 2 nginx`);
const property = ['web.running >= 1 within 2m'];

describe('the search', () => {
  test.each(flaws)('a default campaign finds $name', inFullRun, async (flaw) => {
    expect(await firstFailingRun(flaw, 1)).toBeLessThanOrEqual(runBudget(flaw));
  });

  test('one seed hits a machine of each class with a long loss and with each other kind', async () => {
    const { notTested } = await summaryOf(small, 1, {
      property,
      faultKinds: ['crash', 'reboot', 'daemon-restart'],
    });
    expect(notTested.table.columns).toEqual(['long loss', 'crash', 'reboot', 'daemon-restart']);
    for (const column of [0, 2, 3]) {
      const hit = notTested.table.rows.filter(({ faults }) => faults[column] !== 0);
      expect(new Set(hit.map(({ machines }) => machines[0]?.slice(0, -1)))).toEqual(
        new Set(['manager', 'worker']),
      );
    }
  });

  test('a machine that is spared is a hole, and is not lost by any case', inFullRun, async () => {
    const { out } = await campaign(small, 4, {
      property,
      spare: ['worker1'],
      faultKinds: ['crash'],
      verbose: true,
    });
    expect(out).toMatch(/^ +worker1 +- +-$/m);
    expect(out).toMatch(/^ +worker2 +\d+ +\d+$/m);
    expect(out).toContain('no fault hit worker1');
    expect(out).toMatch(/faults of the kinds restart, isolate, .*reboot, daemon-restart, kill, registry/);
  });

  test('in a large swarm, the one machine of its class is lost first', async () => {
    const workload = script(
      `lab cluster --managers 1 --workers 55 --label worker47:disk=ssd\n${web} --constraint node.labels.disk==ssd nginx`,
    );
    const [first] = await casesOf({ workload, properties: property }, { rounds: 1 });
    expect(first).toMatchObject({ passed: false, schedule: expect.stringContaining('crash worker47') });
  });

  test('`kill` hits a container of the service', async () => {
    const file = write(
      'once.sh',
      'lab cluster --managers 1 --workers 1',
      `${web} --restart-condition none nginx`,
    );
    const { code, out } = await campaign(file, 1, { ...withSteps(), property, faultKinds: ['kill'] });
    expect(code).toBe(1);
    expect(out).toMatch(/--faults 'kill web on \w+ at 0s/);
  });
});

test('a stack file is deployed, and its replay command names the stack', inFullRun, async () => {
  const file = write(
    'shop.yml',
    'services: {db: {image: nginx, deploy: {placement: {constraints: [node.hostname == worker2]}}}}',
  );
  const html = join(folder, 'report.html');
  const flags = { name: 'shop', property: ['shop_db.running >= 1 within 1m'], html };
  const { code, out } = await campaign(file, 1, flags);
  expect(code).toBe(1);
  expect(out).toMatch(/swarmlab run \S+shop.yml .*--name shop .*--faults 'crash worker2 at/);
  expect(out).toContain('10 of 10 reruns');
  expect(readFileSync(html, 'utf8')).toContain('long loss');
});

describe('a counterexample', () => {
  test('is not shortened until it only just fails', async () => {
    const file = write(
      'tight.sh',
      'lab cluster --managers 1 --workers 1',
      `${web} --constraint node.role==worker nginx`,
    );
    const { out } = await campaign(file, 1, {
      property: ['web.running >= 1 within 30s'],
      faultKinds: ['crash'],
    });
    expect(out).toContain('10 of 10 reruns');
    const [, seconds] = /--faults 'crash worker1 at 0s for ([\d.]+)s'/.exec(out) ?? [];
    expect(Number(seconds)).toBeLessThanOrEqual(31);
  });

  test('says that it depends on who leads', async () => {
    const file = write('led.sh', 'lab cluster --managers 3 --workers 0');
    // A follower that returns after a crash may force an election, so a crash fails whoever leads.
    const { out } = await campaign(file, 1, { property: ['has quorum within 5s'], faultKinds: ['pause'] });
    expect(out).toContain(
      'It depends on who leads: manager1 does here. If manager2 does, it fails in 0 of 5',
    );
  });
});
