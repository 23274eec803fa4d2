// Parsing of hand-written plans, and the errors for invalid ones.

import { describe, expect, test } from 'vitest';
import { isPlan, planText, readPlan, timedLines } from '../../../../src/lab/session/plan/read.ts';

const read = (lines: string, more = '') => readPlan(`{ "swarmlab": "plan", ${more} "lines": ${lines} }`);

test('omitted fields get defaults', () => {
  expect(read('[{ "at": "10s", "type": "docker node ls" }]', '"seed": 7,')).toEqual({
    swarmlab: 'plan',
    version: 1,
    seed: '7@1.1',
    seedFormat: 2,
    cluster: { managers: 3, workers: 3 },
    lines: [{ at: '10s', type: 'docker node ls' }],
  });
});

test.each([
  ['{ "swarmlab": "plan", "lines": [', true],
  ['{ "cluster": { "managers": 1 }, "lines": [], "swarmlab": "plan" }', true],
  ['{ "lines": [{ "at": "1s" "type": "ls" }], "swarmlab": "plan" }', true],
  ['{ “swarmlab”: “plan” }', true],
  ['{ "swarmlab": "Plan", "lines": [] }', true],
  ['// A session.\n{ "swarmlab": "session" }', false],
  ['{ "plan": { "swarmlab": "plan" }, "swarmlab": "session" }', false],
])('%s is a plan: %s', (text, expected) => {
  expect(isPlan(text)).toBe(expected);
});

test('trailing commas and comments are accepted', () => {
  expect(read('[{ "at": "10s", "type": "ls" }, # twice\n],').lines).toHaveLength(1);
});

test.each([
  '// It\'s a "plan".\nPLAN',
  '# A plan.\r\nPLAN\r\n// The end.',
  '/* A\n   {plan}. */ PLAN',
  '```json\nPLAN\n```\n',
])('a plan is found in %j', (wrapper) => {
  const plan = '{ // first\n"swarmlab": "plan", "lines": [{ "at": "1s", "type": "ls a // b /* c */" }] }';
  const text = wrapper.replace('PLAN', plan);
  expect([isPlan(text), readPlan(text).lines]).toEqual([true, [{ at: '1s', type: 'ls a // b /* c */' }]]);
});

test('a plan round-trips, with one plan line per file line', () => {
  const plan = read(
    '[{ "at": "1m30s", "on": "worker1", "type": "echo \\"a\\" | cat" }, { "at": "0", "type": "^C" }]',
    '"fresh": true, "until": "2m", "cluster": { "managers": 1, "workers": 1, "nodes": { "worker1": { "labels": { "a": "b" } } } },',
  );
  const text = planText(plan);
  expect(readPlan(text)).toEqual(plan);
  expect(text.split('\n')).toContain('    { "at": "1m30s", "on": "worker1", "type": "echo \\"a\\" | cat" },');
  expect(readPlan(planText({ ...plan, lines: [] })).lines).toEqual([]);
});

test('lines are sorted by time, and equal times keep their order', () => {
  const plan = read(
    '[{ "at": "10s", "type": "c" }, { "at": "9.5s", "type": "a" }, { "at": "9500ms", "on": "worker1", "type": "b" }]',
  );
  expect(timedLines(plan, 'manager1')).toEqual([
    { at: 9_500_000, on: 'manager1', type: 'a' },
    { at: 9_500_000, on: 'worker1', type: 'b' },
    { at: 10_000_000, on: 'manager1', type: 'c' },
  ]);
});

describe('an invalid plan', () => {
  const line = '{ "at": "10s", "type": "ls" }';
  const mistakes: readonly (readonly [text: string, message: string])[] = [
    ['{ "swarmlab": "session" }', 'this is not a plan'],
    ['[]', 'this is not a plan'],
    [
      `{ "swarmlab": "plan",\n  "lines": [${line} ${line}] }`,
      'the plan is not valid JSON: at line 2, column 43, or',
    ],
    ['{ "swarmlab": "plan", "lines": [', 'the plan is not valid JSON: at line 1, column 33, or before'],
    ['```\n// A plan.\n{ "swarmlab": "plan", "lines": [', 'the plan is not valid JSON: at line 3, column 33'],
    ['{ "swarmlab": "plan", "version": 2 }', 'the plan has version 2, and this is swarmlab'],
    ['{ "swarmlab": "plan", "version": "1" }', 'plan.version must be 1, not "1"'],
    ['{ "swarmlab": "plan" }', 'plan.lines is missing: it must be a list like'],
    [`{ "swarmlab": "plan", "sead": "1", "lines": [] }`, 'plan has no option sead; did you mean seed?'],
    [`{ "swarmlab": "plan", "seed": "", "lines": [] }`, 'plan.seed must not be empty'],
    [`{ "swarmlab": "plan", "until": "49h", "lines": [] }`, 'plan.until must be from 0s to 48h0m0s, not 49h'],
    [`{ "swarmlab": "plan", "cluster": { "managers": 0 }, "lines": [] }`, 'cluster.managers is 0'],
    [`{ "swarmlab": "plan", "cluster": {}, "lines": [] }`, 'plan.cluster must be like'],
    [
      '{ "swarmlab": "plan", "lines": [{ "at": "10", "type": "ls" }] }',
      'plan.lines[0].at: time: missing unit',
    ],
    [
      '{ "swarmlab": "plan", "lines": [{ "at": 10, "type": "ls" }] }',
      'plan.lines[0].at must be a duration like',
    ],
    [
      '{ "swarmlab": "plan", "lines": [{ "at": "-1s", "type": "ls" }] }',
      'plan.lines[0].at must be from 0s to',
    ],
    [
      `{ "swarmlab": "plan", "lines": [${line}, { "at": "1s" }] }`,
      'plan.lines[1] needs "at", such as "10s", and "type"',
    ],
    [
      '{ "swarmlab": "plan", "lines": [{ "at": "1s", "type": "ls", "from": "a" }] }',
      'plan.lines[0] has no option from',
    ],
    [
      '{ "swarmlab": "plan", "lines": [{ "at": "1s", "type": "ls", "on": "worker9" }] }',
      'plan.lines[0].on: there is no machine worker9; there are manager1, manager2',
    ],
    [
      `{ "swarmlab": "plan", "lines": [], "seed": "${'x'.repeat(17 * 1024 * 1024)}" }`,
      'the plan is too large',
    ],
  ];
  test.each(mistakes.map(([text, message]) => [message, text]))('%s', (message, text) => {
    expect(() => readPlan(text)).toThrow(message);
  });

  test('does not include one that uses a machine added later', () => {
    const lines =
      '[{ "at": "1s", "type": "lab node add worker9" }, { "at": "9s", "on": "worker9", "type": "docker ps" }]';
    expect(read(lines).lines).toHaveLength(2);
  });
});
