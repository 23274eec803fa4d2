// Properties of every explanation of every run: it follows the style rules, and its chain starts at a command,
// a fault or the behaviour of an image.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { subjects } from '../../../src/lab/explain/explain.ts';
import { RunRecord } from '../../../src/lab/explain/record.ts';
import { minute, second } from '../../../src/simulation/model/duration.ts';
import { caseCount, cases, inBothTiers, tierItems } from '../../support/tiers.ts';
import { explainIn, playUntil, run, shippedScenarios } from './harness.ts';
import { styleViolations } from './style-rules.ts';

const scenarios = shippedScenarios();

/** The most subjects to explain per run, because each may replay the run. */
const maxSubjects = cases(4, 15);

/** A shipped scenario with any seed, stopped at any time. */
const moments = fc.record({
  scenario: fc.constantFrom(...scenarios.keys()),
  seed: fc.nat(99).map(String),
  time: fc.integer({ min: 3 * second, max: 8 * minute }),
});

/** Every subject, plus `placement` and one `why-not` query for every task and service. */
function questions(record: RunRecord): readonly string[] {
  const all = subjects(record);
  const nodes = record.world.hostNames().filter((host) => record.nodeId(host) !== undefined);
  const services = new Set([...(record.state()?.list('service') ?? [])].map(({ spec }) => spec.name));
  const placed = all.filter((subject) => services.has(subject) || subject.includes('.'));
  return [
    ...all,
    ...placed.map((subject) => `placement ${subject}`),
    ...placed.map((subject, i) => `why-not ${nodes[i % nodes.length]} for ${subject}`),
  ];
}

function recordOf({ scenario, seed, time }: { scenario: number; seed: string; time: number }): RunRecord {
  const found = scenarios[scenario];
  if (found === undefined) throw new Error('no such scenario');
  return RunRecord.of(playUntil(found, seed, time).world);
}

test('every event of every run is ultimately caused by a command or a fault', inBothTiers, () => {
  fc.assert(
    fc.property(moments, (moment) => {
      const record = recordOf(moment);
      const handled = new Set<number>();
      for (const { seq, cause, kind } of record.events) {
        // By induction: a cause is handled before its effect, and an event without a cause is an external
        // input.
        expect(cause === 0 ? kind === 'fault' || kind === 'command' : handled.has(cause)).toBe(true);
        handled.add(seq);
      }
    }),
    { numRuns: caseCount(2, 20) },
  );
});

test('every explanation at any time follows the style rules and has a root', inBothTiers, () => {
  fc.assert(
    fc.property(moments, fc.infiniteStream(fc.nat()), (moment, choices) => {
      const record = recordOf(moment);
      const all = questions(record);
      for (const choice of [...choices.take(6)]) {
        const subject = all[choice % all.length] ?? 'last';
        expect(styleViolations(record, explainIn(record, subject)), subject).toEqual([]);
      }
    }),
    { numRuns: caseCount(2, 30) },
  );
});

test.each(tierItems(scenarios).map((scenario) => [scenario.title, scenario] as const))(
  'everything that can be explained at the end of: %s',
  inBothTiers,
  (_title, scenario) => {
    const { outcome, world } = run(scenario, '1');
    expect(outcome.failure).toBeUndefined();
    const record = RunRecord.of(world);
    const all = questions(record);
    // For a run with many tasks, a sample is enough.
    const stride = Math.ceil(all.length / maxSubjects);
    for (const subject of all.filter((_, i) => i % stride === 0)) {
      expect(styleViolations(record, explainIn(record, subject)), subject).toEqual([]);
    }
  },
);

test.each([
  ['a manager that cannot receive is ignored', 'manager1', /to manager3/],
  ['a manager that reconnects forces the leader to step down', 'last', /manager3/],
  ['Clock drift on a manager', 'last', /clock of manager2/],
])('an earlier fault at a manager is the origin in: %s', (name, subject, fault) => {
  const scenario = scenarios.find(({ title }) => title.includes(name));
  const [origin] = scenario ? explainIn(RunRecord.of(run(scenario, '1').world), subject).chain : [];
  expect(origin).toMatchObject({ root: 'fault', sentence: expect.stringMatching(fault) });
});
