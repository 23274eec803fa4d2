// The shipped scenarios pass with several seeds and are deterministic, with or without observers.
// test/tools/chapters/included.slow.test.ts checks that they pass with seed 1, because it makes those runs anyway.

import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { loadScenarios } from '../../src/tools/io/load-scenario.ts';
import { runScenario } from '../../src/tools/run/scenario.ts';
import { inBothTiers, tierItems } from '../support/tiers.ts';

const folder = fileURLToPath(new URL('../../sim-scenarios/', import.meta.url));
const scenarios = readdirSync(folder)
  .filter((name) => name.endsWith('.ts'))
  .sort((a, b) => (a < b ? -1 : 1))
  .flatMap((name) => loadScenarios(folder + name).map((scenario) => [name, scenario] as const));

/** A long scenario, which runs under many seeds elsewhere. */
const long = 'random-faults.ts';

test('there are scenarios', () => {
  expect(new Set(scenarios.map(([name]) => name)).size).toBeGreaterThanOrEqual(8);
});

test('another seed gives a different run', () => {
  const digests = scenarios
    .slice(0, 1)
    .flatMap(([, scenario]) => ['1', '2'].map((seed) => runScenario(scenario, { seed }).digest));
  expect(new Set(digests).size).toBe(2);
});

describe.each(tierItems(scenarios))('%s', inBothTiers, (name, scenario) => {
  test.each(name === long ? [] : ['2', '7'])('passes with seed %s', (seed) => {
    expect(runScenario(scenario, { seed }).failure).toBeUndefined();
  });

  test('passes, and gives the same run for the same seed, observed or not', () => {
    const seed = 'any text';
    let [events, lines] = [0, 0];
    const watched = runScenario(scenario, { seed, trace: () => events++, onLine: () => lines++ });
    expect(watched.failure).toBeUndefined();
    expect(watched.assertions).toBeGreaterThan(0);
    expect(runScenario(scenario, { seed })).toEqual(watched);
    expect(events).toBeGreaterThan(watched.events);
    expect(lines).toBeGreaterThan(20);
  });
});
