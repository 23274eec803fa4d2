// The user's lines of the simulated shell that check what a program has left behind.

import type { Session } from '../../lab/session/session.ts';
import { clearFaults } from '../../simulation/faults/repair.ts';
import { hour } from '../../simulation/model/duration.ts';
import { scriptWorkload } from '../../tools/run/script-workload.ts';
import type { WorkloadIo } from '../../tools/run/workload.ts';
import { untilSteadyLeader } from './repair.ts';

/**
 * Repairs all faults, and runs the lines once the swarm has a steady leader.
 * @returns the first that fails and why; undefined if none does
 */
export async function firstFailing(
  lines: readonly string[],
  session: Session,
): Promise<{ readonly line: string; readonly problem: string } | undefined> {
  if (lines.length === 0) return undefined;
  clearFaults(session.swarm);
  const waiting = session.fibers.start(untilSteadyLeader(session.swarm));
  session.fibers.runUntil(() => waiting.end !== undefined, hour);
  for (const text of lines) {
    const problem = await problemOf(text, session);
    if (problem !== undefined) return { line: text, problem };
  }
  return undefined;
}

const maxTraceLength = 200;

async function problemOf(text: string, session: Session): Promise<string | undefined> {
  let lastCommand = '';
  // After `!` or in `$(...)`, a command that cannot run may make the line succeed.
  const missing: string[] = [];
  const io: WorkloadIo = {
    onTrace: (command) => {
      lastCommand = command;
    },
    onNotFound: (message) => missing.push(message),
  };
  const failure = await scriptWorkload({ file: 'verify', text }, () => {})
    .start(session, io)
    .run();
  if (failure === undefined) return missing.length > 0 ? `cannot be checked: ${missing[0]}` : undefined;
  const hasValues = /[$`]/.test(text) && !failure.wasStopped && lastCommand !== '';
  const values = hasValues ? ` (+ ${lastCommand.replaceAll('\n', '\\n').slice(0, maxTraceLength)})` : '';
  return `fails: ${failure.message.replace(`${text}: `, '')}${values}`;
}
