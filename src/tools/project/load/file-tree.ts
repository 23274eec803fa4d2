// What the loader reads from: the disk, or the files that a page has opened.

export interface FileTree {
  /** Follows links. Undefined if there is nothing at this path. */
  stat(path: string): { readonly kind: 'file' | 'folder' | 'other'; readonly size: number } | undefined;
  /** Empty if the folder cannot be read. A link is no folder. */
  entries(folder: string): readonly { readonly name: string; readonly isFolder: boolean }[];
  /**
   * @param what names the file in an error message
   * @throws ScenarioFailure if it cannot be read
   */
  read(path: string, what: string): string;
  /** An absolute `path` stays as it is. */
  join(folder: string, path: string): string;
  parent(path: string): string;
  /** The last step of the absolute path. */
  name(path: string): string;
  /** The steps of the way from one folder to another. */
  steps(from: string, to: string): readonly string[];
  /** The same path without links. */
  realPath(path: string): string;
  /** Those that the user has exported. */
  variables(): ReadonlyMap<string, string>;
}

export function isFolderIn(tree: FileTree, path: string): boolean {
  return tree.stat(path)?.kind === 'folder';
}

export function folderIn(tree: FileTree, path: string): string {
  return isFolderIn(tree, path) ? path : tree.parent(path);
}

export function textIfFile(tree: FileTree, path: string): string | undefined {
  return tree.stat(path)?.kind === 'file' ? tree.read(path, path) : undefined;
}

/** The same tree without what is outside of a folder, whether a path or a link leads there. */
export function confined(tree: FileTree, root: string): FileTree {
  const realRoot = tree.realPath(root);
  const isInside = (path: string): boolean => {
    const [first = ''] = tree.steps(realRoot, tree.realPath(path));
    // On Windows, the way to another drive starts with its letter.
    return first !== '..' && !/^[a-z]:$/i.test(first);
  };
  const stat: FileTree['stat'] = (path) => (isInside(path) ? tree.stat(path) : undefined);
  return { ...tree, stat, entries: (folder) => (isInside(folder) ? tree.entries(folder) : []) };
}
