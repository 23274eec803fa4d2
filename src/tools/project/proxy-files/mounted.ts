// Finds the project files that a proxy mounts, such as its `nginx.conf`, so that its routes can be read from them.

import { isIn } from '../../../simulation/model/images/known-images.ts';
import { confined, type FileTree } from '../load/file-tree.ts';
import { folderOf, type ProjectFolder, withSameEnd } from '../load/folder.ts';
import { folder as managerFolder } from '../load/stack-file.ts';

/** A project that is a whole folder, as opposed to one stack file. */
interface FolderProject {
  readonly root: string;
  readonly folder: ProjectFolder;
  /** For each config that a deploy script creates, the path of its file. */
  readonly configs: ReadonlyMap<string, string>;
}

export interface MountedFile {
  /** The file's path in `MountedFiles.tree`. */
  readonly path: string;
  /**
   * The path in the project. Set if the mount is only assumed to be a copy of this file, because their paths end alike.
   */
  readonly original?: string;
}

export class MountedFiles {
  /** Contains only the files inside the project. */
  readonly tree: FileTree;
  readonly #root: string;
  readonly #whole: FolderProject | undefined;

  /** @param root the real folder that stands for the project's folder on the first manager */
  constructor(tree: FileTree, root: string, whole?: FolderProject) {
    this.tree = confined(tree, root);
    this.#root = root;
    this.#whole = whole;
  }

  /** @param source a path on a machine, or the name of a volume */
  atPath(source: string): MountedFile | undefined {
    const path = this.tree.join(this.#root, `.${source.slice(managerFolder.length)}`);
    if (isIn(source, managerFolder) && this.tree.stat(path) !== undefined) return { path };
    if (this.#whole === undefined || !source.startsWith('/')) return undefined;
    const { root, folder } = this.#whole;
    // Match only folders that are named after a proxy, because `config` or `data` may belong to any service.
    const folders = [...new Set(folder.paths.map(folderOf))].filter((each) =>
      /nginx|conf\.d|traefik|caddy|dynamic/i.test(each),
    );
    const original = withSameEnd(source, [...folder.paths, ...folders]);
    if (original === undefined || /^services:/m.test(folder.text(original) ?? '')) return undefined;
    return { path: this.tree.join(root, original), original };
  }

  ofConfig(name: string): MountedFile | undefined {
    const path = this.#whole?.configs.get(name);
    return this.#whole && path !== undefined ? { path: this.tree.join(this.#whole.root, path) } : undefined;
  }
}
