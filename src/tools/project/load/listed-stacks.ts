// Reads the stacks under `stacks:` in `swarmlab.yml`, and reports the mistakes in that list.

import { quoted } from '../../../lab/base/shell-words.ts';
import { neededFrom, objectText } from '../cluster/externals.ts';
import type { FoundStack } from './choose-stacks.ts';
import { type FileTree, isFolderIn } from './file-tree.ts';
import { type KeyPath, locator } from './locate.ts';
import { StackRejection } from './rejection.ts';
import { readSettings } from './settings.ts';
import { settingsIn } from './settings-file.ts';
import type { OpenStack } from './stack-file.ts';
import { isStackName } from './stack-name.ts';

export interface ListedStacks {
  readonly stacks: readonly FoundStack[];
  /** @throws StackRejection if a stack comes before one that it needs */
  readonly checkOrder: (stacks: readonly OpenStack[]) => void;
}

/** Undefined without `stacks:`. */
export function listedStacks(tree: FileTree, project: string): ListedStacks | undefined {
  const [text, path] = settingsIn(tree, project);
  const { stacks: listed } = readSettings(text, path);
  if (listed === undefined) return undefined;
  const locate = locator([{ text, path }]);
  const mistake = (keys: KeyPath, message: string) =>
    new StackRejection(locate(['stacks', ...keys])?.place ?? {}, message);
  const stacks = Object.entries(listed).map(([name, written]): FoundStack => {
    if (!isStackName(name))
      throw mistake([name], `${quoted(name)} is not a stack name: use letters, digits, - and _`);
    const paths = [written].flat().map((each) => each.replaceAll('\\', '/').replace(/^\.\//, ''));
    const real = paths.map((each) => tree.join(tree.parent(path), each));
    const missing = real.findIndex((each) => tree.stat(each) === undefined || isFolderIn(tree, each));
    if (missing >= 0)
      throw mistake(
        [name, missing],
        `there is no file ${real[missing]}: give its path from the folder of ${tree.name(path)}`,
      );
    return { name, paths, rivals: [] };
  });
  if (stacks.length === 0)
    throw mistake([], 'stacks is empty: list the stacks, or remove it to have them found');
  const checkOrder = (open: readonly OpenStack[]): void => {
    for (const [i, stack] of open.entries())
      for (const later of open.slice(i + 1)) {
        const object = neededFrom(stack, later);
        // No order suits two stacks that need each other.
        if (object !== undefined && neededFrom(later, stack) === undefined)
          throw mistake(
            [stack.stack],
            `${stack.stack} needs ${objectText(object)}, which ${later.stack} creates: list ${later.stack} first`,
          );
      }
  };
  return { stacks, checkOrder };
}
