// Writing and reading the output of shards.

import { expect, test } from 'vitest';
import { firstFailures, firstOfEachCause } from '../../../src/tools/campaign/first-failures.ts';
import { outcomeLine, readOutcomes } from '../../../src/tools/campaign/json-lines.ts';
import type { SeedOutcome } from '../../../src/tools/campaign/outcome.ts';
import { junitText } from '../../../src/tools/campaign/report/junit.ts';
import { campaignReport } from '../../../src/tools/campaign/report/report.ts';
import { summaryOf } from '../../../src/tools/campaign/summary.ts';
import { held } from '../../../src/tools/sweep/outcome.ts';

const good: SeedOutcome = {
  seed: '1',
  passed: true,
  time: 5,
  events: 7,
  digest: 'a',
  marks: [],
  run: '1',
  properties: [],
  workload: held,
};
const bad: SeedOutcome = {
  ...good,
  seed: '2',
  run: '2',
  passed: false,
  workload: { verdict: 'violated', at: 5, cause: 'two' },
  broken: { property: 'web.running < 3 & "more"', at: 5, found: 'two\nof <web>', subject: 'web' },
  plan: { swarmlab: 'plan', version: 1, seed: '2', seedFormat: 2, cluster: { managers: 1 }, lines: [] },
};
const text = `${[good, bad, { ...bad, seed: '3' }].map(outcomeLine).join('\n')}\n{"seeds":3}\n`;

test('a shard is read as it was written, and each property is reported once', () => {
  const read = readOutcomes(text, 'shard.json');
  expect(read).toEqual([good, bad, { ...bad, seed: '3' }]);
  expect(firstFailures(read)).toEqual([bad]);
});

test('a line has the key `promise` for the failed property', () => {
  const { property, ...rest } = bad.broken ?? {};
  expect(JSON.parse(outcomeLine(bad)).broken).toEqual({ promise: property, ...rest });
});

test('a line that is cut off is named', () => {
  expect(() => readOutcomes(text.slice(0, 150), 'shard.json')).toThrow(
    'shard.json: line 2 is not a complete result of `swarmlab campaign --json`: run its shard again',
  );
});

test.each([
  '{"seed":"1"}',
  '{"seed":"1","passed":true,"time":1,"events":1,"digest":"a"}',
  JSON.stringify({ ...bad, plan: undefined }),
  JSON.stringify({ ...bad, plan: { ...bad.plan, lines: 3 } }),
  JSON.stringify({ ...bad, broken: undefined }),
])('damaged: %s', (line) => {
  expect(() => readOutcomes(line, 'shard.json')).toThrow('shard.json: line 1 is not a complete result of');
});

const junit = (outcomes: readonly SeedOutcome[]) =>
  junitText(
    summaryOf({ outcomes, problems: [], run: undefined }),
    ({ seed }) => `swarmlab run --seed ${seed}`,
  );

test('the report does not depend on which seed came back first', () => {
  const outcomes = [{ ...bad, seed: '10', run: '10' }, bad, good];
  expect(firstFailures(summaryOf({ outcomes, problems: [], run: undefined }).outcomes)).toEqual([bad]);
  expect(junit(outcomes)).toBe(junit([...outcomes].reverse()));
});

test('the counts add up when a case fails with a seed that has no random run', () => {
  const cases = [{ ...bad, seed: '141', run: 'near miss', case: 'near miss' }];
  const summary = summaryOf({ outcomes: [good], cases, problems: [], run: undefined });
  const report = campaignReport(summary, [], { replayOf: () => undefined });
  expect(report.headline).toContain('1 of 2 seeds');
  expect(JSON.stringify(report)).toContain('1 seed and 1 more from the search: 1 passed, 1 failed');
  expect(junitText(summary, () => undefined)).toContain('failures="1"');
});

test('JUnit XML escapes special characters', () => {
  expect(junit([good, bad])).toBe(`<?xml version="1.0" encoding="UTF-8"?>
<testsuites>
  <testsuite name="swarmlab check" tests="2" failures="1">
    <testcase classname="swarmlab" name="seed 1"/>
    <testcase classname="swarmlab" name="seed 2">
      <failure message="web.running &lt; 3 &amp; &quot;more&quot;: two&#10;of &lt;web&gt;&#10;Run it again: swarmlab run --seed 2"/>
    </testcase>
  </testsuite>
</testsuites>
`);
});

test('JUnit XML has only characters that XML allows', () => {
  const message = 'a\0b\x1bc\rd\udc80e\uffff\t网😀';
  expect(
    junitText({ seeds: [], cases: [], problems: [{ subject: 's', message }] }, () => undefined),
  ).toContain('message="a b c d e \t网😀"');
});

test('properties that wait for the same machine share a counterexample', () => {
  const outcomes = ['worker1', 'worker1', 'worker2'].map((machine, i) => {
    const property = `db${i}.running >= 1`;
    const observed = {
      property,
      operator: 'always',
      within: 0,
      wasTrue: true,
      sawFault: true,
      outages: [],
    } as const;
    const failure = {
      verdict: 'violated',
      at: 0,
      cause: '',
      causeKind: 'no node',
      waitsFor: [machine],
    } as const;
    const broken = { property, at: 0, found: '', subject: '' };
    return { ...bad, run: String(i), broken, properties: [{ ...observed, ...failure }] };
  });
  expect(firstOfEachCause(outcomes).map(({ run }) => run)).toEqual(['0', '2']);
});
