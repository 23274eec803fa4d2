// Synchronizes the source of a bind mount, whose files containers keep on the machine's simulated disk and the shell
// keeps in its own tree. The shell's changes enter the world as inputs, so a replay does not need the shell.

import { folderMark } from '../../simulation/agent/mounts.ts';
import { join, volumeEntries } from '../../simulation/cluster/daemon/volume-files.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { FileNode, type FileTree, type Node } from '../bash/files.ts';

/** Content by path, relative to the source. The source itself is ''. */
type Files = ReadonlyMap<string, string>;

export class BindSource {
  readonly #swarm: Swarm;
  readonly #host: string;
  readonly #path: string;
  readonly #tree: FileTree;
  readonly #now: () => number;
  /** Both sides after the last `synchronize`. They differ until the machine has handled the inputs. */
  #inShell: Files = new Map();
  #onDisk: Files = new Map();

  constructor(swarm: Swarm, host: string, path: string, tree: FileTree, now: () => number) {
    this.#swarm = swarm;
    this.#host = host;
    this.#path = path;
    this.#tree = tree;
    this.#now = now;
  }

  /** Copies the changes of each side to the other. If both have changed a file, the shell's version wins. */
  synchronize(): void {
    const onDisk = volumeEntries(this.#swarm.world, this.#host, this.#path);
    if (onDisk === undefined) return;
    const byShell = changes(this.#inShell, this.#readShell());
    // Deletions come last, so that a folder whose only file is renamed is never empty.
    const ordered = [...byShell].sort(([, a], [, b]) => Number(a === undefined) - Number(b === undefined));
    for (const [key, value] of ordered) {
      const content = value === undefined ? {} : { value };
      this.#swarm.postCommand(this.#host, { kind: 'node.write', volume: this.#path, key, ...content });
    }
    for (const [key, value] of changes(this.#onDisk, onDisk)) {
      if (!byShell.has(key)) this.#writeShell(join(this.#path, key), value);
    }
    this.#inShell = this.#readShell();
    this.#onDisk = onDisk;
  }

  #readShell(): Files {
    const files = new Map<string, string>();
    const visit = (key: string, node: Node | undefined): void => {
      if (node?.kind === 'file') files.set(key, node.text);
      if (node?.kind !== 'folder') return;
      if (key !== '' && node.entries.size === 0) files.set(join(key, folderMark), '');
      for (const [name, child] of node.entries) visit(join(key, name), child);
    };
    visit('', this.#tree.find(this.#path, false));
    return files;
  }

  /** @param text undefined deletes the file */
  #writeShell(path: string, text: string | undefined): void {
    const isMark = path.endsWith(`/${folderMark}`);
    const target = isMark ? parentOf(path) : path;
    const node = this.#tree.find(target, false);
    if (text === undefined) {
      const isRemovable = node?.kind === 'folder' ? isMark && node.entries.size === 0 : node !== undefined;
      if (isRemovable) this.#tree.remove(target);
    } else if (isMark) this.#tree.forceFolder(target, this.#now());
    else if (node?.kind === 'file') node.text = text;
    else {
      this.#tree.forceFolder(parentOf(path), this.#now());
      this.#tree.put(path, new FileNode(text, 0o644, this.#now()));
    }
  }
}

function parentOf(path: string): string {
  return path.slice(0, path.lastIndexOf('/'));
}

/** The files that were deleted (undefined), then those that were written. */
function changes(before: Files, after: Files): ReadonlyMap<string, string | undefined> {
  const changed = new Map<string, string | undefined>();
  for (const key of before.keys()) if (!after.has(key)) changed.set(key, undefined);
  for (const [key, text] of after) if (before.get(key) !== text) changed.set(key, text);
  return changed;
}
