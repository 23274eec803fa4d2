// The figures of `swarmlab run`: a comparison and the file of `--csv` have those that the variant's own run prints.

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import papa from 'papaparse';
import { expect, test } from 'vitest';
import { splitCommandLine } from '../../../../src/lab/base/shell-words.ts';
import { cli } from '../../../support/built.ts';
import { inFullRun } from '../../../support/tiers.ts';
import { temporaryFolder } from '../../../tools/tolerance/files.ts';
import { inProcess } from '../in-process.ts';

const { folder, write } = temporaryFolder();
const read = (name: string): string => readFileSync(join(folder, name), 'utf8');
const csvIn = (name: string) =>
  papa.parse<Record<string, string>>(read(name), { header: true, skipEmptyLines: true }).data;

async function swarmlab(line: string) {
  const { code, out, err } = await inProcess(splitCommandLine(line), folder);
  return { code, out, text: out + err };
}

write(
  'release.sh',
  'lab cluster --managers 1 --workers 1',
  'docker service create -q --name web -p 80:80 nginx:1.27',
  "lab property 'web responds within 1s'",
  'start=$(date +%s)',
  'docker service update -q --image nginx:1.28 web',
  'docker service update -q --image nginx:1.27 web',
  'lab record deploy $(($(date +%s) - start + $(lab random 100)))',
);
const orders = ['stop-first', 'start-first'];
const release = `release.sh --measure 'web responds'`;
const vary = `--vary web.update-order=${orders.join()}`;

/** The cells of a variant after its value, from all tables. */
function cellsOf(out: string, value: string): readonly string[] {
  const rows = out.split('\n').map((line) => line.trim().split(/ {2,}/));
  return rows.flatMap(([first, ...cells]) => (first === value ? cells : []));
}

/** The groups of a pattern, or `otherwise` if it does not match. */
function groupsIn(text: string, pattern: RegExp, ...otherwise: readonly string[]): readonly string[] {
  return pattern.exec(text)?.slice(1) ?? otherwise;
}

const requests = /([\d.]+) failed requests, (\d+%)/;
const property = 'web responds within 1s';

test('with one seed, each cell is what the own run prints', async () => {
  const { out } = await swarmlab(`run ${release} ${vary}`);
  expect(cellsOf(out, 'stop-first')).toContain('2');
  for (const order of orders) {
    const set = order === 'stop-first' ? '' : `--set web.update-order=${order}`;
    const { code, text } = await swarmlab(`run ${release} --keep-going --quiet ${set}`);
    const [outages, longest, total] = groupsIn(
      text,
      /(\d+) outages, longest (\S+), total (\S+)/,
      '0',
      '0s',
      '0s',
    );
    expect(cellsOf(out, order)).toEqual([
      ...(code === 0 ? ['passed', '-'] : ['FAILED', property]),
      ...[outages, total, longest],
      ...groupsIn(text, requests, '0', '0%'),
      ...groupsIn(text, /^deploy: (\d+)$/m),
    ]);
  }
});

test('with several seeds, each cell and each row of CSV is that of the own run', async () => {
  const seeds = `${release} --seeds 1..3`;
  const { out } = await swarmlab(`run ${seeds} ${vary} --csv all.csv --html page.html`);
  expect(out).toContain(`swarmlab run ${seeds} --keep-going\n`);
  for (const order of orders) {
    const set = order === 'stop-first' ? '' : `--set web.update-order=${order}`;
    const { code, text } = await swarmlab(`run ${seeds} --quiet --csv own.csv ${set}`);
    expect(cellsOf(out, order)).toEqual([
      code === 0 ? 'passed' : 'FAILED',
      `${groupsIn(text, /(\d+) failed \(/)} of 3`,
      code === 0 ? '-' : property,
      ...groupsIn(text, /an outage in (\d of 3)/, '0 of 3'),
      ...groupsIn(text, /mean of all seeds: total (\S+),/, '0s'),
      ...groupsIn(text, /median (\S+), 90th percentile (\S+), longest (\S+)/, '0s', '0s', '0s'),
      ...groupsIn(text, requests, '0', '0%'),
      ...groupsIn(text, /^deploy: median (\d+ \(\d+ to \d+\))$/m),
    ]);
    expect(csvIn('all.csv').filter((row) => row['web.update-order'] === order)).toEqual(
      csvIn('own.csv').map((row) => ({ 'web.update-order': order, ...row })),
    );
  }
  expect(
    csvIn('all.csv')
      .map(({ seed, verdict }) => `${seed} ${verdict}`)
      .join(),
  ).toBe('1 failed,2 failed,3 failed,1 passed,2 passed,3 passed');
  expect(read('page.html')).toMatch(new RegExp(`<h1><span class="badge good">RESULT.*>${property}<`, 's'));
});

