// Reports group by cause, and name their slowest run.

import { expect, test } from 'vitest';
import { toleranceText } from '../../../src/testing.ts';
import { namedTogether } from '../../../src/tools/report/property-names.ts';
import { tolerance } from '../../support/brief-library.ts';
import { inFullRun } from '../../support/tiers.ts';
import { reportWriter } from './reports.ts';

const { file, campaign, tolerance: search } = reportWriter();
const create = (name: string, flags: string) => `docker service create -d --name ${name} ${flags} nginx\n`;
const on = (machine: string) => `--constraint node.hostname==${machine}`;
const small = 'lab cluster --managers 1 --workers 2\n';
const databases = file(
  'pinned.sh',
  `${small}${create('a', on('worker1'))}${create('b', on('worker1'))}${create('c', on('worker2'))}sleep 20\n`,
);

test(
  'identical services get one answer, whichever of them the seed puts on two managers',
  inFullRun,
  async () => {
    const services = ['a', 'b', 'c'].map((name) => create(name, '--replicas 2')).join('');
    const report = await tolerance(file('twins.sh', `lab cluster --managers 3 --workers 3\n${services}`), {
      seeds: [1],
      upTo: 2,
      spare: ['workers'],
    });
    expect(report.properties.map(({ tolerates }) => tolerates)).toEqual([1, 1, 1, 1]);
    expect(toleranceText(report, { verbose: true })).toMatch(
      /\{a, b, c\}\.running >= 1 within 2m +tolerates any 1 machine/,
    );
  },
);

test('a search has one entry for each cause, and no "no outage" beside a lasting one', async () => {
  const flags = {
    upTo: 1,
    spare: ['manager1'],
    property: ['a', 'b', 'c'].map((name) => `${name}.running >= 1 within 1m`),
  };
  const { out, text } = await search([databases], flags);
  expect(out.match(/property +.*\n +fails with .*/g)?.map((rows) => rows.replace(/\s+/g, ' '))).toEqual([
    'property {a, b}.running >= 1 within 1m fails with worker1',
    'property c.running >= 1 within 1m fails with worker2',
  ]);
  expect(text).toContain('does not tolerate every single machine - ');
  expect(text).not.toContain('no outage');
  const own = "--property 'b.running >= 1 within 1m' --faults";
  const brief = await search([databases], { ...flags, verbose: false });
  expect([brief.out, text, out].map((each) => each.includes(own))).toEqual([false, true, true]);
});

test('data that is lost comes first, apart from data that waits for its machine', async () => {
  const volume = '--mount src=data,dst=/data';
  const script = `${small}${create('pinned', `${volume} ${on('worker1')}`)}${create('free', `${volume}2 --constraint node.role==worker`)}`;
  const properties = ['pinned keeps its data', 'free keeps its data'];
  const report = await tolerance(file('data.sh', script), {
    seeds: [1],
    upTo: 1,
    spare: ['manager1'],
    properties,
  });
  const text = toleranceText(report, { verbose: true });
  expect(text).toMatch(/^RESULT .*\n\n.*lacks the old data, .*\.\n +property +free keeps its data\n/);
  expect(toleranceText(report).match(/its new task lacks the old data/g)).toHaveLength(1);
});

test('a campaign lists its violations by cause', async () => {
  const property = ['a', 'b', 'c'].map((name) => `${name}.running >= 1 within 1m`);
  const flags = {
    property,
    spare: ['manager1'],
    faultKinds: ['crash'],
    rounds: 1,
    concurrent: 1,
    json: true,
  };
  const { text } = await campaign(databases, flags);
  expect(text).toMatch(
    /may only run on worker1 \((?:2 seeds, first )?seed \d\) violates \{a, b\}\.running >= 1 within 1m /,
  );
  expect(text).toMatch(/may only run on worker2 \((?:2 seeds, first )?seed \d\) /);
});

test('a campaign calls the faults that it injected as it calls those that it did not', async () => {
  const { out } = await campaign(databases, {
    faultKinds: ['restart'],
    property: ['a.running >= 1 within 5m'],
    verbose: true,
  });
  expect(out).toMatch(/Faults injected: (\d+) \(\1 restart\)/);
  expect(out).toContain('faults of the kinds crash, isolate');
});

test('only properties that differ in nothing but their service share a name', () => {
  const texts = [
    'a responds',
    'never a.running < 1',
    'b responds',
    'c responds within 1m',
    'never b.running < 1',
  ];
  expect(namedTogether(texts.map((property) => ({ property }))).map(({ name }) => name)).toEqual([
    '{a, b} responds',
    'never {a, b}.running < 1',
    'c responds within 1m',
  ]);
});
