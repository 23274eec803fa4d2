// Swarms that are drawn: the same seed draws the same, nothing of the tables is left out, and what is drawn comes to rest.

import { expect, test } from 'vitest';
import { runBaseline } from '../../src/campaign/failed-commands.ts';
import { drawPlan, themeOf, themes } from '../../src/campaign/generate.ts';
import { tryPlan } from '../../src/campaign/run-plan.ts';
import { beginnings, deeds, formings, services, tables } from '../../src/campaign/templates.ts';
import { checkPlan } from '../../src/session/plan/read.ts';
import { withProperties } from '../../src/session/properties/lines.ts';

test('the same seed draws the same plan, and another seed another', () => {
  expect(drawPlan('7')).toEqual(drawPlan('7'));
  expect(drawPlan('7')).not.toEqual(drawPlan('8'));
});

test('a thousand seeds draw valid plans, and every piece there is', () => {
  const drawn = new Set();
  for (let seed = 1; seed <= 1_000; seed++) checkPlan(drawPlan(String(seed), (piece) => drawn.add(piece)));
  const pieces = [
    ...formings,
    ...beginnings,
    ...services,
    ...deeds,
    ...Object.values(tables).flat(),
    ...themes.flatMap((theme) => [...theme.deeds, ...Object.values(theme.tables).flat()]),
  ];
  expect(pieces.filter((piece) => !drawn.has(piece))).toEqual([]);
});

// A line that the lab refuses tries nothing, and no run would fail for it.
test.each(themes)('the lab takes the stage of the theme $name', async (theme) => {
  let seed = 1;
  while (themeOf(String(seed)) !== theme) seed += 1;
  const { until: _, ...plan } = drawPlan(String(seed));
  const { failed } = await runBaseline({ ...plan, lines: plan.lines.slice(0, theme.stage.length) });
  expect(failed).toEqual([]);
});

test.each(Array.from({ length: 15 }, (_, i) => String(i + 1)))(
  'the swarm of seed %s keeps all invariants and comes to rest',
  async (seed) => {
    const { broken } = await tryPlan(withProperties(drawPlan(seed), ['all at rest']));
    expect(broken).toBeUndefined();
  },
);
