// Makes a folder on the disk visible to scripts. Directories are listed and files are read on first use.
// Writes stay in memory and never reach the disk.

import {
  accessSync,
  lstatSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  type Stats,
  statSync,
} from 'node:fs';
import { dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import process from 'node:process';
import { fileText } from '../../lab/base/file-text.ts';
import { scriptFolder } from '../../lab/base/script-folder.ts';
import {
  FileNode,
  FileSystemError,
  type FileTree,
  Folder,
  Inaccessible,
  Link,
  maxFileLength,
  type Node,
} from '../../lab/bash/files.ts';
import { mayAccess } from './access.ts';
import { warnOfEncoding } from './output.ts';

/**
 * Returns a function that puts the folder's content at `/lab`. Each later call updates what has been listed
 * so far: entries that changed on the disk are replaced, and deleted ones are removed.
 */
export function mirrorFolder(folder: string): (files: FileTree) => void {
  let mirror: Mirror | undefined;
  return (files) => {
    const target = files.find(scriptFolder);
    if (target?.kind !== 'folder') return;
    if (mirror?.folder !== target) {
      const root = realPathOf(folder);
      mirror = new Mirror(root, root, target);
    }
    mirror.sync();
  };
}

/** A folder of the disk, read on first use. */
export function readFolder(folder: string): Folder {
  const root = realPathOf(folder);
  return new Mirror(root, root, 0).folder;
}

/** One directory of the disk and its counterpart in memory. */
class Mirror {
  readonly folder: Folder;
  readonly #root: string;
  readonly #path: string;
  /** The version of each entry at the last `sync`; undefined until the directory is listed. */
  #versions: ReadonlyMap<string, string> | undefined;
  readonly #children = new Map<string, Mirror>();

  /**
   * @param root the real path of the mirrored folder
   * @param folder an existing folder to fill, or the timestamp of a new, lazy one
   */
  constructor(root: string, path: string, folder: Folder | number) {
    this.#root = root;
    this.#path = path;
    this.folder = folder instanceof Folder ? folder : new Folder(folder, () => this.sync());
  }

  sync(): void {
    const before = this.#versions ?? new Map<string, string>();
    const versions = new Map<string, string>();
    this.#versions = versions;
    for (const name of namesIn(this.#path)) {
      const stats = statsOf(join(this.#path, name));
      const version = stats?.isDirectory()
        ? 'directory'
        : `${stats?.ctimeMs} ${stats?.mtimeMs} ${stats?.size}`;
      versions.set(name, version);
      const child = this.#children.get(name);
      if (before.get(name) !== version) this.folder.entries.set(name, this.#nodeOf(name, stats));
      else if (child !== undefined && child.#versions !== undefined) child.sync();
    }
    for (const name of before.keys()) {
      if (versions.has(name)) continue;
      this.folder.entries.delete(name);
      this.#children.delete(name);
    }
  }

  #nodeOf(name: string, stats: Stats | undefined): Node {
    const path = join(this.#path, name);
    const { time } = this.folder;
    this.#children.delete(name);
    if (stats?.isSymbolicLink()) return linkOf(this.#root, path, time);
    if (stats === undefined || !mayAccess(path, 'read')) return new Inaccessible('Permission denied', time);
    if (stats.isFile()) return fileOf(path, stats);
    if (!stats.isDirectory()) return new Inaccessible('Not a regular file or directory', time);
    // A folder of that name may have been created in memory first: it keeps its files.
    const existing = this.folder.entries.get(name);
    const child = new Mirror(this.#root, path, existing?.kind === 'folder' ? existing : time);
    this.#children.set(name, child);
    if (child.folder === existing) child.sync();
    return child.folder;
  }
}

function fileOf(path: string, { size, mode, mtime }: Stats): FileNode {
  const read = (): Uint8Array => {
    if (size > maxFileLength) {
      throw new FileSystemError(`File too large: scripts can read files of up to ${maxFileLength} bytes`);
    }
    try {
      const bytes = readFileSync(path);
      // Other files may be binary.
      if (/\.(?:ba)?sh$/.test(path)) warnOfEncoding(relative('.', path), fileText(bytes));
      return bytes;
    } catch {
      throw new FileSystemError(
        statsOf(path) === undefined ? 'No such file or directory' : 'Permission denied',
      );
    }
  };
  // Windows has no bit for it, so every file may be executed there.
  const permissions = (mode & 0o777) | (process.platform === 'win32' ? 0o111 : 0);
  return new FileNode({ size, read }, permissions, mtime.getTime() * 1_000);
}

/** A link that stays inside the root becomes a link in memory, so no read from the disk follows one. */
function linkOf(root: string, path: string, time: number): Node {
  const text = readlinkSync(path);
  const direct = resolve(dirname(path), text);
  const target = realPathOf(path, direct);
  const inRoot = relative(root, target);
  if (inRoot.split(sep)[0] === '..' || isAbsolute(inRoot)) {
    return new Inaccessible(
      'Symbolic link leads outside the folder that scripts can read: copy its target into the folder',
      time,
    );
  }
  if (isLoop(path)) return new Inaccessible('Too many levels of symbolic links', time);
  return new Link(relative(dirname(path), target).replaceAll(sep, '/') || '.', time);
}

/** @param fallback for a path that does not resolve, such as a dangling link */
function realPathOf(path: string, fallback = path): string {
  try {
    return realpathSync(path);
  } catch {
    return fallback;
  }
}

function isLoop(path: string): boolean {
  try {
    accessSync(path);
    return false;
  } catch (error) {
    return error instanceof Error && 'code' in error && error.code === 'ELOOP';
  }
}

/** Sorted, so that listings do not depend on the file system. */
function namesIn(directory: string): readonly string[] {
  try {
    return readdirSync(directory).sort((a, b) => (a < b ? -1 : 1));
  } catch {
    return [];
  }
}

function statsOf(path: string): Stats | undefined {
  try {
    return lstatSync(path);
  } catch {
    return undefined;
  }
}

/** The paths of the files in a folder and its subfolders, sorted. */
export function filesBelow(folder: string): readonly string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((name) => join(folder, name))
    .filter((path) => statSync(path, { throwIfNoEntry: false })?.isFile() === true)
    .sort((one, other) => (one < other ? -1 : 1));
}
