// The stack check of the page: it answers as the command does, and each cell plays what it says.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, expect, test } from 'vitest';
import { stackCommand } from '../../../../src/apps/cli/check/stack.ts';
import type { CheckOrder, CheckProgress, CheckReport } from '../../../../src/apps/web/check-protocol.ts';
import { check } from '../../../../src/apps/web/worker/check.ts';
import { checkDefinition } from '../../../../src/tools/run/check-test.ts';
import { planWorkload } from '../../../../src/tools/run/plan-workload.ts';
import type { Grid, GridTable } from '../../../../src/tools/stack-check/grid/grid.ts';
import { type GridCell, gridCellOf } from '../../../../src/tools/stack-check/grid/grid-cell.ts';
import { stagedPlan } from '../../../../src/tools/stack-check/grid/staged-plan.ts';
import type { ResultWithFixes } from '../../../../src/tools/stack-check/remedies/fixed-result.ts';
import { inFullRun } from '../../../support/tiers.ts';
import { folderWith } from '../../../tools/project/folders.ts';
import { postgres } from '../../../tools/stack-check/checks.ts';
import { captured } from '../../cli/captured.ts';
import { examples } from './finding-examples.ts';

type Files = Readonly<Record<string, string>>;

async function progressOf(files: Files, order: Partial<CheckOrder>): Promise<readonly CheckProgress[]> {
  const received: CheckProgress[] = [];
  const listed = Object.entries(files).map(([name, text]) => ({ name, text }));
  await check({ folder: 'site', path: '.', language: 'en', files: listed, ...order }, (progress) =>
    received.push(structuredClone(progress)),
  );
  return received;
}

/** The page has none of these. */
const commandFlag = /--(?:env-file|name|swarm|verbose|diff|fixed|show|html|survive|managers|workers)\b/;

function textsOf({ headline, addresses, form, findings, sections }: CheckReport): string {
  const own = sections.map(({ title, lines, isGuess }) => (isGuess ? lines : [title, lines]));
  return JSON.stringify([headline, addresses, form, findings.map(({ rows }) => rows), own]);
}

async function inPage(files: Files, order: Partial<CheckOrder> = {}) {
  const received = await progressOf(files, order);
  const [findings, done] = received.slice(-2);
  assert(findings?.kind === 'findings' && done?.kind === 'done', JSON.stringify(done));
  const partial = received.flatMap((each) => (each.kind === 'trials' ? each.grid : []));
  expect(textsOf(done.report)).not.toMatch(commandFlag);
  return { received, partial, grid: findings.grid, report: done.report };
}

function cellsOf({ rows, columns }: GridTable, name: string, group: string): readonly GridCell[] {
  const { cells = [] } = rows.find((row) => row.name === name) ?? {};
  return cells.flatMap((cell, i) => (columns[i]?.group === group && cell) || []);
}

/** The first property that the replay of a cell violates. */
async function violatedBy({ replay }: Pick<GridCell, 'replay'>): Promise<string | undefined> {
  assert(replay !== undefined);
  const { plan } = await stagedPlan(replay);
  const { broken } = await checkDefinition(
    { workload: planWorkload(plan), skipsRepair: true },
    { seed: plan.seed },
  );
  return broken && `${broken.verdict}: ${broken.property}`;
}

interface ReportJson extends Pick<ResultWithFixes, 'addresses' | 'caveats' | 'cells' | 'fixedOverrides'> {
  readonly verdict: string;
  readonly weaknesses: readonly { breaks: string; severity: string; mend?: object }[];
  readonly mended: string;
}

