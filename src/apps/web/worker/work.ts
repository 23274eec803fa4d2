// Distinguishes the user's own commands from those of a link, a file or a replay, which can be opened again.

import { interruptLine } from '../../../lab/session/plan/command-history.ts';
import type { DiscardedWorld, Run } from './run.ts';
import type { PageBranch } from './worlds.ts';

/**
 * A key that changes with every command, also with one that starts a new world, such as `lab cluster`. Ctrl-C does not
 * count, because the page itself types it.
 */
function versionOf({ base, lines }: Run | DiscardedWorld): string {
  const last = lines.findLastIndex(({ text }) => text !== interruptLine);
  return JSON.stringify([base.kind === 'cluster' ? base.beginning : base.text.length, last, lines[last]?.at]);
}

/** Marks the commands that a branch has so far as given, so that they do not count as the user's work. */
export function asGiven(branch: PageBranch): PageBranch {
  return { ...branch, givenVersion: versionOf(branch.run) };
}

/** Marks all commands of a branch as the user's work, with a version that no run has. */
export function asOwn(branch: PageBranch): PageBranch {
  return { ...branch, givenVersion: '' };
}

function hasOwnCommands({ run, givenVersion }: PageBranch): boolean {
  return versionOf(run) !== givenVersion;
}

export function hasWork(branches: readonly PageBranch[]): boolean {
  return branches.some((branch) => branch.parted !== undefined || branch.isLesson || hasOwnCommands(branch));
}

/** Matches a line with which the editor saves a file. That work is not lost, because files outlive their world. */
const onlyWritesFile = /^cat > [^;&|\n]*(?:\n|$)/;

/** Whether the user had work in a world before the command that has discarded it. */
export function hadWork({ givenVersion }: PageBranch, world: DiscardedWorld): boolean {
  const workBefore = (end: number): number =>
    world.lines
      .slice(0, end)
      .findLastIndex(({ text }) => text !== interruptLine && !onlyWritesFile.test(text));
  const lastWork = workBefore(workBefore(world.lines.length));
  const before = { ...world, lines: world.lines.slice(0, lastWork + 1) };
  return lastWork >= 0 && versionOf(before) !== givenVersion && versionOf(world) !== givenVersion;
}

/** The index for the replay of a trial. It replaces an earlier replay, unless the user has continued that one. */
export function trialIndex(branches: readonly PageBranch[]): number {
  const index = branches.findIndex(
    (branch, i) =>
      branch.trial !== undefined &&
      !hasOwnCommands(branch) &&
      !branches.some(({ parted }) => parted?.from === i),
  );
  return index < 0 ? branches.length : index;
}

/** If the user has continued a closed lesson's branch, it becomes an ordinary one, named after its last command. */
export function keptFromLesson(branch: PageBranch): PageBranch {
  if (!branch.isLesson || branch.givenVersion === undefined || !hasOwnCommands(branch)) return branch;
  const last = branch.run.lines.findLast(({ text }) => text !== interruptLine);
  return { name: last?.text.split('\n')[0] ?? branch.name, run: branch.run };
}
