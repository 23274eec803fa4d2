// Paths, and walking a directory tree.

import { FileSystemError, type Node } from '../files.ts';
import type { Shell } from '../shell.ts';

export interface Entry {
  /** As the user would write it: relative if the starting point was. */
  readonly path: string;
  readonly node: Node;
  /** 0 for the starting point. */
  readonly depth: number;
}

/** @param follow follow a symbolic link at the end of the path @throws FileSystemError */
export function nodeAt(shell: Shell, path: string, follow = true): Node {
  const node = path === '' ? undefined : shell.files.find(shell.path(path), follow);
  if (node === undefined) throw new FileSystemError('No such file or directory');
  return node;
}

export function joinPath(directory: string, name: string): string {
  return directory.endsWith('/') ? directory + name : `${directory}/${name}`;
}

export function directoryName(path: string): string {
  return path.replace(/\/*[^/]*\/*$/, '') || (path.startsWith('/') ? '/' : '.');
}

/** The entries of a directory, sorted by name; none for anything else. */
export function childrenOf(shell: Shell, { path, node, depth }: Entry): readonly Entry[] {
  if (node.kind !== 'folder') return [];
  return shell.files.list(shell.path(path)).map((name) => {
    const child = joinPath(path, name);
    return { path: child, node: nodeAt(shell, child, false), depth: depth + 1 };
  });
}

/** An entry and everything below it, parents first. Symbolic links are not followed. */
export function* walk(shell: Shell, entry: Entry, enters = (_entry: Entry) => true): Generator<Entry> {
  yield entry;
  if (enters(entry)) for (const child of childrenOf(shell, entry)) yield* walk(shell, child, enters);
}

/** In bytes. */
export function sizeOf(node: Node): number {
  if (node.kind === 'file') return node.size;
  return node.kind === 'folder' ? 4_096 : node.target.length;
}

/** The bytes of the blocks that it occupies. */
export function diskUsage(node: Node): number {
  const blockSize = 4_096;
  return node.kind === 'link' ? 0 : Math.ceil(sizeOf(node) / blockSize) * blockSize;
}
