// Raft logs side by side: a row for each node, and the term of its entry at each index.

import type { LogCopy, SwarmView } from '../../lab/observe/view-model/view-model.ts';
import type { RaftLog } from '../../lab/session/plan/narration.ts';
import type { ChapterTexts } from './catalogue/en/chapters.ts';
import type { Table } from './table.ts';

/** The first row and the first column of the table are its headings. */
export interface Figure {
  readonly table: Table;
  readonly notes: readonly string[];
}

const maxIndexes = 8;

const entryText = (term: number, isCommitted: boolean): string => (isCommitted ? `[${term}]` : `(${term})`);

export function harnessFigure(logs: readonly RaftLog[], t: ChapterTexts): Figure {
  const indexes = Array.from(
    { length: Math.max(...logs.map(({ log }) => log.length)) },
    (_, i) => ` ${i + 1}`,
  );
  const rows = logs.map(({ name, state, term, log, commit }) => [
    name,
    t.roles[state],
    String(term),
    ...log.map((each, i) => entryText(each, i < commit)),
  ]);
  return { table: [['', t.rows.role, t.rows.term, ...indexes], ...rows], notes: [t.logLegend] };
}

/** Starts just before the first index at which the logs conflict, or else ends at the newest. */
export function logFigure({ log, managers }: SwarmView, t: ChapterTexts): Figure {
  const differing = log.findIndex((_, i) => managers.some(({ copies }) => copies[i]?.state === 'conflict'));
  const first = Math.max(0, Math.min(differing < 0 ? log.length : differing - 1, log.length - maxIndexes));
  const shown = <T>(all: readonly T[]): readonly T[] => all.slice(first, first + maxIndexes);
  const cell = (copy: LogCopy): string =>
    'term' in copy ? entryText(copy.term, copy.state === 'committed') : copy.state === 'absent' ? '-' : '?';
  const commands = shown(log).flatMap(({ index, command }, i) => [
    ...(command === undefined ? [] : [`${index}: ${command}`]),
    ...managers.flatMap(({ name, copies }) => {
      const copy = copies[first + i];
      return copy?.state === 'conflict' && copy.command !== undefined
        ? `${index} (${name}): ${copy.command}`
        : [];
    }),
  ]);
  return {
    table: [
      [t.rows.log, ...shown(log).map(({ index }) => String(index))],
      ...managers.map(({ name, copies }) => [name, ...shown(copies).map(cell)]),
    ],
    notes: [t.logLegend, ...commands],
  };
}
