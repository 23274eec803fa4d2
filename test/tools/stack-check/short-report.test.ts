// The default report of a stack check: causes, questions and whole fixes.

import { expect, test } from 'vitest';
import { chinese } from '../../../src/tools/stack-check/catalogue/chinese.ts';
import { checkStack } from '../../../src/tools/stack-check/check.ts';
import type { FindingWithFix } from '../../../src/tools/stack-check/remedies/fixed-result.ts';
import { unwrapped } from '../report/unwrapped.ts';
import { check, postgres } from './checks.ts';
import { englishLines } from './chinese.ts';
import { reportText } from './report-text.ts';

const text = `services:
  books: { image: example/books, ports: ["80:80"], volumes: ["/mnt/pool/books:/x"] }
  films: { image: example/films, volumes: ["/mnt/pool/films:/y"] }
  db1: { image: postgres:16, ports: ["5432:5432"], environment: [POSTGRES_PASSWORD=x] }
  db2: { image: postgres:16, environment: [POSTGRES_PASSWORD=x] }
`;
const stack = { stack: 'shop', text, env: new Map() };
const size = { managers: 1, workers: 1 };
const result = { ...(await checkStack(stack, size)), fixedText: text };
const options = { file: 'shop.yml' };
const reportWith = (findings: readonly FindingWithFix[]) => reportText({ ...result, findings }, options);
const errors = result.findings.filter(({ severity }) => severity === 'error');
const warnings = result.findings.filter(({ severity }) => severity === 'warning');

test('one mistake in two services is one entry, and one guess is one question with one answer', () => {
  const report = reportText(result, options);
  expect(report.match(/^(?:error|question) \d/gm)).toEqual(['error 1', 'question 1']);
  expect(unwrapped(report)).toMatch(/error 1 shop\.yml:4: db1 loses .* same for db2 /);
  expect(unwrapped(report)).toMatch(
    / books .* same for films .* storage: \{ \/mnt\/pool: local \} # or \/mnt\/pool: shared/,
  );
  expect(englishLines(reportText(result, { ...options, catalogue: chinese }))).toEqual([]);
});

test('a cell has the condition on which it rests, but not if an error explains it', () => {
  const report = reportText(result, options);
  expect(report).toMatch(/^ +books:80 +down with the machine of books, if .* fails for \d+ s +kept$/m);
  expect(report).toMatch(/^ +db1:5432 .* lost \(db1\)$/m);
});

test('a verbose report counts and lists its caveats, and calls no outage ok', () => {
  const report = reportText(result, { ...options, isVerbose: true });
  expect(report).toMatch(/It has \d+ caveats.*gap \d+s.*\nAssumed/s);
  expect(report).not.toMatch(/ok \d+s/);
});

