// The files of a container: its image, its own layer, its mounts, and the files that the daemon puts in.

import type { BaseImage } from '../model/images/known-images.ts';
import { imageFolders, isKnownEmpty, isUnlikelyPath } from './image-contents.ts';
import { NotSimulated } from './not-simulated.ts';
import type { User } from './state.ts';

/** File contents by relative path. An empty folder is a key that ends with `/`. */
export interface Store {
  keys(): Iterable<string>;
  get(key: string): string | undefined;
  set(key: string, text: string): void;
  delete(key: string): void;
}

/** `remove files` spares the folders below. `read folder` and `write folder` are the two halves of a recursive copy. */
export type FileAction = 'write' | 'remove' | 'remove files' | 'read folder' | 'write folder';

export interface Mount {
  readonly target: string;
  readonly store: Store;
  readonly readOnly: boolean;
  /** Whether every user may write to it, as to a tmpfs. */
  readonly isPublic: boolean;
  /** Whether the store has all of its files. A program that is not simulated may have written others. */
  readonly isComplete: boolean;
  /** Tells observers about a use of the mount's files. It has no effect on the run. */
  readonly onUse?: (action: FileAction, key: string) => void;
}

export interface Attributes {
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
}

/** A secret or a config, which is read-only. */
interface FixedFile extends Attributes {
  readonly path: string;
  readonly content: string;
}

export type Entry = Attributes &
  ({ readonly kind: 'folder' } | { readonly kind: 'file'; readonly content: string });

export interface Layout {
  readonly image: BaseImage | undefined;
  /**
   * What an unknown image is taken to lack: nothing, unlikely paths, or also uncommon programs. Only a user's exec
   * gets a guess, which decides nothing else.
   */
  readonly lacks: 'nothing' | 'paths' | 'programs';
  /** The container's own layer, mounted at `/`. */
  readonly root: Pick<Mount, 'store' | 'readOnly'>;
  /** `MODE UID GID` of the files that were copied in, by absolute path. Any other file is root's, with mode 644. */
  readonly attributes: Store;
  readonly mounts: readonly Mount[];
  readonly fixed: readonly FixedFile[];
  /** The content of a file that the daemon writes at the start, such as `/etc/hosts`. */
  readonly generated: (path: string) => string | undefined;
  /** Created by the daemon if the image lacks it. */
  readonly workingDir: string;
  /** When the container started, by the host's clock. Files show it as their time. */
  readonly startedAt: number;
}

/** A failed file operation. The message is the text that `strerror` gives. */
export class FileError extends Error {
  override readonly name = 'FileError';
}

export const noSuchFile = 'No such file or directory';
const isAFolder = 'Is a directory';
export const permissionDenied = 'Permission denied';
/** The limit for a file, a pipe and a variable, in characters. */
export const maxTextLength = 16 * 1024 * 1024;

const folder: Entry = { kind: 'folder', mode: 0o755, uid: 0, gid: 0 };
const publicFolder = /^\/(?:tmp|var\/tmp|dev\/shm)(?:\/|$)/;

/**
 * All paths are absolute and normalized. Every method may throw `NotSimulated`, for a path whose content is
 * unknown.
 */
export class FileSystem {
  readonly layout: Layout;
  readonly #root: Mount;
  /** The folders in which a shell has expanded `*`. This affects only what observers are told. */
  readonly listedWhole = new Set<string>();

  constructor(layout: Layout) {
    this.layout = layout;
    const { store, readOnly } = layout.root;
    this.#root = { target: '/', store, readOnly, isPublic: false, isComplete: false };
  }

  /** The entry at a path, or undefined if nothing is there. */
  find(path: string): Entry | undefined {
    const entry = this.findKnown(path);
    const isUnlikely = this.layout.lacks !== 'nothing' && isUnlikelyPath(path);
    if (entry === undefined && !isUnlikely) this.#requireComplete(path);
    return entry;
  }

  /** Whether it is known that nothing is there. */
  isMissing(path: string): boolean {
    return this.findKnown(path) === undefined && this.#isComplete(path);
  }

  /** Like `find`, but it returns undefined instead of throwing if the path's content is unknown. */
  findKnown(path: string): Entry | undefined {
    const fixed = this.layout.fixed.find((file) => file.path === path);
    if (fixed !== undefined) return { ...fixed, kind: 'file' };
    const [{ store }, key] = this.#locate(path);
    const content = path === '/dev/null' ? '' : (store.get(key) ?? this.layout.generated(path));
    if (content !== undefined) {
      const [mode = 0o644, uid = 0, gid = 0] = this.layout.attributes.get(path)?.split(' ').map(Number) ?? [];
      return { kind: 'file', content, mode, uid, gid };
    }
    return this.knownBelow(path).length > 0 ? folder : undefined;
  }

  /** @throws FileError */
  read(path: string, user: User): string {
    const entry = this.find(path);
    if (entry === undefined) throw new FileError(noSuchFile);
    if (entry.kind === 'folder') throw new FileError(isAFolder);
    if (!allows(entry, user, 'r')) throw new FileError(permissionDenied);
    return entry.content;
  }

  /** The sorted names in a folder. */
  list(path: string): readonly string[] {
    this.#requireComplete(path);
    const names = new Set(this.knownBelow(path).map((rest) => rest.split('/')[0] ?? ''));
    names.delete('');
    return [...names].sort((a, b) => (a < b ? -1 : 1));
  }

