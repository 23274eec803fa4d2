// Each kind of finding is opened by its link, by its button in the page and by its cells in the grid. All of them show
// the service and the failure that the report names.

import { readdirSync, readFileSync } from 'node:fs';
import { assert, expect, test } from 'vitest';
import { findingLinks } from '../../../../src/apps/cli/check/playground.ts';
import { violationsIn } from '../../../../src/apps/web/property-view.ts';
import { isUpdateInFocus } from '../../../../src/apps/web/trial-focus.ts';
import { openWorld } from '../../../../src/apps/web/worker/worlds.ts';
import { linkText, readLink } from '../../../../src/lab/session/plan/link.ts';
import { withoutRejected } from '../../../../src/tools/project/deploy/deploy.ts';
import { type FindingName, findingNames } from '../../../../src/tools/project/load/finding-records.ts';
import { loadProject } from '../../../../src/tools/project/load/load-project.ts';
import { memoryTree } from '../../../../src/tools/project/load/memory-tree.ts';
import { readSettings } from '../../../../src/tools/project/load/settings.ts';
import { stackFilesOf } from '../../../../src/tools/project/project.ts';
import { english } from '../../../../src/tools/stack-check/catalogue/english.ts';
import { checkStack } from '../../../../src/tools/stack-check/check.ts';
import { GridBuilder } from '../../../../src/tools/stack-check/grid/grid.ts';
import { findingReplay, type Replay } from '../../../../src/tools/stack-check/grid/replay.ts';
import { inBothTiers, inFullRun, tierItems } from '../../../support/tiers.ts';
import { type Example, examples } from './finding-examples.ts';
import { Visit } from './visit.ts';

async function checked(name: FindingName, { files, settings = 'managers: 1\nworkers: 2', groups }: Example) {
  const own = typeof files === 'string' ? { 'stack.yml': files } : files;
  const tree = memoryTree(new Map(Object.entries({ ...own, 'swarmlab.yml': settings })), 'site');
  const project = await withoutRejected(loadProject(tree, ['.'], {}, { onChoice: () => {} }));
  const builder = new GridBuilder(english);
  const result = await checkStack(stackFilesOf(project), {
    ...readSettings(...project.settings),
    skipped: project.skipped,
    groups: new Set(groups),
    onResult: (trial, setting) => builder.add(trial, setting),
  });
  const index = result.findings.findIndex((each) => each.name === name);
  const finding = result.findings[index];
  assert(finding !== undefined, `the check has found: ${result.findings.map((each) => each.name)}`);
  const [link] = await findingLinks('', { ...result, findings: [finding] });
  assert(link !== undefined);
  const { byMachine, byGroup } = builder.grid(result);
  const cells = [...byMachine.rows, ...byGroup.rows]
    .flatMap((row) => row.cells.flatMap((cell) => (cell?.number === index + 1 ? { ...cell, row } : [])))
    .filter(({ service }) => service === finding.service);
  return { finding, link, cells };
}

/** What a page shows when it has paused. */
function shownIn({ trial, frame: { marks, updates = [], speed } }: Visit) {
  const [violation] = violationsIn(marks?.properties ?? []);
  return {
    speed,
    service: trial?.service,
    otherUpdates: updates
      .filter(({ service, from }) => service !== trial?.service && isUpdateInFocus(trial, service, from))
      .map(({ service }) => service),
    failure: violation && `${violation.property}: ${violation.cause}`,
  };
}

async function clicked(replay: Replay): Promise<Visit> {
  const plan = { swarmlab: 'plan', version: 1, seed: '1', cluster: { managers: 1 }, lines: [] } as const;
  const page = await Visit.of({ kind: 'plan', plan });
  await page.tell({ kind: 'show-trial', name: 'trial', replay, skipsWaits: true });
  return page;
}

async function expectReplays(name: FindingName, example: Example): Promise<void> {
  const { breaks, service, failure } = example;
  const { finding, link, cells } = await checked(name, example);
  expect(finding.breaks).toMatch(breaks);
  if (failure === undefined) {
    expect(link).toEqual({ missing: expect.stringContaining('no run shows it') });
    expect(cells.flatMap(({ replay }) => replay ?? [])).toEqual([]);
    return;
  }
  assert('url' in link, JSON.stringify(link));
  const page = await Visit.of({ kind: 'link', text: link.url });
  expect(page.notices).toEqual([]);
  const expected = { speed: 0, service, otherUpdates: [], failure: expect.stringMatching(failure) };
  expect(shownIn(page), 'the link').toEqual(expected);
  expect(shownIn(await clicked(findingReplay(finding))), 'the button').toEqual(expected);
  expect(cells).not.toEqual([]);
  for (const { replay, row } of new Map(cells.map((cell) => [JSON.stringify(cell.replay), cell])).values()) {
    assert(replay !== undefined);
    // The cell of an address states a property about that address.
    const own = row.kind === 'address' ? { ...expected, failure: expect.any(String) } : expected;
    expect(shownIn(await clicked(replay)), `a cell of ${row.name}`).toEqual(own);
  }
}

const ofTier = tierItems(findingNames, { inGate: (name) => name === 'update-loses' }).flatMap((name) =>
  examples[name].map((example) => [name, example] as const),
);

test.each(ofTier)('%s is replayed on its service', inBothTiers, expectReplays);

test('the cell of a port shows the new container that does not answer, and not the update of its database', async () => {
  const { cells } = await checked('update-loses', examples['update-loses'][0]);
  const { replay } = cells.find(({ row }) => row.name === 'app:80') ?? {};
  assert(replay !== undefined);
  const page = await clicked(replay);
  expect(shownIn(page).failure).toMatch(/Failed to connect/);
  const images = page.machines.flatMap(({ tasks }) => tasks.map(({ image }) => image));
  expect(new Set(images)).toEqual(
    new Set(['example/app:1', 'example/app:1-swarmlab-next', 'postgres:16', 'redis:latest']),
  );
});

test(
  'a shared replay keeps its service, and a link whose focus is malformed opens without it',
  inFullRun,
  async () => {
    const { link } = await checked('data-left-behind', examples['data-left-behind'][0]);
    assert('url' in link);
    const { branches = [] } = await openWorld({ kind: 'link', text: link.url });
    const visit = await Visit.of({ kind: 'link', text: link.url });
    await visit.tell({ kind: 'seek', to: branches[0]?.run.now ?? 0 });
    const shared = await Visit.of({ kind: 'link', text: await visit.save('link') });
    expect(shared.trial).toEqual(branches[0]?.trial);
    expect(shared.trial).toMatchObject({ service: 'site_db', loss: { sources: ['site_rows'] } });
    const watched = { service: 'site_db', about: 'data', route: 7 };
    const page = await Visit.of({
      kind: 'link',
      text: await linkText({ ...(await readLink(link.url)), watched }),
    });
    expect([page.trial, page.notices]).toEqual([undefined, []]);
  },
);

const earlier = new URL('../../../stored/1.4.0/finding-links/', import.meta.url);

test.each(readdirSync(earlier))(
  'the link %s, from a report of 1.4.0, opens at its violation',
  async (name) => {
    const page = await Visit.of({ kind: 'link', text: readFileSync(new URL(name, earlier), 'utf8').trim() });
    expect(page.notices.filter((notice) => !JSON.stringify(notice).includes('"differs"'))).toEqual([]);
    expect(page.pausedAt?.property).toContain(name.replace('.txt', ''));
  },
);
