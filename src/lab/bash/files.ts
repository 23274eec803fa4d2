// The in-memory file system of a machine. Content is a string in which invalid UTF-8 bytes are preserved
// (model/encoding/bytes.ts). Each machine has its own tree; some folders are shared.

import { bytesOfText, textOfBytes } from '../../simulation/model/encoding/bytes.ts';
import { readDevice, sourceOf } from '../../simulation/text/devices.ts';
import { absolute } from '../../simulation/text/path.ts';
import { type DiskSpace, nodeSize } from './disk-space.ts';
import { LimitExceeded } from './errors.ts';

/** File content that is read on first use. */
export interface LazyContent {
  /** Bytes. */
  readonly size: number;
  /** @throws FileSystemError */
  readonly read: () => Uint8Array;
}

export class FileNode {
  readonly kind = 'file';
  mode: number;
  /** Microseconds since 1970. */
  time: number;
  /** Set when it is opened for writing. */
  space: DiskSpace | undefined;
  #text: string | LazyContent;

  constructor(content: string | LazyContent, mode: number, time: number) {
    this.#text = content;
    this.mode = mode;
    this.time = time;
  }

  /** Bytes. Does not read lazy content. */
  get size(): number {
    return typeof this.#text === 'string' ? bytesOfText(this.#text).length : this.#text.size;
  }

  /** Characters in memory. */
  get loadedLength(): number {
    return typeof this.#text === 'string' ? this.#text.length : 0;
  }

  /** @throws FileSystemError */
  get text(): string {
    if (typeof this.#text !== 'string') this.#text = textOfBytes(this.#text.read());
    return this.#text;
  }

  /** @throws FileSystemError */
  set text(text: string) {
    const growth = text.length - this.loadedLength;
    if (text.length > maxFileLength || (growth > 0 && this.space?.take(growth) === false))
      throw new FileSystemError(noSpace);
    this.#text = text;
  }

  /** @throws FileSystemError */
  append(text: string): void {
    this.text += text;
  }
}

/** The maximum length of a file, which is held in memory. */
export const maxFileLength = 64 * 1024 * 1024;

/** A directory entry that scripts may not open. Reading it, or any path below it, fails with the reason. */
export class Inaccessible extends FileNode {
  readonly reason: string;

  constructor(reason: string, time: number) {
    const read = (): never => {
      throw new FileSystemError(reason);
    };
    super({ size: 0, read }, 0o777, time);
    this.reason = reason;
  }
}

/** A device file: reads generate their content, and writes are discarded. */
export class Device extends FileNode {
  readonly #name: string;
  readonly #random: (bound: number) => number;

  /** @param name its name in `/dev` */
  constructor(name: string, random: (bound: number) => number, time: number) {
    super('', 0o666, time);
    this.#name = name;
    this.#random = random;
  }

  /**
   * The next bytes, one character each; empty for a device that has none.
   * @throws LimitExceeded
   */
  read(position: number): string {
    const source = sourceOf(`/dev/${this.#name}`);
    if (source === undefined) return '';
    if (position >= maxFileLength) {
      throw new LimitExceeded(
        `stopped: /dev/${this.#name} never ends, and at most ${maxFileLength / 2 ** 20} MiB can be read from it; take a part with \`head -c SIZE\``,
      );
    }
    return readDevice(source, position, this.#random);
  }

  /** All of it, which is too much unless it is empty. @throws LimitExceeded */
  override get text(): string {
    return this.read(maxFileLength);
  }

  override set text(_text: string) {}

  override append(): void {}
}

export class Folder {
  readonly kind = 'folder';
  mode = 0o755;
  time: number;
  readonly #entries = new Map<string, Node>();
  #load: (() => void) | undefined;

  /** @param load adds the entries on first use */
  constructor(time: number, load?: () => void) {
    this.time = time;
    this.#load = load;
  }

  /** Those that are in memory. */
  get loadedEntries(): Iterable<Node> {
    return this.#entries.values();
  }

  get entries(): Map<string, Node> {
    const load = this.#load;
    this.#load = undefined;
    load?.();
    return this.#entries;
  }
}

export class Link {
  readonly kind = 'link';
  readonly target: string;
  readonly mode = 0o777;
  time: number;

  constructor(target: string, time: number) {
    this.target = target;
    this.time = time;
  }
}

export type Node = FileNode | Folder | Link;

/** A file system error, worded as in libc. */
export class FileSystemError extends Error {
  override readonly name = 'FileSystemError';
}

const missing = 'No such file or directory';
const noSpace = 'No space left on device';
const maxLinks = 40;

/** The error message for a path that was expected to be a folder. */
export function notAFolderMessage(node: Node | undefined): string {
  if (node === undefined) return missing;
  return node instanceof Inaccessible ? node.reason : 'Not a directory';
}

export { absolute };

export class FileTree {
  readonly root: Folder;
  readonly #now: () => number;
  /** The limit that it shares with other trees. Default: none. */
  space: DiskSpace | undefined;
  /** Called for every folder that is created. */
  onFolder: (path: string) => void = () => {};

  /** @param now microseconds since 1970 */
  constructor(now: () => number) {
    this.#now = now;
    this.root = new Folder(now());
  }

