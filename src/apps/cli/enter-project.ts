// Starts the shell or the server from a project.

import type { Session } from '../../lab/session/session.ts';
import { printError } from '../../tools/io/output.ts';
import type { Assumption } from '../../tools/project/assumptions.ts';
import { guessLines } from '../../tools/project/guess-lines.ts';
import { readStart } from '../../tools/project/load/read-project.ts';
import { Deployments } from '../../tools/project/workload.ts';
import type { SwarmFlags } from './options.ts';

interface Flags extends Pick<SwarmFlags, 'from' | 'engine' | 'envFile'> {
  readonly property?: readonly string[];
}

/**
 * Replaces the world of a session with the deployed project, and prints the guesses. The user breaks things on purpose
 * there, so the default properties do not apply.
 * @returns the guesses
 * @throws ScenarioFailure if a file has a mistake
 */
export function enterProject(
  session: Session,
  path: string,
  { from, engine, envFile, property = [] }: Flags,
): readonly Assumption[] {
  const deployments = new Deployments(readStart(path, { swarm: from, envFile, engine }));
  deployments.enter(session, property, true);
  const guesses = deployments.guesses();
  for (const line of guessLines(guesses)) printError(line);
  return guesses;
}
