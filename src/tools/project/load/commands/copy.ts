// The files of a dry run: a copy of the project's folder in memory, on an otherwise empty machine. A dry run
// executes one of the project's scripts in the simulated shell, without a swarm, to learn what it deploys.

import { DiskSpace } from '../../../../lab/bash/disk-space.ts';
import { Device, FileNode, FileTree, Folder } from '../../../../lab/bash/files.ts';
import { bytesOfText } from '../../../../simulation/model/encoding/bytes.ts';
import { baseName } from '../../../../simulation/text/path.ts';
import { originalOf } from '../env-beside.ts';
import { scriptPath } from '../file-names.ts';
import { below, folderOf, type ProjectFolder } from '../folder.ts';

export class FolderCopy {
  /** The absolute path of the copy. Scripts often take the name of a stack from it. */
  readonly root: string;
  /** How much text all dry runs together have read from project files. */
  charactersRead = 0;
  readonly #folder: ProjectFolder;
  /** The names in each folder. */
  readonly #names = new Map<string, Set<string>>([['', new Set()]]);
  /**
   * For each path, the project file that supplies its text. A missing `.env` is read from its example file.
   */
  readonly #sources = new Map<string, string>();

  constructor(folder: ProjectFolder) {
    this.root = `/srv/${folder.name || 'project'}`;
    this.#folder = folder;
    for (const path of folder.paths) this.#add(path, path);
    for (const path of folder.paths) this.#add(originalOf(path) ?? path, path);
  }

  /** Builds a new file tree. Each run needs its own, because a script may change the files. */
  files(programs: Iterable<string>): FileTree {
    const files = new FileTree(() => 0);
    for (const path of ['/dev/fd', '/etc', '/home', '/opt', '/root', '/srv', '/tmp', '/usr/bin'])
      files.makeFolder(path, true);
    files.link('/usr/bin', '/bin');
    for (const name of programs) files.put(`/usr/bin/${name}`, new FileNode('', 0o755, 0));
    for (const name of ['null', 'tty', 'urandom']) files.put(`/dev/${name}`, new Device(name, counter(), 0));
    files.put(this.root, this.#folderAt(''));
    files.space = new DiskSpace(() => [files.root]);
    return files;
  }

  /** The original text of a project file, whatever a run has written. */
  text(path: string): string {
    return this.#folder.text(path) ?? '';
  }

  /** The path below the project's folder, if an absolute path leads there. */
  pathOf(files: FileTree, path: string): string | undefined {
    const real = files.realPath(path);
    return real?.startsWith(`${this.root}/`) ? real.slice(this.root.length + 1) : undefined;
  }

  /**
   * Scripts use the project's path on the user's server, as in `cd /opt/infra/proxy`. If such a path is
   * missing, its start becomes a link into the copy: `/opt/infra`, if the project has a folder `proxy`.
   * @param isFolder whether the path may be that of the project itself
   */
  provide(files: FileTree, path: string, isFolder: boolean): void {
    if (files.find(path) !== undefined) return;
    const steps = path.split('/').slice(1);
    // The index of the first step from which the rest of the path exists in the copy.
    const restIndex = steps.findIndex(
      (_, i) => files.find([this.root, ...steps.slice(i)].join('/')) !== undefined,
    );
    if (restIndex < 0 && (!isFolder || path.startsWith(`${this.root}/`))) return;
    const start = ['', ...(restIndex < 0 ? steps : steps.slice(0, restIndex))].join('/');
    // If the start exists already, as `/opt` does, put the link one step further down.
    const end = files.find(start) === undefined ? '' : `/${steps[restIndex]}`;
    files.makeFolder(folderOf(start + end) || '/', true);
    files.link(this.root + end, start + end);
  }

  #add(path: string, source: string): void {
    if (!this.#sources.has(path)) this.#sources.set(path, source);
    for (let each = path; each !== ''; each = folderOf(each)) {
      const names = this.#names.get(folderOf(each)) ?? new Set();
      this.#names.set(folderOf(each), names.add(baseName(each)));
    }
  }

  #folderAt(path: string): Folder {
    const folder: Folder = new Folder(0, () => {
      for (const name of this.#names.get(path) ?? []) {
        const source = this.#sources.get(below(path, name));
        folder.entries.set(
          name,
          source === undefined ? this.#folderAt(below(path, name)) : this.#fileAt(source),
        );
      }
    });
    return folder;
  }

  #fileAt(path: string): FileNode {
    const read = (): Uint8Array => {
      // A no-break space, pasted from a page, would hide the name of a stack.
      const text = this.text(path).replaceAll('\r\n', '\n').replaceAll('\u00a0', ' ');
      this.charactersRead += text.length;
      return bytesOfText(scriptPath.test(path) ? withoutRequirements(text) : text);
    };
    return new FileNode({ size: 1, read }, 0o755, 0);
  }
}

/** Turns `${NAME:?message}` into `${NAME:-}`, so that a variable that the user sets does not end the dry run. */
export function withoutRequirements(script: string): string {
  return script.replace(/(?<=\$\{\w+):?\?(?:[^{}\n]*(?=\}))?/g, ':-');
}

/** Stands in for random numbers, so that every load gives the same project. */
export function counter(): (bound: number) => number {
  let count = 0;
  return (bound) => {
    count += 7;
    return count % bound;
  };
}
