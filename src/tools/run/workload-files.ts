// The files that the runs of a workload can read. Each is read once, and each run gets a copy of its own. What
// has been read is plain data, so a job can carry it to a worker that has no access to the folder.

import { scriptFolder } from '../../lab/base/script-folder.ts';
import { FileNode, FileSystemError, Folder, Inaccessible, Link, type Node } from '../../lab/bash/files.ts';
import { bytesOfText } from '../../simulation/model/encoding/bytes.ts';
import type { Fill } from './workload.ts';

type Entry = { readonly name: string } & (
  | { readonly kind: 'file'; readonly size: number; readonly mode: number; readonly time: number }
  | { readonly kind: 'folder' }
  | { readonly kind: 'link'; readonly target: string }
  | { readonly kind: 'inaccessible'; readonly reason: string }
);

/** By path below the folder, such as `/conf/app.yml`; that of the folder itself is empty. */
export interface FilesData {
  readonly listings: readonly (readonly [path: string, entries: readonly Entry[]])[];
  readonly texts: readonly (readonly [path: string, text: string])[];
}

export class WorkloadFiles {
  readonly #folder: Folder | undefined;
  readonly #listings: Map<string, readonly Entry[]>;
  readonly #texts: Map<string, string>;
  /** Whether a run has asked for something that the data does not have. Its result is then void. */
  isIncomplete = false;

  constructor(source: Folder | FilesData) {
    const data = source instanceof Folder ? undefined : source;
    this.#folder = source instanceof Folder ? source : undefined;
    this.#listings = new Map(data?.listings);
    this.#texts = new Map(data?.texts);
  }

  /** What has been listed and read so far. */
  get data(): FilesData {
    return { listings: [...this.#listings], texts: [...this.#texts] };
  }

  readonly fill: Fill = (files, folder = scriptFolder) => {
    const target = files.find(folder);
    if (target?.kind === 'folder') this.#copy('', target);
  };

  #copy(path: string, target: Folder): void {
    for (const entry of this.#list(path))
      target.entries.set(entry.name, this.#nodeOf(entry, `${path}/${entry.name}`, target.time));
  }

  #nodeOf(entry: Entry, path: string, time: number): Node {
    switch (entry.kind) {
      case 'file':
        return new FileNode(
          { size: entry.size, read: () => bytesOfText(this.#read(path)) },
          entry.mode,
          entry.time,
        );
      case 'folder': {
        const folder: Folder = new Folder(time, () => this.#copy(path, folder));
        return folder;
      }
      case 'link':
        return new Link(entry.target, time);
      case 'inaccessible':
        return new Inaccessible(entry.reason, time);
    }
  }

  #list(path: string): readonly Entry[] {
    const known = this.#listings.get(path);
    if (known !== undefined) return known;
    const folder = this.#find(path);
    const entries = folder?.kind === 'folder' ? Array.from(folder.entries, entryOf) : [];
    if (folder !== undefined) this.#listings.set(path, entries);
    return entries;
  }

  /** @throws FileSystemError */
  #read(path: string): string {
    const known = this.#texts.get(path);
    if (known !== undefined) return known;
    const file = this.#find(path);
    if (file?.kind !== 'file') throw new FileSystemError('No such file or directory');
    this.#texts.set(path, file.text);
    return file.text;
  }

  #find(path: string): Node | undefined {
    let node: Node | undefined = this.#folder;
    for (const name of path.split('/').slice(1))
      node = node?.kind === 'folder' ? node.entries.get(name) : undefined;
    this.isIncomplete ||= this.#folder === undefined;
    return node;
  }
}

function entryOf([name, node]: readonly [string, Node]): Entry {
  if (node instanceof Inaccessible) return { name, kind: 'inaccessible', reason: node.reason };
  if (node.kind === 'file') return { name, kind: 'file', size: node.size, mode: node.mode, time: node.time };
  return node.kind === 'link' ? { name, kind: 'link', target: node.target } : { name, kind: 'folder' };
}
