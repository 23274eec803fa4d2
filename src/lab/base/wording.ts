// Lists, counts and the order of names in English messages.

/** Formats a whole list as `a`, `a and b` or `a, b and c`. */
export function joinWords(words: readonly string[], conjunction: 'and' | 'or' = 'and'): string {
  return words.length < 2
    ? words.join('')
    : `${words.slice(0, -1).join(', ')} ${conjunction} ${words.at(-1)}`;
}

/** Like `joinWords`. Beyond `max` items, the list ends with `N more`. */
export function listOf(names: readonly string[], max = 4): string {
  if (names.length === 0) return 'nobody';
  return joinWords(
    names.length > max ? [...names.slice(0, max - 1), `${names.length - max + 1} more`] : names,
  );
}

/** Formats a count like `1 task` or `3 tasks`. */
export function count(n: number, noun: string): string {
  return `${n} ${noun}${n === 1 ? '' : 's'}`;
}

export function compareStrings(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
