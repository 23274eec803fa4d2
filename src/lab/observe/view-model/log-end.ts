// Selects the few entries of a manager's Raft log that a diagram draws beside that manager.

import type { DiagramSubject } from './subject.ts';
import type { LogCopy, ManagerViewModel, SwarmView } from './view-model.ts';

export interface LogEnd {
  readonly entries: readonly (LogCopy & { readonly index: number; readonly isSubject: boolean })[];
  /** Whether the log has later entries. */
  readonly continues: boolean;
}

/**
 * Returns up to `count` entries. They end at the entry that `subjects` highlights, or else at the newest entry of any
 * manager, so that a missing entry shows as a gap. For a log that is far behind, they end just after its own last
 * entry. The result is empty if the log cannot be read.
 */
export function logEndOf(
  { log }: SwarmView,
  { indexes, copies }: ManagerViewModel,
  subjects: readonly DiagramSubject[],
  count: number,
): LogEnd {
  if (indexes === undefined) return { entries: [], continues: false };
  const name = subjects.find(({ kind }) => kind === 'entry')?.name;
  const marked =
    name === undefined
      ? undefined
      : log.findLast(({ subject, index }) => ['', subject, `#${index}`].includes(name));
  const end = Math.min((marked ?? log.at(-1))?.index ?? 0, indexes.last + 1);
  const entries = log.flatMap(({ index }, i) => {
    const copy = copies[i];
    return copy === undefined || index > end ? [] : { ...copy, index, isSubject: index === marked?.index };
  });
  return { entries: entries.slice(-count), continues: indexes.last > end };
}
