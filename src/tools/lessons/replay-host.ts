// Copies the learner's host. Commands also need the learner's files and shells, so the copy is a replay of the session.

import { scriptFolder } from '../../lab/base/script-folder.ts';
import type { TerminalOptions } from '../../lab/shell/terminals.ts';
import { parseDuration } from '../../simulation/model/duration.ts';
import { firstMachine, hostOf, type LessonHost } from './host.ts';

/** @returns undefined if the replay does not equal the original. An exercise has no recording of its hidden setup */
export async function replayHost(
  original: LessonHost,
  options: Omit<TerminalOptions, 'session'>,
): Promise<LessonHost | undefined> {
  if (original.session.history === undefined) return undefined;
  const copy = hostOf(original.session.beginning, options);
  const { session, terminals, advance } = copy;
  const { world } = original.session.swarm;
  const [{ lines }, now, digest] = [original.session.plan, world.now, world.digest];
  // The empty line starts the login shell.
  for (const { at, on = firstMachine(session), type } of [{ at: '0s', type: '' }, ...lines]) {
    await advance(parseDuration(at), () => true);
    terminals.type(on, type);
  }
  await advance(now, () => true);
  if (session.swarm.world.digest !== digest || terminals.isBusy) return undefined;
  addWhatOutlivesWorlds(original, copy);
  return copy;
}

/** `lab cluster` starts a new recording, which lacks the files, functions and variables from before. */
function addWhatOutlivesWorlds(original: LessonHost, copy: LessonHost): void {
  const machine = firstMachine(copy.session);
  const [from, to] = [original.terminals.shellAt(machine), copy.terminals.shellAt(machine)];
  if (from === undefined || to === undefined) return;
  to.variables = from.variables.copy();
  for (const [name, body] of from.functions) to.functions.set(name, body);
  const folder = from.files.find(scriptFolder);
  for (const [name, node] of folder?.kind === 'folder' ? folder.entries : []) {
    const path = `${scriptFolder}/${name}`;
    if (to.files.find(path, false) === undefined) to.files.put(path, to.files.copyOf(node));
  }
}
