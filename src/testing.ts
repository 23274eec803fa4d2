// `swarmlab/testing`: fast-check generators of swarms and faults, and the predicate that checks properties
// (docs/guides/testing.md).

import fc from 'fast-check';
import { boolean, isRecord, options } from './base/validate.ts';
import { evidenceOf, evidenceText, type ObservedRun, observationsOf } from './campaign/evidence.ts';
import { addFaultCounts, type FaultCounts, faultCountsText, noFaults } from './campaign/fault-counts.ts';
import type { FaultOptions } from './campaign/fault-options.ts';
import type { FaultKind } from './faults/kinds.ts';
import { parseProperty } from './properties/conditions/parse.ts';
import type { Client } from './run/client.ts';
import { customProperty, type LabProperty } from './testing/custom-property.ts';
import type { TestPlan } from './testing/generators.ts';
import { testPlan, type WithClient } from './testing/plan-test.ts';

export type { FaultCounts } from './campaign/fault-counts.ts';
export type { FaultOptions } from './campaign/fault-options.ts';
export type { FaultKind } from './faults/kinds.ts';
export type { ClusterRequest } from './lab/cluster.ts';
export type { Lab } from './lab/lab.ts';
export type { Client, ClientRequest, ServedSwarm } from './run/client.ts';
export type { Plan, PlanLine } from './session/plan/plan.ts';
export type { LabProperty } from './testing/custom-property.ts';
export type { ClusterOptions, PlanOptions, Replay, TestPlan } from './testing/generators.ts';
export { clusters, faults, planOf, plans, services } from './testing/generators.ts';
export type { ToleranceOptions } from './tolerance/prepare.ts';
export type { FileTolerance, PropertyTolerance, ToleranceReport } from './tolerance/result.ts';
export { reportText as toleranceText } from './tolerance/text.ts';
export { tolerance } from './tolerance/tolerance.ts';

/** @deprecated Use {@link LabProperty}. */
export type LabPromise = LabProperty;

/** @deprecated Use {@link FaultKind}. */
export type TroubleKind = FaultKind;

/** @deprecated Use {@link FaultOptions}. */
export type TroubleOptions = FaultOptions;

/**
 * The predicate for `fc.asyncProperty`. It resolves if every property held, and rejects with a report
 * otherwise.
 */
export interface PlanPredicate {
  (plan: TestPlan): Promise<void>;
  /**
   * The faults that were injected in all plans run so far, including those that fast-check ran to shrink a
   * failure.
   */
  readonly faults: FaultCounts;
  /** How many plans have run. */
  readonly runs: number;
  /** For people: the faults of those runs, and each property's outages. */
  readonly summary: string;
  /**
   * Runs `fc.assert` with this predicate as one campaign, in which a `sometimes` property needs only one plan
   * that satisfies it. Called directly, the predicate requires it of every plan.
   */
  assert(plans: fc.Arbitrary<TestPlan>, parameters?: fc.Parameters<[TestPlan]>): Promise<void>;
}

export interface HoldsOptions {
  /** Also checks the invariants of the simulator itself. Default: false. */
  readonly invariants?: boolean;
}

const checkOptions = options<HoldsOptions>({ invariants: boolean });

/**
 * Checks properties while a plan runs. The predicate rejects if a property or assertion is violated or not tested,
 * or if a command fails and no injected fault explains it.
 * @param given strings such as `web.running >= 1 within 30s` or `eventually all converged`, conditions in
 * TypeScript, and options
 * @throws Error at once if a property is malformed
 */
export function holds(...given: readonly (string | LabProperty | HoldsOptions)[]): PlanPredicate {
  const lines = given.filter((each) => typeof each === 'string');
  for (const line of lines) parseProperty(line);
  const objects = given.filter((each) => typeof each !== 'string');
  const settings = objects.filter(isOptions);
  for (const each of settings) checkOptions('holds', each);
  const custom = objects.flatMap((each) => (isOptions(each) ? [] : customProperty(each)));
  const expectations = { lines, custom, invariants: settings.some(({ invariants }) => invariants === true) };
  const runs: ObservedRun[] = [];
  const run = async (plan: TestPlan): Promise<ObservedRun> => {
    const withClient = plan.client && (await serving(plan.client));
    const { checked, report, cause } = await testPlan(plan, expectations, withClient);
    const observed = {
      seed: plan.seed,
      failed: checked.broken?.promise,
      observations: observationsOf(checked.run.session),
    };
    runs.push(observed);
    predicate.runs += 1;
    predicate.faults = addFaultCounts(predicate.faults, checked.faults);
    if (report !== undefined) throw new Error(report, cause === undefined ? {} : { cause });
    return observed;
  };
  const predicate = Object.assign(
    async (plan: TestPlan) =>
      requireEvidence(
        [await run(plan)],
        'this plan; to require it of any one plan, use holds(...).assert(plans)',
      ),
    {
      faults: noFaults,
      runs: 0,
      summary: '',
      assert: async (plans: fc.Arbitrary<TestPlan>, parameters?: fc.Parameters<[TestPlan]>) => {
        const own: ObservedRun[] = [];
        await fc.assert(
          fc.asyncProperty(plans, async (plan) => void own.push(await run(plan))),
          parameters,
        );
        requireEvidence(own, 'any plan: run more plans, or other faults');
      },
    },
  );
  return Object.defineProperty(predicate, 'summary', {
    get: () =>
      [`Faults injected: ${faultCountsText(predicate.faults)}`, ...evidenceOf(runs).map(evidenceText)].join(
        '\n',
      ),
  });
}

/** Only a test with a client loads the HTTP server. */
async function serving(client: Client): Promise<WithClient> {
  const { clientWorkload } = await import('./serve/client-workload.ts');
  return (setup) => clientWorkload(setup, client);
}

function isOptions(given: LabProperty | HoldsOptions): given is HoldsOptions {
  return isRecord(given) && 'invariants' in given;
}

/** @throws Error if a `sometimes` property was true in none of these runs */
function requireEvidence(runs: readonly ObservedRun[], where: string): void {
  const unreached = evidenceOf(runs).find(({ operator, wasTrue }) => operator === 'sometimes' && !wasTrue);
  if (unreached !== undefined)
    throw new Error(`${unreached.property}: not tested: it was never true in ${where}.`);
}

/** @deprecated Use {@link holds}. */
export const keeps = holds;
