// The cells of the failure grid in the worker: what a click on one shows.

import { assert, describe, expect, test } from 'vitest';
import { dataStateOf, replaySubjects } from '../../../../src/apps/web/replay-subjects.ts';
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

async function gridOf(
  stack: string,
  groups: readonly TrialGroup[],
  others: Readonly<Record<string, string>> = {},
) {
  const files = new Map([
    ['stack.yml', stack],
    ['swarmlab.yml', 'managers: 1\nworkers: 3\n'],
    ...Object.entries(others),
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

/** What the stage shows at this moment. */
function stageOf({ trial, frame: { now = 0, picture }, machines }: Visit) {
  assert(trial !== undefined);
  const moment = {
    now,
    machines,
    services: picture?.services ?? [],
    hasHistory: picture?.history !== undefined,
  };
  return {
    subjects: replaySubjects(trial, moment).map(({ kind, name }) => `${kind} ${name}`),
    data: trial.loss && dataStateOf(trial.loss, moment),
  };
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
  // It pauses when the new database serves, which takes 3 s from its start.
  const { now = 0, speed, marks } = page.frame;
  const violation = marks?.timelineEvents.find(({ what }) => what === 'property');
  expect([speed, violation]).toMatchObject([0, { property: 'site_db keeps its data', at: now - 3 * second }]);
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

test('the time of an address bounds the outages of its replay, which pauses at its end', async () => {
  const { byMachine } = await gridOf(
    `services:
      api: { image: acme/api, deploy: { replicas: 2, ${onWorkers} } }
      web: { image: acme/web, ports: ['80:80'], environment: [API_URL=http://api], deploy: { replicas: 3, ${onWorkers} } }`,
    ['machine lost'],
  );
  const cell = cellsOf(byMachine, 'web:80', 'machine lost').find(({ seconds }) => seconds > 0);
  const page = await click(cell);
  const { now, end, speed, marks } = page.frame;
  expect(stageOf(page).subjects).toEqual(['service site_web', 'service site_api']);
  expect([now, speed, cell?.isSpan]).toEqual([end, 0, true]);
  const lengths = marks?.properties?.[0]?.outages.map(({ from, to = from }) => to - from) ?? [];
  const longest = Math.max(...lengths) / second;
  // The cell adds what the slowest heartbeat would cost.
  expect(cell?.seconds).toBeGreaterThanOrEqual(longest);
  expect(cell?.seconds).toBeLessThan(longest + 10);
});

test('a replay of lost data pauses when the loss can be seen, wherever the data was', async () => {
  const { byGroup } = await gridOf(
    `services:
      named: { ${postgres}, volumes: [rows:/var/lib/postgresql/data], deploy: { ${onWorkers} } }
      bound: { ${postgres}, volumes: [/srv/rows:/var/lib/postgresql/data], deploy: { ${onWorkers} } }
      reader: { image: acme/reader, volumes: [/srv/rows:/rows:ro], deploy: { mode: global } }
      anonymous: { ${postgres}, deploy: { ${onWorkers} } }
volumes: { rows: {} }`,
    ['machine lost'],
  );
  const volumes = { named: ['site_rows'], bound: ['/srv/rows'], anonymous: Array(2).fill('[0-9a-f]{64}') };
  for (const [name, sources] of Object.entries(volumes)) {
    const page = await click(cellsOf(byGroup, name, 'machine lost')[0]);
    const lost = page.machines.find(({ truth }) => truth === 'off')?.name;
    expect(stageOf(page), name).toEqual({
      subjects: [
        ...sources.map((source) => expect.stringMatching(`^volume ${source}$`)),
        `service site_${name}`,
      ],
      data: { is: 'left behind', holders: [lost], empty: [expect.stringMatching(/^worker/)] },
    });
  }
});

test.each([
  ['nginx', '/etc/nginx/conf.d/default.conf', 'server { location / { proxy_pass http://app; } }'],
  ['caddy', '/etc/caddy/Caddyfile', ':80 {\n  reverse_proxy app:80\n}\n'],
])(
  'an address behind %s is unknown without its routes, and down with its backend',
  async (image, target, routes) => {
    const stack = `services:
  front: { image: ${image}, ports: ['80:80'], configs: [{ source: site, target: ${target} }], deploy: { mode: global } }
  app: { image: acme/app, deploy: { placement: { constraints: [node.hostname == worker2] } } }
configs: { site: { file: ./site.conf } }`;
    const states = async (files: Readonly<Record<string, string>>) => {
      const { byMachine } = await gridOf(stack, ['machine lost'], files);
      return cellsOf(byMachine, byMachine.rows[0]?.name ?? '', 'machine lost').map(({ state }) => state);
    };
    expect(new Set(await states({}))).toEqual(new Set(['unknown']));
    expect((await states({ 'site.conf': routes }))[2]).toBe('waits for its machine');
  },
);
