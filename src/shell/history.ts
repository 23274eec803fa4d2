// Lines that were typed before, and the ways back to them: Up, Down and Ctrl-R. Plain functions, for whatever terminal somebody types at.

/** The newest comes first. */
export type History = readonly string[];

const mostLines = 1_000;

/** The history with one more line. As in bash, none is kept that begins with a space or says the same as the one before. */
export function remembered(history: History, line: string): History {
  if (line.trim() === '' || line.startsWith(' ') || line === history[0]) return history;
  return [line, ...history].slice(0, mostLines);
}

/** How far somebody has gone back from the line they were typing. */
export interface Recall {
  readonly draft: string;
  /** In the history; -1 is the draft itself. */
  readonly place: number;
}

/** Up and Down: the next line that begins as the draft does; the same as before when there is none. */
export function recall(history: History, { draft, place }: Recall, direction: 'older' | 'newer'): Recall {
  const step = direction === 'older' ? 1 : -1;
  const now = recalled(history, { draft, place });
  for (let next = place + step; next >= 0 && next < history.length; next += step) {
    const line = history[next] ?? '';
    if (line.startsWith(draft) && line !== now) return { draft, place: next };
  }
  return { draft, place: direction === 'older' ? place : -1 };
}

export function recalled(history: History, { draft, place }: Recall): string {
  return history[place] ?? draft;
}

/** Ctrl-R: a look for the newest line with some letters in it. */
export interface Search extends Recall {
  readonly letters: string;
  readonly failed: boolean;
}

export function beginSearch(draft: string): Search {
  return { draft, place: -1, letters: '', failed: false };
}

/** Looks for other letters, from the line that was found on; letters that were taken back are looked for from the newest. */
export function searchFor(history: History, search: Search, letters: string): Search {
  const from = letters.startsWith(search.letters) ? Math.max(search.place, 0) : 0;
  return found(history, { ...search, letters }, from);
}

/** Ctrl-R again: the next older line with the same letters. */
export function searchOn(history: History, search: Search): Search {
  return found(history, search, search.place + 1);
}

function found(history: History, search: Search, from: number): Search {
  if (search.letters === '') return { ...search, place: -1, failed: false };
  const now = recalled(history, search);
  const place = history.findIndex(
    (line, at) => at >= from && line.includes(search.letters) && (line !== now || at === search.place),
  );
  return place < 0 ? { ...search, failed: true } : { ...search, place, failed: false };
}

/** What stands before the line meanwhile, as bash has it. */
export function searchPrompt({ letters, failed }: Search): string {
  return `(${failed ? 'failed ' : ''}reverse-i-search)\`${letters}': `;
}
