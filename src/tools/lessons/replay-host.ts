// Copies the learner's host. Commands also need the learner's files and shells, so the copy is a replay of the session.

import { scriptFolder } from '../../lab/base/script-folder.ts';
import type { Shell } from '../../lab/bash/shell.ts';
import type { TerminalOptions } from '../../lab/shell/terminals.ts';
import { parseDuration, second } from '../../simulation/model/duration.ts';
import { firstMachine, hostOf, type LessonHost } from './host.ts';

/**
 * The copy is at the prompt of its login shell, even if the learner is in a shell that `ssh` has opened.
 * @returns undefined if the replay does not equal the original. An exercise has no recording of its hidden setup
 */
export async function replayHost(
  original: LessonHost,
  loginShell: Shell | undefined,
  options: Omit<TerminalOptions, 'session'>,
): Promise<LessonHost | undefined> {
  if (original.session.history === undefined) return undefined;
  const copy = hostOf(original.session.beginning, options);
  const { session, terminals, advance } = copy;
  const { world } = original.session.swarm;
  const [{ lines }, now, digest] = [original.session.plan, world.now, world.digest];
  const machine = firstMachine(session);
  const enter = async (line: string): Promise<Shell | undefined> => {
    terminals.type(machine, line);
    await advance(session.swarm.world.now + second, () => terminals.isBusy);
    return terminals.shellAt(machine);
  };
  const shell = await enter('');
  for (const { at, on = machine, type } of lines) {
    await advance(parseDuration(at), () => true);
    terminals.type(on, type);
  }
  await advance(now, () => true);
  if (session.swarm.world.digest !== digest || terminals.isBusy) return undefined;
  if (terminals.shellAt(machine) !== shell && (await enter('exit')) !== shell) return undefined;
  if (loginShell !== undefined && shell !== undefined) addWhatOutlivesWorlds(loginShell, shell);
  return copy;
}

/** `lab cluster` starts a new recording, which lacks the files, functions and variables from before. */
function addWhatOutlivesWorlds(from: Shell, to: Shell): void {
  to.variables = from.variables.copy();
  for (const [name, body] of from.functions) to.functions.set(name, body);
  const folder = from.files.find(scriptFolder);
  for (const [name, node] of folder?.kind === 'folder' ? folder.entries : []) {
    const path = `${scriptFolder}/${name}`;
    if (to.files.find(path, false) === undefined) to.files.put(path, to.files.copyOf(node));
  }
}