async function expectSameAnswer(
  files: Files,
  { grid, report }: Awaited<ReturnType<typeof inPage>>,
): Promise<void> {
  const root = folderWith(files);
  const { out } = await captured(() => stackCommand([root], { json: true }));
  const command: ReportJson = JSON.parse(out);
  expect(report.verdict).toBe(command.verdict);
  expect(report.findings.map(({ breaks, severity, fix }) => [breaks, severity, fix !== undefined])).toEqual(
    command.weaknesses.map(({ breaks, severity, mend }) => [breaks, severity, mend !== undefined]),
  );
  // The JSON hides a password, and the user's file keeps it.
  for (const { text } of report.fix?.files.filter(({ name }) => name !== 'swarmlab.yml') ?? [])
    expect([command.mended, ...(command.fixedOverrides ?? [])]).toContain(
      text.replace('PASSWORD: secret', 'PASSWORD: redacted'),
    );
  const shown = report.sections.flatMap(({ lines }) => lines).join('\n');
  for (const { text } of command.caveats) expect(shown).toContain(text.replaceAll(`${root}/`, ''));
  for (const cell of command.cells.filter(({ service }) => service !== '')) {
    expect(cellsOf(grid.byGroup, cell.service, cell.group)).toMatchObject([gridCellOf(cell)]);
    const apart = cellsOf(grid.byMachine, cell.service, cell.group);
    if (cell.group !== 'machine lost' || apart.some(({ state }) => state === 'not tested')) continue;
    expect(new Set(apart.flatMap(({ findings }) => findings))).toEqual(new Set(cell.findings));
    expect(Math.max(...apart.map(({ seconds }) => seconds))).toBe(gridCellOf(cell).seconds);
    if (cell.harm !== undefined && cell.harm !== 'down for a time')
      expect(apart.map(({ state }) => state)).toContain(cell.harm);
  }
  for (const { address, faults, deploy, dataLost = [] } of command.addresses) {
    const [release] = cellsOf(grid.byMachine, address, 'new image');
    if (deploy?.state === 'up' && release?.state !== 'data is lost')
      expect(release?.seconds).toBe(deploy.failsFor);
    const cells = cellsOf(grid.byMachine, address, 'machine lost');
    const down = grid.byMachine.columns.filter((_, i) => /^stays|^waits/.test(cells[i]?.state ?? ''));
    if (faults.state === 'up') expect(Math.max(...cells.map(({ seconds }) => seconds))).toBe(faults.failsFor);
    if (faults.state === 'down')
      expect(down.map(({ machine }) => machine).sort()).toEqual(
        faults.at.flatMap((each) => each.with).sort(),
      );
    if (faults.state === 'broken') expect(down.length).toBe(cells.length);
    if (cells.some(({ state }) => state === 'data is lost')) expect(dataLost).not.toEqual([]);
  }
}

const onWorkers = 'deploy: { placement: { constraints: [node.role == worker] } }';
const shop: Files = {
  'swarmlab.yml': 'managers: 1\nworkers: 2\n',
  'data/stack.yml': `services:\n  db: { ${postgres}, volumes: [rows:/var/lib/postgresql/data], ${onWorkers} }\nvolumes: { rows: {} }\n`,
  'app/stack.yml': `services:\n  web: { image: nginx, ports: ['80:80'], environment: [DB_HOST=db], networks: [data_default], ${onWorkers} }\nnetworks: { data_default: { external: true } }\n`,
};

test(
  'a project loses its data with one machine, and waits for that machine once it is fixed',
  inFullRun,
  async () => {
    const before = await inPage(shop);
    await expectSameAnswer(shop, before);
    const lost = (table: GridTable, name: string) => cellsOf(table, name, 'machine lost');
    const filled = before.partial.map(({ byMachine }) => lost(byMachine, 'data_db').length);
    expect([...new Set(filled)]).toEqual([0, 1, 2, 3]);
    const [loss, ...others] = lost(before.grid.byMachine, 'app_web:80').filter(({ severity }) => severity);
    assert(loss !== undefined);
    expect([loss, others]).toMatchObject([{ state: 'data is lost', service: 'data_db', number: 1 }, []]);
    expect(await violatedBy(loss)).toBe('violated: data_db keeps its data');

    const { files = [], commands } = before.report.findings[0]?.fix ?? {};
    expect(files.map(({ name }) => name)).toEqual(['data/stack.yml']);
    expect(commands?.join()).toContain('docker node update --label-add');
    const after = await inPage({
      ...shop,
      ...Object.fromEntries(files.map(({ name, text }) => [name, text])),
    });
    const wait = lost(after.grid.byMachine, 'app_web:80').find(({ service }) => service === 'data_db');
    assert(wait !== undefined);
    expect([after.report.verdict, wait.state, wait.severity]).toEqual([
      'held',
      'waits for its machine',
      undefined,
    ]);
    expect(await violatedBy(wait)).toBe('violated: app_web:80 responds within 2m');
  },
);

