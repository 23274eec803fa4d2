// The cells of the failure grid in the worker: what a click on one shows.

import { assert, describe, expect, test } from 'vitest';
import { isUpdateInFocus } from '../../../../src/apps/web/trial-focus.ts';
import { second } from '../../../../src/simulation/model/duration.ts';
import { loadProject } from '../../../../src/tools/project/load/load-project.ts';
import { memoryTree } from '../../../../src/tools/project/load/memory-tree.ts';
import { readSettings } from '../../../../src/tools/project/load/settings.ts';
import { stackFilesOf } from '../../../../src/tools/project/project.ts';
import { english } from '../../../../src/tools/stack-check/catalogue/english.ts';
import { checkStack } from '../../../../src/tools/stack-check/check.ts';
import { GridBuilder, type GridTable } from '../../../../src/tools/stack-check/grid/grid.ts';
import type { GridCell } from '../../../../src/tools/stack-check/grid/grid-cell.ts';
import type { TrialGroup } from '../../../../src/tools/stack-check/result.ts';
import { postgres } from '../../../tools/stack-check/checks.ts';
import { Visit } from './visit.ts';

async function gridOf(stack: string, groups: readonly TrialGroup[]) {
  const files = new Map([
    ['stack.yml', stack],
    ['swarmlab.yml', 'managers: 1\nworkers: 3\n'],
  ]);
  const project = loadProject(memoryTree(files, 'site'), ['.'], {}, { onChoice: () => {} });
  const builder = new GridBuilder(english);
  const result = await checkStack(stackFilesOf(project), {
    ...readSettings(...project.settings),
    groups: new Set(groups),
    onResult: (trial, setting) => builder.add(trial, setting),
  });
  return builder.grid(result);
}

function cellsOf({ rows, columns }: GridTable, name: string, group: TrialGroup): readonly GridCell[] {
  const { cells = [] } = rows.find((row) => row.name === name) ?? {};
  return cells.flatMap((cell, i) => (columns[i]?.group === group && cell) || []);
}

/** As with reduced motion. */
async function click(cell: GridCell | undefined): Promise<Visit> {
  assert(cell?.replay !== undefined);
  const page = await Visit.of({
    kind: 'plan',
    plan: { swarmlab: 'plan', version: 1, seed: '1', cluster: { managers: 1 }, lines: [] },
  });
  await page.tell({ kind: 'show-trial', name: 'trial', replay: cell.replay, skipsWaits: true });
  return page;
}

const onWorkers = 'placement: { constraints: [node.role == worker] }';

describe('a red cell pauses at a violation', () => {
  test('if the longest outage of its column is in a trial without the finding', async () => {
    const policy = `restart_policy: { condition: on-failure }, ${onWorkers}`;
    const { byGroup } = await gridOf(
      `services:
        a: { image: acme/a, ports: ['81:80'], deploy: { replicas: 2, ${policy} } }
        b: { image: acme/b, ports: ['82:80'], deploy: { replicas: 2, ${policy} } }`,
      ['engine restart'],
    );
    const [cell] = cellsOf(byGroup, 'b', 'engine restart');
    expect((await click(cell)).pausedAt?.property).toBe('converged site_b within 2m');
    expect(cell).toMatchObject({ state: 'violated', findings: ['never-back'] });
    expect(cell?.seconds).toBeGreaterThan(0);
  });

  test('if the report has joined its finding to that of another trial', async () => {
    const { byGroup } = await gridOf(
      "services: { a: { image: acme/a, ports: ['81:80'], deploy: { replicas: 2, update_config: { parallelism: 2 } } } }",
      ['new image', 'bad image'],
    );
    const [cell] = cellsOf(byGroup, 'a', 'bad image');
    expect(cell?.findings).toEqual(['update-loses']);
    expect((await click(cell)).pausedAt?.property).toBe('site_a.running >= 1 within 2m');
  });

  test('if its finding needs no fault, and has no replay if no run shows that', async () => {
    const { byGroup } = await gridOf(
      `services:
        cache: { image: redis, deploy: { replicas: 2 } }
        board:
          image: dockersamples/visualizer
          volumes: [/var/run/docker.sock:/var/run/docker.sock]
          deploy: { mode: global }
        api: { image: nginx, environment: [REDIS_HOST=cache], networks: [front] }
        peer: { image: nginx, environment: [PEERS=tasks.peer], healthcheck: { test: 'true', interval: 1s } }
networks: { front: {} }`,
      [],
    );
    const cell = (name: string) => cellsOf(byGroup, name, 'deploy')[0];
    const violated = async (name: string) => (await click(cell(name))).pausedAt?.property;
    expect(await violated('cache')).toBe('never site_cache.running >= 2');
    expect(await violated('board')).toMatch(/^never tasks site_board 1 worker\d$/);
    expect(await violated('api')).toBe('site_cache responds from site_api');
    expect([cell('peer')?.findings, cell('peer')?.replay]).toEqual([['members-apart'], undefined]);
  });
});

const shop = `services:
  db: { ${postgres}, volumes: [rows:/var/lib/postgresql/data] }
  web: { image: nginx, ports: ['80:80'], environment: [DB_HOST=db] }
volumes: { rows: {} }`;

test('an address loses its data in the update of its database, and the replay shows that update', async () => {
  const { byMachine } = await gridOf(shop, ['new image']);
  const [cell] = cellsOf(byMachine, 'web:80', 'new image');
  expect(cell).toMatchObject({ state: 'data is lost', service: 'db', number: 1 });
  const page = await click(cell);
  expect(page.pausedAt?.property).toBe('site_db keeps its data');
  const inFocus = () =>
    page.frame.updates?.flatMap(({ service, from }) =>
      isUpdateInFocus(page.trial, service, from) ? service : [],
    );
  expect([page.frame.updates?.length, inFocus()]).toEqual([2, ['site_db']]);
  await page.tell({ kind: 'seek', to: Number.POSITIVE_INFINITY });
  await page.type('docker service update -d --force site_web');
  await page.tell({ kind: 'speed', speed: 10 });
  await page.wait(0.2);
  expect(inFocus()).toEqual(['site_web', 'site_db']);
});

test('the time of an address spans the outages of its replay, which pauses at its end', async () => {
  const { byMachine } = await gridOf(
    `services:
      api: { image: acme/api, deploy: { replicas: 2, ${onWorkers} } }
      web: { image: acme/web, ports: ['80:80'], environment: [API_URL=http://api], deploy: { replicas: 3, ${onWorkers} } }`,
    ['machine lost'],
  );
  const cell = cellsOf(byMachine, 'web:80', 'machine lost').find(({ seconds }) => seconds > 0);
  const { now, end, speed, marks } = (await click(cell)).frame;
  expect([now, speed, cell?.isSpan]).toEqual([end, 0, true]);
  const times = marks?.properties?.[0]?.outages.flatMap(({ from, to = from }) => [from, to]) ?? [];
  const span = (Math.max(...times) - Math.min(...times)) / second;
  expect(Math.abs(span - (cell?.seconds ?? 0))).toBeLessThan(3);
});
