// All formats of a report show the same result.

import { expect, test } from 'vitest';
import { reportMarkdown } from '../../../src/tools/report/markdown.ts';
import { checkStack } from '../../../src/tools/stack-check/check.ts';
import { reportJson } from '../../../src/tools/stack-check/report/json.ts';
import { errorJunit, reportJunit } from '../../../src/tools/stack-check/report/junit.ts';
import { stackReport } from '../../../src/tools/stack-check/report/report.ts';
import { reportText } from './report-text.ts';

const text = `services:
  files: { image: example/files, volumes: ["/srv/a\\e[31m&lt;:/x"] }
  db: { image: postgres:16, environment: [POSTGRES_PASSWORD=x] }
  web: { image: nginx }
  migrate: { image: example/api, deploy: { mode: replicated-job } }
`;
const checked = await checkStack({ stack: 'shop', text, env: new Map() }, { managers: 3, workers: 0 });
const result = { ...checked, fixedText: text };

test('the verbose text has the worst finding first, with its line, and fits a terminal', () => {
  const report = reportText(result, {
    file: 'shop.yml',
    columns: 80,
    isVerbose: true,
  });
  expect(report).toMatch(
    /^FAILED {2}shop: 1 error, 1 warning, 1 question\n\nerror 1 {2}shop\.yml:3: db loses its data /,
  );
  expect(report).toMatch(/^ {2}migrate(?: +n\/a){8}$/m);
  expect(report).toContain('/srv/a\\x1b[31m');
  // Code is not wrapped, so that it can be pasted.
  expect(report.split('\n').filter((line) => line.length > 80 && !/- \{ finding|# or /.test(line))).toEqual(
    [],
  );
});

test('Markdown shows severities, and names as they are', () => {
  expect(reportMarkdown(stackReport(result, { file: 'shop.yml' })).match(/^### \w+ \d/gm)).toEqual([
    '### error 1',
    '### warning 2',
    '### question 1',
  ]);
  expect(reportMarkdown(stackReport(result, { file: 'shop.yml' }))).toContain('/srv/a\\\\x1b\\[31m\\&lt;');
});

test('JSON has the verdict, the roles and the documented keys', () => {
  const json = JSON.parse(reportJson(result));
  expect(json).toMatchObject({ verdict: 'violated', services: { 1: { name: 'db', role: 'single writer' } } });
  expect(Object.keys(json)).toEqual(
    expect.arrayContaining(
      'stack managers workers tried comesUp weaknesses facts assumed made accepted mended'.split(' '),
    ),
  );
});

test('JSON lists the measured cells, and why the others have no verdict', () => {
  const { held, untried } = JSON.parse(reportJson(result));
  expect(held).toContainEqual(expect.objectContaining({ service: 'web', downtime: expect.any(Number) }));
  expect(held).not.toContainEqual(expect.objectContaining({ group: 'deploy' }));
  expect(untried).toContainEqual({ what: 'migrate', why: expect.stringContaining('job') });
});

test('a finding has the documented keys in JSON, also if it is accepted', () => {
  const fix = { changes: [], commands: ['docker node promote worker1'] };
  const findings = result.findings.slice(0, 1).map((finding) => ({ ...finding, fix }));
  const accepted = findings.map((finding) => ({ finding, reason: 'known' }));
  const json = JSON.parse(reportJson({ ...result, findings, accepted }));
  const expected = { name: 'data-not-in-volume', promise: 'data', mend: fix };
  expect(json).toMatchObject({ weaknesses: [expected], accepted: [{ weakness: expected, reason: 'known' }] });
});

test('JUnit tells findings, untested services and errors apart', () => {
  const xml = reportJunit(result, 'shop.yml');
  expect(xml).toMatch(/name="shop: db: data-not-in-volume">\s+<failure message="shop\.yml:3: /);
  expect(xml).toMatch(/name="shop: migrate">\s+<skipped /);
  expect(xml).toContain('name="shop: web"/>');
  expect(errorJunit('shop.yml', 'invalid')).toMatch(/failures="0" errors="1".*<error message="invalid"/s);
});
