// Creates the sources of all bind mounts on every machine, before `swarmlab check` simulates its failures (trials).
// Which real machines have a path is only a guess, and if tasks were rejected for a missing path, every other result
// would depend on that guess. Instead, judge/paths.ts reports a task that runs on a machine that lacked its path.

import type { Plan } from '../../lab/session/plan/plan.ts';
import type { Session } from '../../lab/session/session.ts';
import { Terminals } from '../../lab/shell/terminals.ts';
import { hasPath } from '../../simulation/cluster/daemon/volumes.ts';
import { directoryLines } from '../project/deploy/lines.ts';
import type { TrialBase } from './trials/workload.ts';

export interface SuppliedPaths {
  /** The session in which all machines have all paths. */
  readonly session: Session;
  /** The paths that each machine lacked. */
  readonly byMachine: ReadonlyMap<string, readonly string[]>;
  /** Removes the `mkdir` commands from a trial's recorded plan, so that machines without a path reject the tasks. */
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
  // Let no virtual time pass, so that faults come at the same moments, and meet the same races, as in other commands.
  await terminals.advance(swarm.world.now, () => true);
  const without = (plan: Plan): Plan => ({
    ...plan,
    lines: plan.lines.toSpliced(before.lines.length, commands.length),
  });
  return { session, byMachine, without };
}