  /** @throws FileError */
  write(path: string, text: string, user: User): void {
    if (this.findKnown(path)?.kind === 'folder') throw new FileError(isAFolder);
    if (text.length > maxTextLength) throw new FileError('No space left on device');
    if (path === '/dev/null') return;
    const [store, key] = this.#change(path, user);
    store.set(key, text);
    this.note('write', path);
  }

  note(action: FileAction, path: string): void {
    const [{ onUse }, key] = this.#locate(path);
    onUse?.(action, key);
  }

  setAttributes(path: string, { mode, uid, gid }: Attributes): void {
    this.layout.attributes.set(path, `${mode} ${uid} ${gid}`);
  }

  /** @throws FileError */
  makeFolder(path: string, user: User): void {
    if (this.findKnown(path) !== undefined) throw new FileError('File exists');
    const [store, key] = this.#change(path, user);
    store.set(`${key}/`, '');
  }

  /** Removes a file, or a folder with its content. @throws FileError */
  remove(path: string, user: User): void {
    const { fixed, mounts, image, attributes } = this.layout;
    const mounted = [...fixed.map((file) => file.path), ...mounts.map(({ target }) => target)];
    if (mounted.some((other) => isWithin(other, path))) throw new FileError('Device or resource busy');
    if (imageFolders(image).includes(path)) throw new NotSimulated(`the removal of the image's ${path}`);
    const [store, key] = this.#change(path, user);
    this.note('remove', path);
    for (const other of [...store.keys()]) if (isWithin(other, key)) store.delete(other);
    for (const other of [...attributes.keys()]) if (isWithin(other, path)) attributes.delete(other);
    // Keep the parent folder, which has no key of its own if only its files implied it.
    if (this.findKnown(parentOf(path)) === undefined) store.set(key.replace(/[^/]*$/, ''), '');
  }

  /** The error that changing a path would give; undefined if the user may change it. */
  writeError(path: string, user: User): string | undefined {
    const [mount] = this.#locate(path);
    if (mount.readOnly || this.layout.fixed.some((file) => file.path === path))
      return 'Read-only file system';
    const isAllowed = user.uid === 0 || mount.isPublic || publicFolder.test(path);
    // In an unknown image, the user may own the folder.
    return isAllowed || this.layout.image === undefined ? undefined : permissionDenied;
  }

  #change(path: string, user: User): readonly [Store, string] {
    const parent = parentOf(path);
    if (this.findKnown(parent)?.kind === 'file') throw new FileError('Not a directory');
    // A folder that the image may have is taken to exist.
    if (this.isMissing(parent)) throw new FileError(noSuchFile);
    if (/^\/(?:proc|sys|dev(?!\/shm\/))\//.test(path)) throw new NotSimulated(`writing to ${path}`);
    const error = this.writeError(path, user);
    if (error !== undefined) throw new FileError(error);
    const [{ store }, key] = this.#locate(path);
    return [store, key];
  }

  /** The innermost mount of a path, and the path's key in its store. */
  #locate(path: string): readonly [Mount, string] {
    let found = this.#root;
    for (const mount of this.layout.mounts) {
      if (isWithin(path, mount.target) && mount.target.length > found.target.length) found = mount;
    }
    return [found, path.slice(found.target.length).replace(/^\//, '')];
  }

  /** What is known below a folder, as relative paths. The folder itself is the empty path. */
  knownBelow(path: string): readonly string[] {
    const { fixed, mounts, image, workingDir } = this.layout;
    const [{ store, target }] = this.#locate(path);
    const prefix = asFolder(path);
    const found: string[] = [];
    const add = (other: string): void => {
      if (other.startsWith(prefix)) found.push(other.slice(prefix.length));
    };
    for (const mount of mounts) add(asFolder(mount.target));
    add(asFolder(workingDir));
    if (target === '/')
      for (const each of imageFolders(image)) if (each.startsWith(path)) add(asFolder(each));
    for (const file of fixed) add(file.path);
    for (const key of store.keys()) add(asFolder(target) + key);
    return found;
  }

  /** Whether everything at and directly below a path is known. */
  #isComplete(path: string): boolean {
    const [{ target, isComplete, store }, key] = this.#locate(path);
    if (target === '/' ? isKnownEmpty(this.layout.image, path) : isComplete) return true;
    // A path is also known if it lies in a folder that a command has made.
    return [...store.keys()].some((other) => other.endsWith('/') && `${key}/`.startsWith(other));
  }

  #requireComplete(path: string): void {
    if (!this.#isComplete(path)) throw new NotSimulated(`the content of ${path}`);
  }
}

export function allows({ mode, uid, gid }: Attributes, user: User, access: 'r' | 'x'): boolean {
  if (user.uid === 0) return access === 'r' || (mode & 0o111) !== 0;
  const shift = user.uid === uid ? 6 : user.gid === gid || user.groups?.includes(String(gid)) ? 3 : 0;
  return ((mode >> shift) & (access === 'r' ? 4 : 1)) !== 0;
}

export function parentOf(path: string): string {
  return path.slice(0, path.lastIndexOf('/')) || '/';
}

function asFolder(path: string): string {
  return path === '/' ? path : `${path}/`;
}

export function isWithin(path: string, folderPath: string): boolean {
  return path === folderPath || path.startsWith(asFolder(folderPath));
}
