// Generated plans are deterministic, use every template, and settle.

import { expect, test } from 'vitest';
import { firstUnexplained, runBaseline } from '../../src/campaign/failed-commands.ts';
import { generatePlan, workloadOf, workloads } from '../../src/campaign/generate.ts';
import { runAndCheck } from '../../src/campaign/run-plan.ts';
import { actions, initCommands, services, setupCommands, tables } from '../../src/campaign/templates.ts';
import { checkPlan } from '../../src/session/plan/read.ts';
import { withProperties } from '../../src/session/properties/lines.ts';

test('a plan depends only on its seed', () => {
  expect(generatePlan('7')).toEqual(generatePlan('7'));
  expect(generatePlan('7')).not.toEqual(generatePlan('8'));
});

test('a thousand seeds generate valid plans, and use every template', () => {
  const drawn = new Set();
  for (let seed = 1; seed <= 1_000; seed++)
    checkPlan(generatePlan(String(seed), (template) => drawn.add(template)));
  const pieces = [
    ...initCommands,
    ...setupCommands,
    ...services,
    ...actions,
    ...Object.values(tables).flat(),
    ...workloads.flatMap((workload) => [...workload.actions, ...Object.values(workload.tables).flat()]),
  ];
  expect(pieces.filter((template) => !drawn.has(template))).toEqual([]);
});

// A line that the lab rejects tests nothing, and no run would fail because of it.
test.each(workloads)('the lab accepts the setup of the workload $name', async (workload) => {
  let seed = 1;
  while (workloadOf(String(seed)) !== workload) seed += 1;
  const { until: _, ...plan } = generatePlan(String(seed));
  const setup = { ...plan, lines: plan.lines.slice(0, workload.setup.length) };
  const { failed } = await runBaseline(setup);
  expect(await firstUnexplained(setup, failed)).toBeUndefined();
});

test.each(Array.from({ length: 15 }, (_, i) => String(i + 1)))(
  'the swarm of seed %s keeps all invariants and comes to rest',
  async (seed) => {
    const { broken } = await runAndCheck(withProperties(generatePlan(seed), ['all at rest']));
    expect(broken).toBeUndefined();
  },
);
