// Finds the folders that stand for several host paths in a question and in its answer.

import { groupsOf } from '../../../lab/base/groups.ts';

/** A mount point, `.` or a variable. The folders that every machine has only contain mount points. */
const root = /^(?:\/(?:var\/lib|usr\/local|mnt|media|home|var|etc|usr|opt))?\/?[^/]*/;

/**
 * Paths below one root are taken to be on one file system, and are replaced by the deepest folder that has them all.
 * @param names host paths as the stack files write them, and names of volumes
 */
export function commonFolders(names: readonly string[]): readonly string[] {
  return groupsOf(names, (name) => root.exec(name)?.[0]).map(([first, ...others]) => {
    const steps = first.split('/');
    const end = steps.findIndex((step, i) => others.some((other) => other.split('/')[i] !== step));
    return end < 0 ? first : steps.slice(0, end).join('/');
  });
}
