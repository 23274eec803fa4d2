// The user's lines of the simulated shell that check what a program has left behind.

import type { Session } from '../../lab/session/session.ts';
import { clearFaults } from '../../simulation/faults/repair.ts';
import { hour } from '../../simulation/model/duration.ts';
import { scriptWorkload } from '../../tools/run/script-workload.ts';
import type { WorkloadFailure, WorkloadIo } from '../../tools/run/workload.ts';
import { untilSteadyLeader } from './repair.ts';

/**
 * Repairs all faults, and runs the lines once the swarm has a steady leader.
 * @returns the first that fails and why; undefined if none does
 */
export async function firstFailing(lines: readonly string[], session: Session): Promise<string | undefined> {
  if (lines.length === 0) return undefined;
  clearFaults(session.swarm);
  const waiting = session.fibers.start(untilSteadyLeader(session.swarm));
  session.fibers.runUntil(() => waiting.end !== undefined, hour);
  for (const text of lines) {
    const failure = await runLine(text, session);
    if (failure === undefined) continue;
    const values = /[$`]/.test(text) && !failure.wasStopped ? await traceOf(text, session) : '';
    return `${JSON.stringify(text)} fails: ${failure.message.replace(`${text}: `, '')}${values}`;
  }
  return undefined;
}

async function runLine(
  text: string,
  session: Session,
  io: WorkloadIo = {},
): Promise<WorkloadFailure | undefined> {
  return await scriptWorkload({ file: 'verify', text }, () => {})
    .start(session, io)
    .run();
}

const maxTraceLength = 200;

/** The last command of a line, with its values. The line is run again for it, because `set -x` can change its result. */
async function traceOf(text: string, session: Session): Promise<string> {
  const printed: string[] = [];
  const failure = await runLine(`set -x; ${text}`, session, { err: (each) => printed.push(each) });
  const last = failure && printed.findLast((each) => each.startsWith('+ '));
  return last === undefined ? '' : ` (${last.trim().replaceAll('\n', '\\n').slice(0, maxTraceLength)})`;
}
