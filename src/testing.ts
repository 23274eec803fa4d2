// The public API of `swarmlab/testing`, with which users test a simulated swarm from their own test runner.

import type { LabProperty } from './lab/api/custom-property.ts';
import type { FaultKind } from './simulation/faults/kinds.ts';
import type { HostProgram } from './tools/run/client.ts';
import type { FaultOptions } from './tools/search/fault-options.ts';

export type { CreatedLab } from './apps/library/create-lab.ts';
export { assertScenario, type ScenarioOptions } from './apps/testing/assert-scenario.ts';
export { clusters, faults, planOf, services } from './apps/testing/generators.ts';
export { type HoldsOptions, holds, keeps, type PlanPredicate } from './apps/testing/holds.ts';
export { type CommandKind, type CommandOptions, swarmCommands } from './apps/testing/model/commands.ts';
export { modelOf, type NodeModel, type ServiceModel, type SwarmModel } from './apps/testing/model/model.ts';
export type { SwarmCommand } from './apps/testing/model/steps.ts';
export type { TestTarget } from './apps/testing/open-system.ts';
export type { ClusterOptions, PlanOptions, TestPlan } from './apps/testing/plan-options.ts';
export { plans } from './apps/testing/plans.ts';
export { createLab, type ProjectLabOptions } from './apps/testing/project-lab.ts';
export type { LinesReplay, Replay } from './apps/testing/replay.ts';
export type { FaultEntry, Schedule } from './apps/testing/schedule.ts';
export type { ToleranceOptions } from './apps/testing/tolerance.ts';
export { tolerance, toleranceText } from './apps/testing/tolerance.ts';
export type { LabProperty, MeasuredCondition } from './lab/api/custom-property.ts';
export type { Lab } from './lab/api/lab.ts';
export type { Scenario, TestScenario } from './lab/api/scenario.ts';
export type { Plan, PlanLine } from './lab/session/plan/plan.ts';
export type { ClusterRequest } from './lab/setup/cluster.ts';
export type { FaultKind, FaultName } from './simulation/faults/kinds.ts';
export type { CaveatAcceptance } from './tools/project/load/settings.ts';
export type { SystemOptions } from './tools/project/system.ts';
export type { Client, ClientOptions, ClientRequest, HostProgram, ServedSwarm } from './tools/run/client.ts';
export type { FaultCounts } from './tools/run/fault-counts.ts';
export type { FaultOptions } from './tools/search/fault-options.ts';
export type { Caveat } from './tools/sweep/caveats.ts';
export type { MeasurementSummary, SeedMeasurement } from './tools/sweep/measurements.ts';
export type { CaveatOptions } from './tools/sweep/review.ts';
export type { FileTolerance, PropertyTolerance, ToleranceReport } from './tools/tolerance/result.ts';

/** @deprecated Use {@link LabProperty}. */
export type LabPromise = LabProperty;

/** @deprecated Use {@link HostProgram}. */
export type Program = HostProgram;

/** @deprecated Use {@link FaultKind}. */
export type TroubleKind = FaultKind;

/** @deprecated Use {@link FaultOptions}. */
export type TroubleOptions = FaultOptions;
