// A report names the zone that was lost, and a saved loss of a zone follows the labels.

import { readFileSync } from 'node:fs';
import { plans } from 'swarmlab/testing';
import { expect, test } from 'vitest';
import type { CampaignFlags } from '../../../src/apps/cli/campaign/flags.ts';
import { holds, tolerance } from '../../support/brief-library.ts';
import { inFullRun } from '../../support/tiers.ts';
import { commandsOnScripts } from '../sweep/commands.ts';

const { campaign, run, search, write } = commandsOnScripts();
const quorum = 'has quorum within 1m';

/** Three managers and a worker, with these values of the label `room`. */
function swarm(rooms: string, key = 'room'): string[] {
  const machines = ['manager1', 'manager2', 'manager3', 'worker1'];
  const labels = machines.map((name, i) => `--label ${name}:${key}=${rooms[i]}`);
  return [`lab cluster --managers 3 --workers 1 ${labels.join(' ')}`];
}

const byRoom = { by: 'room', seeds: ['1'], faultKinds: ['crash'], rounds: 1, property: [quorum] };
const entriesOf = (file: string): unknown => JSON.parse(readFileSync(file, 'utf8')).counterexamples;

async function saving(lines: readonly string[], flags: Partial<CampaignFlags> = {}) {
  const regressions = write('saved.json', '');
  const again = (changed: readonly string[]) => campaign(changed, { ...byRoom, regressions, ...flags });
  return { ...(await again(lines)), regressions, again };
}

test(
  'a campaign names and saves the whole zone, and the saved loss follows the labels',
  inFullRun,
  async () => {
    const { text, regressions, again } = await saving(swarm('baaa'));
    expect(text).toMatch(/crash of room=a for \w+: manager2, manager3, worker1\n/);
    expect(text).toContain("--faults 'crash manager2,manager3,worker1 at");
    expect(entriesOf(regressions)).toMatchObject([{ faults: expect.stringMatching(/^crash room=a at/) }]);

    const repaired = await again(swarm('baca'));
    expect([repaired.code, repaired.text]).toEqual([0, expect.not.stringContaining('stale')]);
    expect((await again(swarm('bcde'))).text).toMatch(/stale, because no\s+machine\s+matches\s+room=a/);
  },
);

test('a fault that spares a machine is only a part of its zone, also in a replay', async () => {
  const { text, again } = await saving(swarm('baaa'), { spare: ['manager1', 'worker1'] });
  expect(text).toMatch(/crash of part of room=a for \w+: manager2, manager3\n/);
  expect((await again(swarm('aacc'))).code).toBe(0);
});

test('a saved fault hits only machines that its targets still select', inFullRun, async () => {
  const regressions = write('saved.json', '');
  const { by: _, ...flags } = { ...byRoom, regressions, targets: ['room=a'], concurrent: 2 };
  expect((await campaign(swarm('baab'), flags)).code).toBe(1);
  expect((await campaign(swarm('babb'), flags)).code).toBe(0);
});

test('a saved zone follows its service', inFullRun, async () => {
  const pinned = (room: string) => [
    ...swarm('abcd'),
    `docker service create -q --name db --constraint node.labels.room==${room} nginx`,
  ];
  const { again } = await saving(pinned('c'), { property: ['db.running >= 1 within 30s'] });
  expect((await again(pinned('d'))).text).toContain('saved counterexample, seed 1');
});

test('an entry that names machines keeps them', async () => {
  const counterexamples = [{ file: 'a.sh', seed: '1', faults: 'crash manager2,manager3 at 0s for 2m' }];
  const regressions = write(
    'saved.json',
    JSON.stringify({ swarmlab: 'regressions', format: 1, counterexamples }),
  );
  const { text } = await campaign(swarm('baca'), { ...byRoom, regressions });
  expect(text).toMatch(/crash of room=c and manager2 for \w+: room=c has manager3\n/);
});

test('the JSON of a campaign and of a tolerance search has the zone', async () => {
  const zones = '"zones":[{"label":"room=a","machines":["manager2","manager3"]';
  expect((await campaign(swarm('baab'), { ...byRoom, json: true })).out).toContain(zones);
  expect((await search(swarm('baab'), { by: 'room', property: [quorum], json: true })).out).toContain(zones);
});

test('without `by`, a report names a whole zone', async () => {
  const flags = { faults: 'crash manager2,manager3', property: [quorum] };
  expect((await run(swarm('baab', 'zone'), flags)).text).toContain('crash of zone=a: manager2, manager3');
  expect((await run(swarm('baaa', 'zone'), flags)).text).toContain('crash of manager2 and manager3');
});

test('the option `replay` of a tolerance search follows the labels', async () => {
  const options = { by: 'room', spare: ['manager1'], upTo: 1, seeds: [1], properties: [quorum] };
  const labelled = (rooms: string) => write('a.sh', ...swarm(rooms));
  const custom = { name: 'true', when: 'always', holds: () => true } as const;
  const { properties } = await tolerance(labelled('baab'), { ...options, properties: [quorum, custom] });
  expect(properties[0]?.counterexamples[0]?.replay).toContain("faults: 'crash room=a at");

  const replaying = { ...options, replay: { seed: 1, faults: 'crash room=a' } };
  await expect(tolerance(labelled('baab'), replaying)).rejects.toThrow('crash of room=a: manager2, manager3');
  await expect(tolerance(labelled('bcde'), replaying)).rejects.toThrow('"room=a" selects no machine');
  await expect(tolerance(labelled('abcd'), replaying)).rejects.toThrow('selects only spared machines');
});

test('`holds` names and saves the zone', inFullRun, async () => {
  const regressions = write('saved.json', '');
  const faults = { by: 'room', kinds: ['crash'], rounds: 1 } as const;
  const assert = (rooms: string) =>
    holds(quorum).assert(plans({ file: write('a.sh', ...swarm(rooms)), faults, regressions }), {
      seed: 1,
      numRuns: 1,
    });
  await expect(assert('baaa')).rejects.toMatchObject({
    cause: { message: expect.stringMatching(/crash of room=a for \w+: manager2, manager3, worker1/) },
  });
  await expect(assert('baca')).resolves.toBeUndefined();
});
