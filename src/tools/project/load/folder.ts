// The folder of a project, as the loader searches it on its own initiative: it reads nothing outside of it.

import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { compareNames } from '../../../lab/base/name-order.ts';
import { attempt } from '../../../simulation/model/failure.ts';
import { skippedFolder } from './file-names.ts';
import { confined, type FileTree } from './file-tree.ts';

const limits = { entries: 20_000, bytes: 1_000_000, allBytes: 50_000_000 };

/** Its paths are below the folder, with `/`. Links to folders are not followed. */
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

  /** Undefined for what is no readable file of an ordinary size. */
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

/** The one of these paths that ends with the most steps of another, such as a path on the user's server. */
export function withSameEnd(path: string, candidates: readonly string[]): string | undefined {
  const steps = path.split('/').filter((step) => step !== '');
  for (const end of steps.map((_, i) => steps.slice(i).join('/'))) {
    const [found, other] = candidates.filter((each) => `/${each}`.endsWith(`/${end}`));
    if (found !== undefined) return other === undefined ? found : candidates.find((each) => each === end);
  }
  return undefined;
}