test(
  'the fix for a lost quorum changes swarmlab.yml, and a violated property is stated with full names',
  inFullRun,
  async () => {
    const { grid, report } = await inPage({
      'swarmlab.yml': 'managers: 2 # for now\nworkers: 2\nproperties: [web.running >= 1]\n',
      'stack.yml': `services: { web: { image: nginx, ${onWorkers} } }\n`,
    });
    expect(report.findings.find(({ name }) => name === 'no-majority')?.fix?.files).toEqual([
      { name: 'swarmlab.yml', text: 'managers: 3 # for now\nworkers: 1\nproperties: [web.running >= 1]\n' },
    ]);
    expect(cellsOf(grid.byMachine, 'web', 'machine lost').slice(0, 2)).toMatchObject(
      Array(2).fill({ state: 'not tested', reason: 'the managers lost their quorum' }),
    );
    const violated = cellsOf(grid.byMachine, '', 'machine lost').filter(({ severity }) => severity);
    expect(violated.map(({ replay }) => replay?.properties)).toEqual([
      ['has quorum within 1m'],
      ['has quorum within 1m'],
      ['site_web.running >= 1'],
    ]);
  },
);

test(
  'a cell names the finding that its harm comes from, and a finding without a failure cannot be played',
  inFullRun,
  async () => {
    const { grid, report } = await inPage({
      'stack.yml': `services:
  blog: { image: 'wordpress:6.5', ports: ['8080:80'], volumes: ['files:/var/www/html'], deploy: { replicas: 2 } }
volumes: { files: {} }`,
      'swarmlab.yml': 'managers: 1\nworkers: 3',
    });
    for (const table of [grid.byMachine, grid.byGroup]) {
      const [cell] = cellsOf(table, 'blog', 'new image');
      const named = report.findings[(cell?.number ?? 0) - 1];
      expect(cell).toMatchObject({
        state: 'data is lost',
        findings: expect.arrayContaining(['update-loses']),
      });
      expect([named?.name, named?.severity, named?.replay]).toEqual([
        'data-left-behind',
        cell?.severity,
        undefined,
      ]);
    }
  },
);

test.each(['worker', 'manager'])(
  'after a pin, the %s that had the data has the label',
  inFullRun,
  async (role) => {
    const stack = `services:
  db: { ${postgres}, volumes: [rows:/var/lib/postgresql/data], deploy: { placement: { constraints: [node.role == ${role}] } } }
volumes: { rows: {} }`;
    const files = { 'stack.yml': stack, 'swarmlab.yml': 'managers: 3\nworkers: 3' };
    const machinesWith = (state: string, { byMachine }: Grid) =>
      cellsOf(byMachine, 'db', 'machine lost').flatMap((cell, i) =>
        cell.state === state ? [byMachine.columns[i]?.machine] : [],
      );
    const { grid, report } = await inPage(files);
    const { files: changed = [], labels = [] } = report.fix ?? {};
    const fixed = await inPage(
      { ...files, ...Object.fromEntries(changed.map(({ name, text }) => [name, text])) },
      { labels },
    );
    expect(machinesWith('data is lost', grid)).toHaveLength(1);
    expect(machinesWith('waits for its machine', fixed.grid)).toEqual(machinesWith('data is lost', grid));
  },
);

test('answers are written to swarmlab.yml, and the name and the variables reach the stack', async () => {
  const files = {
    'swarmlab.yml': 'managers: 1 # small\n',
    'stack.yml': `services: { web: { image: 'nginx:$TAG', ports: ['$PORT:80'] } }\n`,
  };
  const answers = [{ at: ['workers'], value: 1 }];
  const { received, report } = await inPage(files, {
    path: 'stack.yml',
    name: 'shop',
    variables: { PORT: '81' },
    answers,
  });
  expect(received[0]).toEqual({
    kind: 'settings',
    file: { name: 'swarmlab.yml', text: 'managers: 1 # small\nworkers: 1\n' },
  });
  expect(report.form).toMatchObject({ managers: 1, workers: 1, name: 'shop', unset: [{ name: 'TAG' }] });
  expect(report.addresses[1]?.[0]).toBe('web:81');
});

