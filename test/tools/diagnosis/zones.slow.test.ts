// Fixes for the loss of a zone. Each is made in the script from its words, and the same command must then pass.

import { expect, test } from 'vitest';
import { inProcessWith } from '../../apps/cli/in-process.ts';
import { fixesIn, withFix } from '../../pairs/apply-fix.ts';
import { libraryWith } from '../../support/brief-library.ts';
import { inBothTiers, tierItems } from '../../support/tiers.ts';
import { folderWith } from '../project/folders.ts';
import { unwrapped } from '../report/unwrapped.ts';
import { commandsOnScripts } from '../sweep/commands.ts';

const inProcess = inProcessWith('fix');
const { assertScenario } = libraryWith('fix');

const { run, search } = commandsOnScripts('fix');
const quorum = 'has quorum within 1m';
const byZone = (lines: readonly string[], ...property: string[]) =>
  search(lines, { by: 'zone', require: 1, property, verbose: false });
const labels = (role: string, zones: string) =>
  [...zones].map((zone, i) => `--label ${role}${i + 1}:zone=${zone}`).join(' ');
const thirdZone = 'which needs a third zone, because one of two always has half of the managers or more';
const web = 'docker service create -q --name web --constraint node.role==worker';

test.each(
  tierItems([
    [
      'Move manager2 to zone=c.',
      quorum,
      [`lab cluster --managers 3 --workers 1 ${labels('manager', 'aab')} ${labels('worker', 'c')}`],
    ],
    [
      'Use 5 managers, with manager4 in zone=c and manager5 in zone=b (--set managers=5), which gives further machines all secrets of the swarm.',
      quorum,
      [
        `lab cluster --managers 3 --workers 1 --label manager3:zone=b ${labels('worker', 'c')}`,
        'for each in manager1 manager2; do docker node update --label-add zone=a $each; done',
      ],
    ],
    [
      'Give web 2 replicas (--set web.replicas=2), and spread web by node.labels.zone (--set web.placement-pref-add=spread=node.labels.zone).',
      'web.running >= 1',
      [`lab cluster --managers 1 --workers 4 ${labels('worker', 'aabb')}`, `${web} nginx`],
    ],
    [
      `Use 3 managers, with manager3 in zone=third, ${thirdZone}.`,
      'web.running >= 1 within 2m',
      [
        `lab cluster --managers 2 --workers 2 ${labels('manager', 'ab')} ${labels('worker', 'ab')}`,
        `${web} nginx`,
      ],
    ],
    [
      `Move manager2 to zone=third, ${thirdZone}.`,
      quorum,
      [`lab cluster --managers 3 --workers 0 ${labels('manager', 'aab')}`],
    ],
    [
      'Let web run elsewhere too (--set web.constraint-rm=node.labels.zone==a).',
      'web.running >= 1 within 1m',
      [
        `lab cluster --managers 1 --workers 2 ${labels('worker', 'ab')}`,
        `${web} --constraint node.labels.zone==a nginx`,
      ],
    ],
    [
      'Use 4 workers, with worker4 in zone=b (--set workers=4).',
      'web.running >= 2 within 1m',
      [
        `lab cluster --managers 1 --workers 3 ${labels('worker', 'aab')}`,
        `${web} --replicas 2 --reserve-memory 5g nginx`,
      ],
    ],
  ]),
)('%s', inBothTiers, async (expected, property, lines) => {
  const [fix = ''] = fixesIn((await byZone(lines, property)).out);
  expect(fix).toBe(`${expected} Tested in the same search, up to 1 failed zone.`);
  expect((await byZone([withFix(lines.join('\n'), fix)], property)).code).toBe(0);
});

test('managers in one zone get no fix, and the reason', async () => {
  const { out } = await byZone([`lab cluster --managers 3 --workers 0 ${labels('manager', 'aaa')}`], quorum);
  expect(fixesIn(out)).toEqual([]);
  expect(unwrapped(out)).toMatch(/no fix No number of managers in 1 zone .* Put managers in 3 zones\./);
});

test('a run that loses a zone gets no manager in that zone, and no replicas for the quorum', async () => {
  const lines = [
    `lab cluster --managers 4 --workers 4 ${labels('manager', 'aabb')} ${labels('worker', 'aabb')}`,
    `${web} --replicas 4 nginx`,
    "lab property 'web.running >= 4 within 2m'",
  ];
  const { text } = await run(lines, { faults: 'crash zone=a' });
  expect(fixesIn(text)).toEqual([
    `Use 5 managers, with manager5 in zone=third, ${thirdZone}. Tested in this run only.`,
  ]);
});

test('a fix is not called tested while another cause fails the same search', async () => {
  const lines = [
    `lab cluster --managers 3 --workers 2 ${labels('manager', 'aab')} ${labels('worker', 'bc')}`,
    `${web} --restart-condition none nginx`,
  ];
  const fixes = fixesIn((await byZone(lines, quorum, 'web.running >= 1 within 2m')).out);
  expect(fixes).toContain(
    'Move manager2 to zone=c. Tried in the same search, up to 1 failed zone, where "web.running >= 1 within 2m" still fails.',
  );
  expect(fixes.join()).not.toContain('Tested');
});

test("a label for one machine of a project's generated swarm is not called tested", async () => {
  const folder = folderWith({
    'stack.yml':
      'services: {web: {image: nginx, deploy: {placement: {constraints: [node.labels.tier==app]}}}}',
    'swarmlab.yml': 'managers: 1\nworkers: 2\nlabels: {tier=app: 1}',
  });
  const flags = '--name site --seeds 1 --up-to 1 --processes 1 --spare managers'.split(' ');
  const { out } = await inProcess(['tolerance', `${folder}/stack.yml`, ...flags]);
  expect(fixesIn(out).join()).toMatch(/^Give worker\d the label tier=app\. Tried in .* with --swarm\.$/);
});

test('a typed call gets the option for spreading', async () => {
  const nodes = Object.fromEntries([...'aab'].map((zone, i) => [`worker${i + 1}`, { labels: { zone } }]));
  const error = await assertScenario(
    (lab) => {
      lab.service.create('web', { image: 'nginx', replicas: 2, constraints: ['node.role==worker'] });
      lab.untilConverged();
      lab.property('web.running >= 1');
    },
    { cluster: { managers: 1, workers: 3, nodes }, faults: 'crash zone=a', seeds: [1, 2, 3, 4, 5, 6] },
  ).catch((each) => each);
  expect(unwrapped(error.message)).toContain("(spread: ['node.labels.zone']). Tested in the same 6 seeds.");
});
