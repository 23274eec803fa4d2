// Changes to a stack file or to `swarmlab.yml`. The field names of `Change` are keys of the `--json` output.

import type { Content } from '../observe/service-settings.ts';

export interface Change {
  /** The path of keys from the top of the file, such as `services`, `db`, `deploy`, `replicas`. */
  readonly at: readonly string[];
  readonly value: Content;
  /** Appends the value to the list at that path, which is created if needed. */
  readonly adds?: true;
  /** Removes the value, or the mount with that target, from the list at that path. */
  readonly removes?: true;
  /** The path of the stack file to change, if there are several. */
  readonly file?: string;
}

/** Changes as a tree. A node has either a new value, changed keys, or changed list items. */
export interface Patch {
  value?: Content;
  readonly keys: Map<string, Patch>;
  readonly added: Content[];
  /** Mount targets. */
  readonly removed: string[];
}

/** Of two values for one key, the later one wins. */
export function patchOf(changes: readonly Change[]): Patch {
  const empty = (): Patch => ({ keys: new Map(), added: [], removed: [] });
  const root = empty();
  for (const { at, value, adds, removes } of changes) {
    let patch = root;
    for (const key of at) {
      const child = patch.keys.get(key) ?? empty();
      patch.keys.set(key, child);
      patch = child;
    }
    if (removes) patch.removed.push(String(value));
    else if (adds) patch.added.push(value);
    else patch.value = value;
  }
  return root;
}