test(
  'a fix that names a network of the stack says that the name of the stack is assumed',
  inFullRun,
  async () => {
    const { files: stack } = examples['proxy-wrong-network'][0];
    assert(typeof stack === 'string');
    const files = { 'stack.yml': stack, 'swarmlab.yml': 'managers: 1\nworkers: 0' };
    const fixOf = async (order: Partial<CheckOrder>) =>
      JSON.stringify((await inPage(files, { path: 'stack.yml', ...order })).report.findings[0]?.rows);
    expect(await fixOf({})).toMatch(/network=site_front.*assumed to be named site/);
    expect(await fixOf({ name: 'shop' })).toMatch(/network=shop_front(?!.*assumed to be named)/);
    const { out } = await captured(() => stackCommand([join(folderWith(files), 'stack.yml')], {}));
    expect(out.replace(/\s+/g, ' ')).toMatch(/_front.*if the stack is not named \S+, rerun with --name/);
  },
);

test('a file that is rejected for want of a variable names it, and advises no flag', async () => {
  const files = { 'stack.yml': 'services: { web: { image: nginx, networks: [net-$NET] } }\n' };
  expect(await progressOf(files, { path: 'stack.yml' })).toEqual([
    { kind: 'failed', reason: expect.not.stringMatching(commandFlag), unset: [{ name: 'NET' }] },
  ]);
});

const weak = new URL('../../../tools/stack-check/weak/', import.meta.url);
/** No property expresses these. */
const withoutProperty = ['members-apart'];

test.each(readdirSync(weak))(
  '%s has the answer of the command, and its findings and red cells play',
  inFullRun,
  async (name) => {
    const files = { 'stack.yml': readFileSync(new URL(name, weak), 'utf8') };
    const page = await inPage(files);
    await expectSameAnswer(files, page);
    for (const finding of page.report.findings.filter(({ name }) => !withoutProperty.includes(name)))
      expect(await violatedBy(finding), finding.name).toMatch(/^violated/);
    const red = [page.grid.byMachine, page.grid.byGroup]
      .flatMap(({ rows }) =>
        rows.flatMap(({ cells }) => cells.flatMap((cell) => (cell?.severity ? cell : []))),
      )
      .filter(({ findings }) => !findings.some((each) => withoutProperty.includes(each)));
    for (const cell of new Map(red.map((each) => [JSON.stringify(each.replay), each])).values())
      expect(await violatedBy(cell), `${cell.service}: ${cell.findings}`).toMatch(/^violated/);
  },
);

test('the Chinese page has Chinese findings, caveats and reasons', async () => {
  const { grid, report } = await inPage(
    {
      'swarmlab.yml': 'managers: 2\nworkers: 1\n',
      'stack.yml': `services: { web: { image: nginx, ${onWorkers} } }\n`,
    },
    { language: 'zh' },
  );
  // The repair for the trials promotes the only worker, which is no fault of web.
  expect(report.findings.map(({ name }) => name)).not.toContain('never-comes-up');
  const texts = [
    report.headline[1],
    report.findings[0]?.breaks,
    report.findings[0]?.rows[2]?.text,
    report.sections[0]?.lines[0],
    cellsOf(grid.byMachine, 'web', 'machine lost')[0]?.reason,
  ];
  expect(texts.filter((text) => !/\p{Script=Han}/u.test(text ?? ''))).toEqual([]);
});

test('the page misses a file only if it would have read it', async () => {
  const stack =
    'services: { web: { image: nginx, env_file: web.env, secrets: [key] } }\nsecrets: { key: { file: key.pem } }';
  const missing = async (path: string) =>
    textsOf(
      (await inPage({ 'stack.yml': stack, 'swarmlab.yml': 'managers: 1\nworkers: 0' }, { path })).report,
    ).match(/(?<=the missing file )\S+/g);
  expect([new Set(await missing('.')), await missing('stack.yml')]).toEqual([new Set(['web.env']), null]);
});
