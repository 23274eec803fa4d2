// Finds the `swarmlab.yml` in a folder, or next to a file.

import { type FileTree, folderIn, isFolderIn } from './file-tree.ts';

/** The text is empty if there is none. */
export function settingsIn(tree: FileTree, file: string): readonly [text: string, path: string] {
  const path = settingsPathIn(tree, file);
  return [tree.stat(path) ? tree.read(path, path) : '', path];
}

/** `swarmlab.yml`, or `swarmlab.yaml` if only that exists. */
export function settingsPathIn(tree: FileTree, file: string): string {
  return settingsFilesIn(tree, file)[0] ?? tree.join(folderIn(tree, file), 'swarmlab.yml');
}

/** In any letter case, as Windows and macOS find them. Only the first is read. */
export function settingsFilesIn(tree: FileTree, file: string): readonly string[] {
  const folder = folderIn(tree, file);
  return tree
    .entries(folder)
    .map(({ name }) => name)
    .filter(isSettingsName)
    .sort((a, b) => a.length - b.length || (a < b ? 1 : -1))
    .map((name) => tree.join(folder, name));
}

/** As opposed to one stack file. */
export function isWholeProjectIn(tree: FileTree, path: string): boolean {
  return isFolderIn(tree, path) || isSettingsName(tree.name(path));
}

function isSettingsName(name: string): boolean {
  return /^swarmlab\.ya?ml$/i.test(name);
}
