// The few entries of a manager's log that are drawn beside it.

import type { DiagramSubject } from './subject.ts';
import type { LogCopy, ManagerViewModel, SwarmView } from './view-model.ts';

export interface LogEnd {
  readonly entries: readonly (LogCopy & { readonly index: number; readonly isSubject: boolean })[];
  /** Whether the log has later entries. */
  readonly continues: boolean;
}

/**
 * All logs end at the entry that is the subject, or else at the newest, so that a missing entry leaves a gap. A log
 * that is far behind shows its own end. A log that cannot be read has no entries.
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