  /**
   * The node at an absolute path, if any.
   * @param follow follow a symbolic link at the end of the path
   */
  find(path: string, follow = true): Node | undefined {
    return this.#walk(path, follow, 0)?.node;
  }

  /** The path with all symbolic links resolved. */
  realPath(path: string): string | undefined {
    const found = this.#walk(path, true, 0);
    return found?.node === undefined ? undefined : found.path;
  }

  #walk(
    path: string,
    follow: boolean,
    links: number,
  ): { readonly path: string; readonly node: Node | undefined } | undefined {
    if (links > maxLinks) throw new FileSystemError('Too many levels of symbolic links');
    const parts = path.split('/').filter((part) => part !== '');
    let node: Node | undefined = this.root;
    let place = '';
    for (const [i, part] of parts.entries()) {
      if (node instanceof Inaccessible) break;
      if (node?.kind !== 'folder') return undefined;
      const next: Node | undefined = node.entries.get(part);
      const isLast = i === parts.length - 1;
      if (next?.kind === 'link' && (follow || !isLast)) {
        const rest = parts.slice(i + 1).join('/');
        return this.#walk(absolute(`${next.target}/${rest}`, place || '/'), follow, links + 1);
      }
      place = `${place}/${part}`;
      node = next;
    }
    return { path: place || '/', node };
  }

  /** @throws FileSystemError */
  read(path: string): string {
    const node = this.find(path);
    if (node === undefined) throw new FileSystemError(missing);
    if (node.kind !== 'file') throw new FileSystemError('Is a directory');
    return node.text;
  }

  /**
   * Returns the file at a path, and creates it if necessary.
   * @throws FileSystemError
   */
  findOrCreate(path: string): FileNode {
    const place = this.#walk(path, true, 0);
    const node = place?.node;
    if (node instanceof Inaccessible) throw new FileSystemError(node.reason);
    if (node?.kind === 'file') {
      node.time = this.#now();
      node.space = this.space;
      return node;
    }
    if (node !== undefined) throw new FileSystemError('Is a directory');
    this.reserve();
    const created = new FileNode('', 0o644, this.#now());
    created.space = this.space;
    this.put(place?.path ?? path, created);
    return created;
  }

  write(path: string, text: string): void {
    this.findOrCreate(path).text = text;
  }

  /**
   * Adds or replaces the node at a path.
   * @throws FileSystemError if the parent folder is missing
   */
  put(path: string, node: Node): void {
    const [folder, name] = this.#parentOf(path);
    folder.entries.set(name, node);
    folder.time = this.#now();
  }

  /**
   * Call it before adding a node with this many characters.
   * @throws FileSystemError
   */
  reserve(length = 0): void {
    if (this.space?.take(nodeSize + length) === false) throw new FileSystemError(noSpace);
  }

  #parentOf(path: string): readonly [folder: Folder, name: string] {
    const at = path.lastIndexOf('/');
    const folder = this.find(path.slice(0, at) || '/');
    if (folder?.kind !== 'folder') throw new FileSystemError(notAFolderMessage(folder));
    return [folder, path.slice(at + 1)];
  }

  /**
   * @param parents as `mkdir -p`: create missing parents, and accept an existing folder
   * @throws FileSystemError
   */
  makeFolder(path: string, parents = false): void {
    const node = this.find(path);
    if (node !== undefined) {
      if (parents && node.kind === 'folder') return;
      throw new FileSystemError('File exists');
    }
    if (parents) this.makeFolder(absolute(`${path}/..`, '/'), true);
    this.reserve();
    this.put(path, new Folder(this.#now()));
    this.onFolder(path);
  }

  /** Unlike `mkdir -p`, it replaces a file that is in the way, and does not call `onFolder`. */
  forceFolder(path: string, time: number): void {
    if (this.find(path)?.kind === 'folder') return;
    this.forceFolder(path.slice(0, path.lastIndexOf('/')), time);
    this.put(path, new Folder(time));
  }

  /** Names, sorted. @throws FileSystemError */
  list(path: string): readonly string[] {
    const node = this.find(path);
    if (node?.kind !== 'folder') throw new FileSystemError(notAFolderMessage(node));
    return [...node.entries.keys()].sort((a, b) => (a < b ? -1 : 1));
  }

  /** @throws FileSystemError */
  remove(path: string): void {
    const [folder, name] = this.#parentOf(path);
    if (!folder.entries.delete(name)) throw new FileSystemError(missing);
  }

  link(target: string, path: string): void {
    if (this.find(path, false) !== undefined) throw new FileSystemError('File exists');
    this.put(path, new Link(target, this.#now()));
  }

  /** A recursive copy. */
  copyOf(node: Node): Node {
    this.reserve(node.kind === 'file' ? node.loadedLength : 0);
    if (node.kind === 'link') return new Link(node.target, this.#now());
    if (node.kind === 'file') return new FileNode(node.text, node.mode, this.#now());
    const copy = new Folder(this.#now());
    for (const [name, entry] of node.entries) copy.entries.set(name, this.copyOf(entry));
    return copy;
  }
}
