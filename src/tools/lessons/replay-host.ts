// Copies a `LessonHost`, the session and terminals in which a learner works. A copy of the world would lack the
// learner's files and shells, so this replays the commands of the session.

import { scriptFolder } from '../../lab/base/script-folder.ts';
import type { Shell } from '../../lab/bash/shell.ts';
import type { TerminalOptions } from '../../lab/shell/terminals.ts';
import { parseDuration, second } from '../../simulation/model/duration.ts';
import { firstMachine, hostOf, type LessonHost } from './host.ts';

/**
 * The copy is at the prompt of its login shell, even if the learner is in a shell that `ssh` has opened.
 * @returns undefined if the replay differs from the original, or the session has no recording, as after a hidden setup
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

/** Copies variables, functions and missing files. A replay lacks those from before the last `lab cluster`. */
function addWhatOutlivesWorlds(from: Shell, to: Shell): void {
  to.variables = from.variables.copy();
  for (const [name, body] of from.functions) to.functions.set(name, body);
  const folder = from.files.find(scriptFolder);
  for (const [name, node] of folder?.kind === 'folder' ? folder.entries : []) {
    const path = `${scriptFolder}/${name}`;
    if (to.files.find(path, false) === undefined) to.files.put(path, to.files.copyOf(node));
  }
}
