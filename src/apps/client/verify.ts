// The user's lines of the simulated shell that check what a program has left behind.

import type { Session } from '../../lab/session/session.ts';
import { clearFaults } from '../../simulation/faults/repair.ts';
import { minute, second } from '../../simulation/model/duration.ts';
import { scriptWorkload } from '../../tools/run/script-workload.ts';

/** A manager that comes back may force an election, during which every docker command fails. */
const steady = { for: 30 * second, within: 15 * minute };

/**
 * Repairs all faults, and runs the lines once the swarm has a steady leader.
 * @returns the first that fails and why; undefined if none does
 */
export async function firstFailing(lines: readonly string[], session: Session): Promise<string | undefined> {
  if (lines.length === 0) return undefined;
  clearFaults(session.swarm);
  awaitSteadyLeader(session);
  for (const text of lines) {
    const { start } = scriptWorkload({ file: 'verify', text }, () => {});
    const failure = await start(session, {}).run();
    if (failure !== undefined)
      return `${JSON.stringify(text)} fails: ${failure.message.replace(`${text}: `, '')}`;
  }
  return undefined;
}

function awaitSteadyLeader({ swarm, fibers }: Session): void {
  const deadline = swarm.world.now + steady.within;
  const term = (): number | undefined => swarm.leadership()?.term;
  for (let hasChanged = true; hasChanged && swarm.world.now < deadline; ) {
    const before = term();
    hasChanged = fibers.runUntil(() => term() !== before, steady.for) || before === undefined;
  }
}
