// Gives every machine the sources of all bind mounts before the trials. Which machines have a path is a guess, and
// rejected tasks would make every other verdict rest on it. A task that runs on such a machine is a finding instead.

import type { Plan } from '../../lab/session/plan/plan.ts';
import type { Session } from '../../lab/session/session.ts';
import { Terminals } from '../../lab/shell/terminals.ts';
import { hasPath } from '../../simulation/cluster/daemon/volumes.ts';
import { directoryLines } from '../project/deploy/lines.ts';
import type { TrialBase } from './trials/workload.ts';

export interface SuppliedPaths {
  /** The session in which all machines have them. */
  readonly session: Session;
  /** The paths that each machine lacked. */
  readonly byMachine: ReadonlyMap<string, readonly string[]>;
  /** Turns the plan of a trial into one in which the machines still lack them, and reject the tasks. */
  readonly without: (plan: Plan) => Plan;
}

export async function supplyPaths(base: Omit<TrialBase, 'addresses'>): Promise<SuppliedPaths> {
  const { swarm, plan: before } = base.session;
  const mounts = base.services.flatMap(({ storage }) => storage);
  const paths = [...new Set(mounts.flatMap(({ type, source }) => (type === 'bind' ? source : [])))];
  const byMachine = new Map(
    swarm.machines.flatMap(({ name }) => {
      const memory = swarm.memoryOf(name);
      const lacking = memory === undefined ? [] : paths.filter((path) => !hasPath(memory, path));
      return lacking.length === 0 ? [] : [[name, lacking] as const];
    }),
  );
  const commands = directoryLines(byMachine);
  const { session } = base;
  const terminals = new Terminals({ session, print: () => {} });
  for (const { on, type } of commands) terminals.type(on, type);
  // No time passes, so that a fault comes at the same moment as in other commands, and meets the same races.
  await terminals.advance(swarm.world.now, () => true);
  const without = (plan: Plan): Plan => ({
    ...plan,
    lines: plan.lines.toSpliced(before.lines.length, commands.length),
  });
  return { session, byMachine, without };
}