test('a long report asks three questions, each with its answer, and names the other warnings', () => {
  const many = ['a', 'b', 'c', 'd', 'e'].flatMap((name) =>
    warnings.map((finding) => ({
      ...finding,
      breaks: `${name} breaks`,
      guesses: finding.guesses.map((guess) => ({ ...guess, correction: { at: [name], value: 1 } })),
    })),
  );
  const report = reportWith([...errors, ...many]);
  expect(report.split('\n').length).toBeLessThanOrEqual(40);
  expect(report.match(/\w(?=": 1 {2}# question \d$)/gm)).toEqual(['a', 'b', 'c']);
  expect(report).toMatch(/also +d breaks .* and 3 more/);
});

test.each([
  [2, 2],
  [30, 0],
])('of a fix with %i commands, %i are shown, and its edit only with all of them', (length, shown) => {
  const commands = Array.from({ length }, (_, i) => `docker node update --label-add a${i}=yes NODE`);
  const fix = { commands, changes: [{ at: ['services', 'db1', 'user'], value: 'edited' }] };
  const report = reportWith(errors.map((finding) => ({ ...finding, fix })));
  expect(report.match(/--label-add/g) ?? []).toHaveLength(shown);
  expect(report.includes('edited')).toBe(shown > 0);
});

test('a pass counts its guesses, and shows every condition', () => {
  const caveats = ['a', 'b', 'c', 'd', 'e'].flatMap((id) =>
    (['condition', 'guess'] as const).map((kind) => ({ id, kind, text: `${kind} ${id}` })),
  );
  const cells = result.cells.filter(({ verdict }) => verdict === 'held');
  const report = reportText({ ...result, findings: [], cells, caveats }, options);
  expect(report).toMatch(/^PASSED .* 10 caveats\./s);
  expect(report.match(/condition \w$/gm)).toHaveLength(5);
  expect(report).not.toContain('guess');
});

test('services whose updates lose requests for one reason are one entry', async () => {
  const services = ['a', 'b', 'c'].map(
    (name, i) => `  ${name}: { image: example/${name}, ports: ["8${i}:80"], deploy: { replicas: 2 } }`,
  );
  const found = await check(['services:', ...services].join('\n'), ['new image']);
  const report = reportText({ ...found, fixedText: '' }, options);
  expect(found.findings).toHaveLength(3);
  expect(report.match(/\(update-loses\)/g)).toHaveLength(1);
  expect(report).toMatch(/same for +b and c/);
});

test('the table of long addresses fits the terminal', () => {
  const addresses = result.addresses.map((each) => ({ ...each, address: `https://${'a'.repeat(20)}.test` }));
  const lines = reportText({ ...result, addresses }, { ...options, columns: 72 }).split('\n');
  const table = lines.slice(2, lines.indexOf('', 2));
  expect(table.length).toBeGreaterThan(addresses.length + 1);
  expect(table.filter((line) => line.length > 72)).toEqual([]);
});

test('a long cell is not repeated in the next row', () => {
  const at = ['a', 'b', 'c'].map((hop) => ({ hop, with: ['worker1'] }));
  const addresses = result.addresses.map((each) => ({
    ...each,
    conditions: [],
    faults: { state: 'down', at } as const,
  }));
  const report = reportText({ ...result, addresses }, options);
  expect(report.match(/down with|as above/g)).toEqual(['down with', 'as above']);
});

test('a long table keeps the sites, and the addresses that go down', () => {
  const addresses = result.addresses.slice(0, 1).flatMap((base) => {
    const up = { ...base, faults: { state: 'up', failsFor: 0 }, dataLost: ['db1'] } as const;
    return [
      ...Array.from({ length: 10 }, (_, i) => ({ ...up, address: `books:${i}` })),
      { ...base, address: 'down:80', faults: { state: 'down', at: [] }, dataLost: [] } as const,
      { ...up, address: 'http://a.test' },
    ];
  });
  expect(reportText({ ...result, addresses }, options)).toMatch(
    /data\n +down:80 .*\n +http:\/\/a\.test .*\n +books:0 .*and 4 more: see --verbose/s,
  );
});

test('of several errors with one cause, one that has a fix is shown', () => {
  const fix = { changes: [{ at: ['services', 'db2', 'hostname'], value: 'db2' }], commands: [] };
  const both = errors.slice(0, 1).flatMap((error) => [error, { ...error, breaks: 'db2 breaks', fix }]);
  expect(reportWith(both)).toMatch(/db2 breaks.*hostname: db2/s);
});

test.each([
  ['stop-first', []],
  ['start-first', undefined],
])('data counts as kept only without a second writer: %s', async (order, dataLost) => {
  const keys = `ports: ['5432:5432'], volumes: ['rows:/var/lib/postgresql/data'], deploy: { update_config: { order: ${order} } }`;
  const { addresses } = await check(`volumes: { rows: {} }\nservices: { db: { ${postgres}, ${keys} } }`, [
    'new image',
  ]);
  expect(addresses.map((each) => each.dataLost)).toEqual([dataLost]);
});