test('a row of CSV has the numbers of the JSON of its seed, under headings with units', async () => {
  const { out } = await swarmlab(`run ${release} --seed 2 --json --csv one.csv`);
  const { measurements, records } = JSON.parse(out);
  const [{ total, longest, requests }] = measurements[0].seeds;
  expect(csvIn('one.csv')).toEqual([
    {
      seed: '2',
      verdict: 'failed',
      'failed property': property,
      'web responds: outages': '2',
      'web responds: total (s)': String(total),
      'web responds: longest (s)': String(longest),
      'web responds: failed requests': String(requests.failed),
      'web responds: share (%)': '100',
      deploy: String(records[0].seeds[0].value),
    },
  ]);
});

write(
  'two.ts',
  'export default [1, -2].map((value) => ({',
  "  title: 'with ' + value,",
  '  cluster: { managers: 1, workers: 1 },',
  "  script: (lab) => lab.record('x', value),",
  '}));',
);

test('the scenarios of a file keep their own figures', async () => {
  const { out } = await swarmlab('run two.ts --vary workers=1,2 --csv two.csv');
  expect(cellsOf(out, '2')).toEqual(['passed', '1', '-2']);
  expect(read('two.csv')).toMatch(
    /^workers,scenario,seed,.*,x\n1,with 1,1,passed,,1\n1,with -2,1,passed,,-2\n2,/,
  );
  await swarmlab('run two.ts --csv two.csv');
  expect(csvIn('two.csv')).toMatchObject([{ scenario: 'with 1' }, { scenario: 'with -2' }]);
});

test('a plan repeats the record of a scenario', async () => {
  write(
    'one.ts',
    "export default { title: 'one', cluster: { managers: 1 }, script: (lab) => lab.record('a b', -1.5) };",
  );
  await swarmlab('run one.ts --plan one.json');
  expect((await swarmlab('run one.json')).text).toContain('\na b: -1.5\n');
});

test("--csv does not replace a user's own table, and changes nothing after an error", async () => {
  write('hosts.csv', 'name,seed,verdict,zone', 'worker1,1,good,a');
  expect(await swarmlab('run two.ts --csv hosts.csv')).toMatchObject({
    code: 1,
    text: expect.stringContaining('that file is not a table that swarmlab has written'),
  });
  write('old.csv', 'seed,verdict,failed property', '1,passed,');
  await swarmlab('run missing.sh --csv old.csv');
  expect([read('hosts.csv'), read('old.csv')]).toEqual([
    expect.stringContaining('worker1'),
    expect.stringContaining('1,passed'),
  ]);
});

test('a comparison names the variant in which a command failed unnoticed', async () => {
  write(
    'delay.sh',
    'lab cluster --managers 1 --workers 0',
    'docker service create -d --restart-delay "$DELAY" nginx',
    'sleep 1',
  );
  const { out } = await swarmlab("run delay.sh --vary 'DELAY=10, 10s'");
  expect(out.match(/^note: .* failed/gm)).toEqual(['note: with DELAY=10, delay.sh: line 2 failed']);
});

test('child processes return the same figures', inFullRun, async () => {
  const line = `${release} --seeds 1..2 ${vary} --json`;
  const args = [cli, 'run', ...splitCommandLine(line)];
  // The options of the tests hide all cores but one.
  const env = { ...process.env, NODE_OPTIONS: '' };
  const { stdout } = spawnSync(process.execPath, args, { cwd: folder, env, encoding: 'utf8' });
  expect(stdout).toBe((await swarmlab(`run ${line}`)).out);
});
