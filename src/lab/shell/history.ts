// Command history, with Up, Down and Ctrl-R. Pure functions that work with any terminal.

/** The newest comes first. */
export type History = readonly string[];

const maxLines = 1_000;

/** Adds a line. As in bash, it is dropped if it starts with a space or repeats the previous line. */
export function withHistoryLine(history: History, line: string): History {
  if (line.trim() === '' || line.startsWith(' ') || line === history[0]) return history;
  return [line, ...history].slice(0, maxLines);
}

/** A position in the history, and the line that the user was typing. */
export interface Recall {
  readonly draft: string;
  /** An index into the history; -1 is the draft. */
  readonly index: number;
}

/** Up and Down: moves to the next line that starts with the draft. Up stays in place if there is none. */
export function recall(history: History, { draft, index }: Recall, direction: 'older' | 'newer'): Recall {
  const step = direction === 'older' ? 1 : -1;
  const now = recalled(history, { draft, index });
  for (let next = index + step; next >= 0 && next < history.length; next += step) {
    const line = history[next] ?? '';
    if (line.startsWith(draft) && line !== now) return { draft, index: next };
  }
  return { draft, index: direction === 'older' ? index : -1 };
}

export function recalled(history: History, { draft, index }: Recall): string {
  return history[index] ?? draft;
}

/** The state of Ctrl-R, a search for the newest line that contains a string. */
export interface Search extends Recall {
  readonly query: string;
  readonly failed: boolean;
}

export function beginSearch(draft: string): Search {
  return { draft, index: -1, query: '', failed: false };
}

/**
 * Changes the search string. A longer one continues from the current match; any other restarts at the newest
 * line.
 */
export function searchFor(history: History, search: Search, letters: string): Search {
  const from = letters.startsWith(search.query) ? Math.max(search.index, 0) : 0;
  return findMatch(history, { ...search, query: letters }, from);
}

/** Ctrl-R again: moves to the next older match. */
export function searchOlder(history: History, search: Search): Search {
  return findMatch(history, search, search.index + 1);
}

function findMatch(history: History, search: Search, from: number): Search {
  if (search.query === '') return { ...search, index: -1, failed: false };
  const now = recalled(history, search);
  const place = history.findIndex(
    (line, at) => at >= from && line.includes(search.query) && (line !== now || at === search.index),
  );
  return place < 0 ? { ...search, failed: true } : { ...search, index: place, failed: false };
}

/** The prompt during a search, as in bash. */
export function searchPrompt({ query, failed }: Search): string {
  return `(${failed ? 'failed ' : ''}reverse-i-search)\`${query}': `;
}
