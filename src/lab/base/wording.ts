// Lists, counts and the order of names in English messages.

/** Formats a list as `a`, `a and b` or `a, b and c`. Beyond `max` items, it ends with `N more`. */
export function listOf(names: readonly string[], max = 4): string {
  const shown =
    names.length > max ? [...names.slice(0, max - 1), `${names.length - max + 1} more`] : [...names];
  const last = shown.pop();
  if (last === undefined) return 'nobody';
  return shown.length === 0 ? last : `${shown.join(', ')} and ${last}`;
}

/** Formats a count like `1 task` or `3 tasks`. */
export function count(n: number, noun: string): string {
  return `${n} ${noun}${n === 1 ? '' : 's'}`;
}

export function compareStrings(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
