// Limits the total size of the files on all simulated machines, because they are held in memory. Adding up the sizes is
// slow, so it is repeated only after enough has been written.

import type { Node } from './files.ts';

const mebibyte = 2 ** 20;
const maxSize = 256 * mebibyte;
const countEvery = 4 * mebibyte;
/** The size that each file or folder counts for, in addition to its content. */
export const nodeSize = 256;

export class DiskSpace {
  readonly #roots: () => Iterable<Node>;
  #uncounted = 0;

  constructor(roots: () => Iterable<Node>) {
    this.#roots = roots;
  }

  /** Records a write of `size` characters. Returns false if it is found to exceed the limit. */
  take(size: number): boolean {
    this.#uncounted += size;
    if (this.#uncounted < countEvery) return true;
    if (sizeOfNodes(this.#roots()) + size > maxSize) return false;
    this.#uncounted = 0;
    return true;
  }
}

/** The total size of the trees. A shared folder counts once, and content that is not loaded yet does not count. */
function sizeOfNodes(roots: Iterable<Node>): number {
  const nodes = new Set(roots);
  let size = 0;
  for (const node of nodes) {
    size += nodeSize + (node.kind === 'file' ? node.loadedLength : 0);
    if (node.kind === 'folder') for (const entry of node.loadedEntries) nodes.add(entry);
  }
  return size;
}
