// Helpers for the generated parts of a plan (one test of `swarmlab/testing`): its swarm and its faults.
//
// Generated faults have two forms. As data, they are in `plan.faults`, and `holds` injects them beside the
// workload. As fault lines, they are shell commands at the end of `plan.lines`, for users' programs that read
// or extend a plan. `plan.faultLines` then keeps the data, so that `holds` can convert the lines back.

import { equalData } from '../../simulation/model/equal.ts';
import { faultLines } from './fault-lines.ts';
import type { GeneratedFaults, PlanSwarm, TestPlan } from './plan-options.ts';
import { hasClient } from './plan-subject.ts';

export function withFaultLines(plan: TestPlan, faults: GeneratedFaults): TestPlan {
  const lines = faultLines(plan.cluster, faults.rounds, faults.options);
  return {
    ...plan,
    lines: [...plan.lines, ...lines.map((type) => ({ at: '0s', type }))],
    faultLines: { ...faults, lines },
  };
}

/** Undoes `withFaultLines`, keeping the user's added lines. Does nothing if a fault line was edited. */
export function withFaultsBeside(plan: TestPlan): TestPlan {
  const { faultLines: generated, ...rest } = plan;
  if (generated === undefined) return plan;
  const lines = [...plan.lines];
  for (const line of generated.lines) {
    const index = lines.findLastIndex(({ type }) => type === line);
    if (index < 0) return plan;
    lines.splice(index, 1);
  }
  return { ...rest, lines, faults: { options: generated.options, rounds: generated.rounds } };
}

/**
 * Returns the plan as `holds` runs it, with its fault lines converted to data. If a user has added lines
 * after the fault lines, the plan is returned unchanged, because the added lines must run after the faults.
 */
export function planToRun(plan: TestPlan): TestPlan {
  const generated = plan.faultLines?.lines ?? [];
  const last = plan.lines.slice(plan.lines.length - generated.length).map(({ type }) => type);
  return equalData(last, generated) ? withFaultsBeside(plan) : plan;
}

export function swarmOf({ cluster, machines, projectSwarm }: TestPlan): PlanSwarm {
  return { cluster, ...(machines && { machines }), ...(projectSwarm && { projectSwarm }) };
}

/** How fast-check prints a plan. By default it would print the fault data and the source of each function. */
export function planText(this: TestPlan): string {
  const { seed, cluster, lines, faultLines, chainedValues = [] } = this;
  const plan = faultLines === undefined ? 'generated faults' : JSON.stringify({ seed, cluster, lines });
  return [...chainedValues, plan].join(', ');
}

/**
 * Returns the plan without its random faults, as the base for the search with chosen faults (systems.ts).
 * Undefined if the plan has a client, or if the user has chosen the faults.
 */
export function systemPlanOf(plan: TestPlan): TestPlan | undefined {
  const withData = withFaultsBeside(plan);
  if (withData.faults === undefined || withData.schedule !== undefined || hasClient(plan)) return undefined;
  return { ...withData, faults: { options: withData.faults.options, rounds: [] } };
}

/** Whether a plan is a test under faults. A plan that has only lines written by the user is not. */
export function hasGeneratedFaults(plan: TestPlan): boolean {
  const withData = withFaultsBeside(plan);
  return (withData.faults ?? withData.schedule) !== undefined || hasFaultLines(withData);
}

/** `faults()` returns plain strings for `planOf`, so only their repair lines show that they were generated. */
export function hasFaultLines({ lines }: TestPlan): boolean {
  return lines.some(({ type }) => /^lab repair;.* lab wait converged(?: \|\| true)?$/.test(type));
}
