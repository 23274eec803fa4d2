// The shipped scenarios pass with several seeds and are deterministic, with or without observers.

import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import type { Outcome } from '../../src/lab/api/scenario.ts';
import { loadScenarios } from '../../src/tools/io/load-scenario.ts';
import { runScenario } from '../../src/tools/run/scenario.ts';
import { isFullRun } from '../full-run.ts';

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

describe.each(scenarios)('%s', (name, scenario) => {
  const outcomes = new Map<string, Outcome>();
  /** The outcome of a run without observers. The tests share one run per seed. */
  const alone = (seed: string): Outcome => {
    const outcome = outcomes.get(seed) ?? runScenario(scenario, { seed });
    outcomes.set(seed, outcome);
    return outcome;
  };

  test.skipIf(name === long).each(['1', 'any text', ...(isFullRun ? ['2', '7'] : [])])(
    'passes with seed %s',
    (seed) => {
      const outcome = alone(seed);
      expect(outcome.failure).toBeUndefined();
      expect(outcome.promises).toBeGreaterThan(0);
    },
  );

  test('gives the same run for the same seed, observed or not, and a different run for another seed', () => {
    const lines: string[] = [];
    let told = 0;
    const watched = runScenario(scenario, {
      seed: '1',
      trace: (line) => lines.push(line),
      onLine: () => {
        told += 1;
      },
    });
    expect(watched.failure).toBeUndefined();
    expect(alone('1')).toEqual(watched);
    expect(alone('any text').digest).not.toBe(watched.digest);
    expect(lines.length).toBeGreaterThan(watched.events);
    expect(told).toBeGreaterThan(20);
  });
});
