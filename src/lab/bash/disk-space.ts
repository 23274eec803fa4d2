// The limit of all files of a session's machines, which are held in memory. Like `memory.ts`, it counts them again only
// after enough has been written.

import type { Node } from './files.ts';

const mebibyte = 2 ** 20;
const maxSize = 256 * mebibyte;
const countEvery = 4 * mebibyte;
/** What a file or folder takes beside its content. */
export const nodeSize = 256;

export class DiskSpace {
  readonly #roots: () => Iterable<Node>;
  #uncounted = 0;

  constructor(roots: () => Iterable<Node>) {
    this.#roots = roots;
  }

  /** Whether this many more characters fit. */
  take(size: number): boolean {
    this.#uncounted += size;
    if (this.#uncounted < countEvery) return true;
    if (sizeOfNodes(this.#roots()) + size > maxSize) return false;
    this.#uncounted = 0;
    return true;
  }
}

/** Folders that several machines share count once. What has not been read from the real disk does not count. */
function sizeOfNodes(roots: Iterable<Node>): number {
  const nodes = new Set(roots);
  let size = 0;
  for (const node of nodes) {
    size += nodeSize + (node.kind === 'file' ? node.loadedLength : 0);
    if (node.kind === 'folder') for (const entry of node.loadedEntries) nodes.add(entry);
  }
  return size;
}
