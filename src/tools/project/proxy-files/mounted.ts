// Finds what a proxy mounts among the files of its project.

import { isIn } from '../../../simulation/model/images/known-images.ts';
import { confined, type FileTree } from '../load/file-tree.ts';
import { folderOf, type ProjectFolder, withSameEnd } from '../load/folder.ts';
import { folder as managerFolder } from '../load/stack-file.ts';

/** A project that is a whole folder. */
interface Whole {
  readonly root: string;
  readonly folder: ProjectFolder;
  /** The file from which a command creates each config. */
  readonly configs: ReadonlyMap<string, string>;
}

export interface MountedFile {
  /** In `tree`. */
  readonly path: string;
  /** Its path in the project, if only its name suggests that the machine has a copy of it. */
  readonly original?: string;
}

export class MountedFiles {
  /** It has nothing outside of the project. */
  readonly tree: FileTree;
  readonly #root: string;
  readonly #whole: Whole | undefined;

  /** @param root the real folder that stands for the project's folder on the first manager */
  constructor(tree: FileTree, root: string, whole?: Whole) {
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
    // A folder such as `config` or `data` may be that of any service.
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
