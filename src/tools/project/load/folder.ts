// Lists and reads the files of a project's folder. The user has not named these files, so nothing outside the folder is
// read, and their number and size are limited.

import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { compareNames } from '../../../lab/base/name-order.ts';
import { attempt } from '../../../simulation/model/failure.ts';
import { skippedFolder } from './file-names.ts';
import { confined, type FileTree } from './file-tree.ts';

const limits = { entries: 20_000, bytes: 1_000_000, allBytes: 50_000_000 };

/** All paths are relative to the folder, with `/` as the separator. Links to folders are not followed. */
export class ProjectFolder {
  readonly name: string;
  readonly paths: readonly string[];
  readonly #tree: FileTree;
  readonly #root: string;
  readonly #texts = new Map<string, string | undefined>();
  #entries = 0;
  #bytes = 0;

  constructor(tree: FileTree, root: string) {
    this.#tree = confined(tree, root);
    this.#root = root;
    this.name = tree.name(root);
    this.paths = this.#list();
  }

  /** Whether some files were not listed or not read. */
  get isTooLarge(): boolean {
    return this.#entries > limits.entries || this.#bytes > limits.allBytes;
  }

  /** Returns undefined if the path is not a readable file, or if a size limit is exceeded. */
  text(path: string): string | undefined {
    if (!this.#texts.has(path)) this.#texts.set(path, this.#read(this.#tree.join(this.#root, path)));
    return this.#texts.get(path);
  }

  #read(path: string): string | undefined {
    const stats = this.#tree.stat(path);
    if (stats?.kind !== 'file' || stats.size > limits.bytes || this.#bytes > limits.allBytes)
      return undefined;
    this.#bytes += stats.size;
    return attempt(ScenarioFailure, () => this.#tree.read(path, path));
  }

  #list(): readonly string[] {
    const paths: string[] = [];
    const folders = [''];
    for (const folder of folders)
      for (const { name, isFolder } of this.#tree.entries(this.#tree.join(this.#root, folder))) {
        this.#entries += 1;
        if (this.isTooLarge) return paths;
        if (!isFolder) paths.push(below(folder, name));
        else if (!skippedFolder.test(name)) folders.push(below(folder, name));
      }
    return paths.sort(compareNames);
  }
}

/** Empty for a file at the top. */
export function folderOf(path: string): string {
  return path.slice(0, Math.max(0, path.lastIndexOf('/')));
}

export function below(folder: string, name: string): string {
  return folder === '' ? name : `${folder}/${name}`;
}

/**
 * Finds the candidate that shares the longest ending with `path`, such as `proxy/nginx.conf` for
 * `/opt/infra/proxy/nginx.conf`. Returns undefined if none does, or if several do and none equals that ending.
 */
export function withSameEnd(path: string, candidates: readonly string[]): string | undefined {
  const steps = path.split('/').filter((step) => step !== '');
  for (const end of steps.map((_, i) => steps.slice(i).join('/'))) {
    const [found, other] = candidates.filter((each) => `/${each}`.endsWith(`/${end}`));
    if (found !== undefined) return other === undefined ? found : candidates.find((each) => each === end);
  }
  return undefined;
}
