// `swarmlab/testing`: fast-check generators of swarms and faults, and the predicate that checks properties
// (docs/testing.md).

import { customProperty, type LabProperty } from './campaign/custom-property.ts';
import { type FailedCommand, failedCommandText, firstUnexplained } from './campaign/failed-commands.ts';
import { addFaultCounts, type FaultCounts, noFaults } from './campaign/fault-counts.ts';
import type { FaultKind } from './campaign/fault-rounds.ts';
import type { FaultOptions } from './campaign/generators.ts';
import { reportOf } from './campaign/report.ts';
import { runAndCheck } from './campaign/run-plan.ts';
import { parseProperty } from './session/conditions/parse.ts';
import type { Plan } from './session/plan/plan.ts';
import { verdictText } from './session/properties/failure.ts';
import { withProperties } from './session/properties/lines.ts';

export type { LabProperty } from './campaign/custom-property.ts';
export type { FaultCounts } from './campaign/fault-counts.ts';
export type { FaultKind } from './campaign/fault-rounds.ts';
export type { ClusterOptions, FaultOptions, PlanOptions } from './campaign/generators.ts';
export { clusters, faults, planOf, plans, services } from './campaign/generators.ts';
export type { ClusterRequest } from './lab/cluster.ts';
export type { Lab } from './lab/lab.ts';
export type { Plan, PlanLine } from './session/plan/plan.ts';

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
  (plan: Plan): Promise<void>;
  /**
   * The faults that were injected in all plans run so far, including those that fast-check ran to shrink a
   * failure.
   */
  readonly faults: FaultCounts;
  /** How many plans have run. */
  readonly runs: number;
}

/**
 * Checks properties, and all invariants of the simulator, while a plan runs. The predicate rejects if a
 * property is violated or not tested, or if a command fails and no injected fault explains it.
 * @param properties strings such as `web.running >= 1 within 30s` or `eventually all converged`, or
 * conditions in TypeScript
 * @throws Error at once if a property is malformed
 */
export function holds(...properties: readonly (string | LabProperty)[]): PlanPredicate {
  const lines = properties.filter((property) => typeof property === 'string');
  for (const line of lines) parseProperty(line);
  const custom = properties.filter((property) => typeof property !== 'string').map(customProperty);
  const run = async (plan: Plan): Promise<void> => {
    const whole = withProperties(plan, lines);
    let linesRun = 0;
    let failed: readonly FailedCommand[] = [];
    const { broken, faults } = await runAndCheck(whole, {
      properties: custom,
      onEnd: (session, _, failedCommands) => {
        linesRun = session.history?.until(session.swarm.world.now).length ?? 0;
        failed = failedCommands;
      },
    });
    predicate.runs += 1;
    predicate.faults = addFaultCounts(predicate.faults, faults);
    const command = await firstUnexplained(whole, failed);
    if (command !== undefined) throw new Error(`The plan was not tested: ${failedCommandText(command)}.`);
    if (broken === undefined) return;
    // Lines that never ran are left out of the report, unless the failure needs them.
    const short = { ...whole, lines: whole.lines.slice(0, linesRun) };
    const report = (shown: Plan) => reportOf(shown, broken, 'npx swarmlab run', custom);
    throw new Error((await report(short)) ?? (await report(whole)) ?? verdictText(broken));
  };
  const predicate = Object.assign(run, { faults: noFaults, runs: 0 });
  return predicate;
}

/** @deprecated Use {@link holds}. */
export const keeps = holds;
