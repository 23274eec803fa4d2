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

export function calls(lab: Lab): readonly (() => void)[] {
  return [
    (): void => lab.expect(untyped),
    (): void => lab.expect(untyped, untyped),
    (): void => lab.until(untyped),
    (): void => lab.until(untyped, untyped),
    (): void => lab.until(untyped, untyped, untyped),
  ];
}
