// Calls each overloaded export with arguments of type `any`, which select the first overload that has as many
// parameters. They are compiled, and never run.

import type { Lab } from 'swarmlab';
import { assertScenario, type MeasurementSummary } from 'swarmlab/testing';

const untyped = JSON.parse('{}');

export const withoutResult: readonly Promise<void>[] = [
  assertScenario(untyped),
  assertScenario('web.sh', untyped),
  assertScenario(untyped, untyped),
  assertScenario<number>(() => 1, untyped),
  assertScenario(untyped, { seeds: untyped }),
];

export const withMeasurements: readonly Promise<readonly MeasurementSummary[]>[] = [
  assertScenario('web.sh', { measure: untyped }),
  assertScenario(untyped, { measure: 'web responds' }),
  assertScenario('web.sh', { measure: (lab) => lab.alive('web').length > 0 }),
];

/** Programs of 1.1.0 use the measurements that untyped options ask for. */
export async function measured(): Promise<readonly MeasurementSummary[]> {
  const summaries = await assertScenario('web.sh', untyped);
  return summaries.length > 0 ? summaries : [];
}

export function calls(lab: Lab): readonly (() => void)[] {
  return [
    (): void => lab.expect(untyped),
    (): void => lab.expect(untyped, untyped),
    (): void => lab.until(untyped),
    (): void => lab.until(untyped, untyped),
    (): void => lab.until(untyped, untyped, untyped),
  ];
}
