// Generated plans are deterministic, use every template, and settle.

import { expect, test } from 'vitest';
import { checkPlan } from '../../../src/lab/session/plan/read.ts';
import { withProperties } from '../../../src/lab/session/plan/with-properties.ts';
import { firstUnexplained } from '../../../src/tools/run/failed-commands.ts';
import { generatePlan, generateWorkloadPlan, workloads } from '../../../src/tools/self-test/generate.ts';
import { runAndCheck } from '../../../src/tools/self-test/run-plan.ts';
import {
  generateSelfTest,
  roundTrips,
  selfTestName,
  selfTestProperty,
  selfTestWorkloads,
} from '../../../src/tools/self-test/self-test.ts';
import {
  actions,
  initCommands,
  services,
  setupCommands,
  tables,
} from '../../../src/tools/self-test/templates.ts';
import { featureWorkloads } from '../../../src/tools/self-test/workloads/features.ts';
import { caseCount, inBothTiers } from '../../support/tiers.ts';
import { failedCommandsOf } from '../campaign/harness.ts';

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

test('150 seeds of the self-test have every round trip and workload', () => {
  const names = Array.from({ length: 150 }, (_, i) => selfTestName(generateSelfTest(String(i + 1))));
  for (const trip of Object.keys(roundTrips)) expect(names.join()).toContain(trip);
  expect(selfTestWorkloads.filter(({ name }) => !names.includes(name))).toEqual([]);
  expect(names.filter((name) => name === undefined).length).toBeGreaterThan(75);
});

// A line that the lab rejects tests nothing, and no run would fail because of it.
test.each([...workloads, ...featureWorkloads])(
  'the lab accepts the setup of the workload $name',
  async (workload) => {
    const { until: _, ...plan } = generateWorkloadPlan('1', workload, () => {});
    const setup = { ...plan, lines: plan.lines.slice(0, workload.setup.length) };
    const { test, ...checked } = await failedCommandsOf(setup);
    expect(await firstUnexplained(test, checked)).toBeUndefined();
  },
);

test.each(Array.from({ length: caseCount(4, 15) }, (_, i) => String(i + 1)))(
  'the swarm of seed %s keeps all invariants and comes to rest',
  inBothTiers,
  async (seed) => {
    const { broken } = await runAndCheck(withProperties(generatePlan(seed), [selfTestProperty]));
    expect(broken).toBeUndefined();
  },
);
