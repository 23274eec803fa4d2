// Builds the notes about the stack files of a folder that swarmlab assumes are not deployed. Each note also has the
// entries that the user can add under `stacks:` in `swarmlab.yml` to include those files.

import { listOf } from '../../../lab/base/wording.ts';
import { list, msg } from '../catalogue/message.ts';
import { chooseStacks, type FoundStack, isSetAside } from './choose-stacks.ts';
import type { Run } from './commands/read-commands.ts';
import type { FoundFile } from './find-files.ts';
import type { SkippedStack } from './skipped.ts';
import { isStackName } from './stack-name.ts';

export function undeployedNote(stacks: readonly FoundStack[]): readonly SkippedStack[] {
  if (stacks.length === 0) return [];
  return [noteOn(stacks, msg('notDeployed', list(stacks.flatMap(({ paths }) => paths))))];
}

export function rivalNote({ name, paths, rivals }: FoundStack): readonly SkippedStack[] {
  if (rivals.length === 0) return [];
  const others = [...new Set(rivals.flat())].filter((path) => !paths.includes(path));
  const alternatives = rivals.map((own) => ({ name, paths: own, replaces: name }));
  const reason = msg('otherFiles', name, list(paths), list(others));
  return [{ stack: name, kind: 'unused', place: {}, reason, alternatives }];
}

/**
 * Builds the note about the stacks that are left out only because of a word in their path, such as `local`. It omits a
 * file that is mostly a copy of a stack in `taken`.
 * @param taken all stacks that are considered for the swarm
 * @param runs the dry runs of all scripts, including the scripts for development
 * @returns at most one note, and whether a script deploys one of these stacks
 */
export function setAsideNote(
  files: readonly FoundFile[],
  taken: readonly FoundStack[],
  runs: readonly Run[],
): { readonly notes: readonly SkippedStack[]; readonly isDeployed: boolean } {
  const commandOf = (path: string | undefined) =>
    runs.flatMap(({ deploys }) => deploys).find(({ paths }) => paths[0] === path);
  const isCopy = ({ services }: FoundFile, { paths, rivals }: FoundStack): boolean => {
    const own = files.filter(({ path }) => [...paths, ...rivals.flat()].includes(path));
    const common = services.filter((name) => own.some((file) => file.services.includes(name)));
    return common.length > services.length / 2;
  };
  const left = files
    .filter((file) => isSetAside(file) && (file.isForSwarm || commandOf(file.path) !== undefined))
    .filter((file) => !taken.some((stack) => isCopy(file, stack)));
  const stacks = chooseStacks(left, '').map((stack) => {
    const { name = '' } = commandOf(stack.paths[0]) ?? {};
    return isStackName(name) ? { ...stack, name } : stack;
  });
  const paths = stacks.flatMap((stack) => stack.paths);
  return {
    notes: stacks.length === 0 ? [] : [noteOn(stacks, msg('notForProduction', list(paths, 3)))],
    isDeployed: paths.some((path) => commandOf(path) !== undefined),
  };
}

function noteOn(stacks: readonly FoundStack[], reason: SkippedStack['reason']): SkippedStack {
  const alternatives = stacks.map(({ name, paths }) => ({ name, paths, replaces: name }));
  return { stack: listOf(stacks.map(({ name }) => name)), kind: 'unused', place: {}, reason, alternatives };
}
