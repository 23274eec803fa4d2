// The functions of `swarmlab/testing`, with reports that leave out their costly steps.

import * as library from 'swarmlab/testing';
import { type ReportStep, withSteps } from './report-steps.ts';

/** @param kept the steps that the tests are about */
export function libraryWith(...kept: readonly ReportStep[]) {
  const steps = withSteps(...kept);
  const holds: typeof library.holds = (...given) => library.holds({ invariants: false, ...steps }, ...given);
  // A proxy keeps the overloads of the function.
  const passingSteps = <Call extends (...args: never[]) => unknown>(call: Call): Call =>
    new Proxy(call, {
      apply: (_, self, [target, given]) => Reflect.apply(call, self, [target, { ...steps, ...given }]),
    });
  return {
    holds,
    assertScenario: passingSteps(library.assertScenario),
    tolerance: passingSteps(library.tolerance),
  };
}

export const { holds, assertScenario, tolerance } = libraryWith();
