// Compares measurements with properties, and with runs that measure nothing.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { caseCount, inBothTiers, inFullRun } from '../../support/tiers.ts';
import { type Line, runLines } from './run.ts';

const silent: readonly string[] = [
  'web.running >= 2',
  'web.running <= 2',
  'has quorum',
  'converged web',
  'tasks web 2',
];
const machine = fc.constantFrom('manager1', 'manager2', 'worker1');
const action = fc.oneof(
  fc.tuple(fc.constantFrom('crash', 'pause', 'isolate'), machine).map((words) => `lab ${words.join(' ')}`),
  fc.constantFrom('lab repair', 'docker service update -d --image nginx:2 web &'),
);
interface Plan {
  readonly seed: string;
  readonly behaviour: string;
  readonly steps: readonly (readonly [line: string, gap: number])[];
}

const plans: fc.Arbitrary<Plan> = fc.record({
  seed: fc.nat(999).map(String),
  behaviour: fc.constantFrom('--start 1s', '--healthy-after 8s', '--exit 1 --after 20s'),
  steps: fc.array(fc.tuple(action, fc.constantFrom(1, 8, 25)), { minLength: 1, maxLength: 3 }),
});

/** In seconds, before the gap of the first step. */
const firstStepAfter = 3;

function run({ seed, behaviour, steps }: Plan, ...first: string[]) {
  const create = `lab image nginx:1 ${behaviour}; docker service create -d --name web --replicas 2 -p 80:80 nginx:1`;
  const lines = [...first, create].map((line): Line => ['0s', line]);
  let time = firstStepAfter;
  for (const [line, gap] of steps) {
    time += gap;
    lines.push([`${time}s`, line]);
  }
  return runLines(lines, { workers: 1, seed, until: `${time + 1}s` });
}

test(
  'a condition with a limit fails exactly when its measurement has a longer outage',
  inFullRun,
  async () => {
    const seen = new Set<boolean>();
    const check = fc.asyncProperty(
      plans,
      fc.constantFrom(...silent, 'web responds'),
      async (plan, condition) => {
        const { properties } = await run(plan, `lab measure '${condition}'`);
        const [{ outages, longest, firstTrueAfter = 0 } = expect.unreachable()] = properties.meters.map(
          (meter) => meter.read(),
        );
        const isOver = outages.every((outage) => outage.isOver);
        // Only a property joins the outages of a crash loop, and counts the rest of a start that a fault has met.
        const isStricter =
          plan.behaviour.includes('--exit') || firstTrueAfter > firstStepAfter + (plan.steps[0]?.[1] ?? 0);
        // The limits are the nearest milliseconds on both sides of the longest outage.
        const limits = isOver ? [Math.ceil(1000 * longest) - 1, Math.floor(1000 * longest) + 1] : [60_000];
        for (const limit of limits.filter((each) => each > 0)) {
          const isLonger = !isOver || 1000 * longest > limit;
          if (!isLonger && isStricter) continue;
          const limited = await run(plan, `lab property 'always ${condition} within ${limit}ms'`);
          expect(limited.properties.hasFailed, `${limit} ms`).toBe(isLonger);
          seen.add(limited.properties.hasFailed);
        }
      },
    );
    await fc.assert(check, { numRuns: caseCount(80) });
    expect(seen.size).toBe(2);
  },
);

test('a measurement that sends no requests changes no outcome', inBothTiers, async () => {
  const stated = fc.subarray(["lab property 'web.running >= 1 within 20s'", "lab property 'all converged'"]);
  const check = fc.asyncProperty(
    plans,
    fc.constantFrom(...silent),
    stated,
    async (plan, condition, lines) => {
      const outcome = async (...more: string[]) => {
        const { endOfRun, failures, results } = (await run(plan, ...more, ...lines)).properties;
        return { endOfRun, failures, results };
      };
      expect(await outcome(`lab measure '${condition}'`)).toEqual(await outcome());
    },
  );
  const plan: Plan = { seed: '1', behaviour: '--start 1s', steps: [['lab crash manager1', 1]] };
  await fc.assert(check, { numRuns: caseCount(5, 80), examples: [[plan, 'has quorum', []]] });
});
