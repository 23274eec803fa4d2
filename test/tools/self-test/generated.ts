// Swarms in the state that a generated plan of the self-test leaves, with its faults still in effect.

import fc from 'fast-check';
import type { Plan } from '../../../src/lab/session/plan/plan.ts';
import { Session } from '../../../src/lab/session/session.ts';
import { Terminals } from '../../../src/lab/shell/terminals.ts';
import type { Swarm } from '../../../src/simulation/cluster/swarm.ts';
import { play } from '../../../src/tools/run/plan.ts';
import { generateWorkloadPlan, workloads } from '../../../src/tools/self-test/generate.ts';

/**
 * Plans that stay in one world and lock no manager.
 * @param workload default: any commands and faults
 */
export function plans(workload?: string): fc.Arbitrary<Plan> {
  const profile = workloads.find(({ name }) => name === workload);
  if (workload !== undefined && profile === undefined) throw new Error(`there is no workload ${workload}`);
  return fc
    .noShrink(fc.noBias(fc.nat(1_000_000)))
    .map((seed) => generateWorkloadPlan(String(seed), profile, () => {}))
    .filter(({ fresh }) => !fresh)
    .map((plan) => ({ ...plan, lines: plan.lines.filter(({ type }) => !/autolock|load-world/.test(type)) }));
}

/** Plays a plan with all invariants checked. */
export async function swarmAfter(plan: Plan): Promise<Swarm> {
  const session = new Session({ seed: plan.seed, cluster: plan.cluster, fresh: false }, { invariants: true });
  await play(plan, session, new Terminals({ session, print: () => {} }));
  return session.swarm;
}
