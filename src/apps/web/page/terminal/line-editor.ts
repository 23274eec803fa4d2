// Line editing with the keys of bash.

export interface Draft {
  readonly text: string;
  /** The cursor position, in code points. */
  readonly at: number;
}

export const empty: Draft = { text: '', at: 0 };

/** The effect of a key. */
export type KeyResult =
  | { readonly what: 'draft'; readonly draft: Draft }
  | { readonly what: 'enter' | 'interrupt' | 'end' | 'complete' | 'older' | 'newer' | 'clear' };

const escapes = '\u001b';

/** Splits terminal input into keys: escape sequences and single characters. */
export function keysOf(data: string): readonly string[] {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: terminals send them.
  return data.replaceAll('\r\n', '\r').match(/\u001b\[[\d;]*[A-Za-z~]|\u001bO[A-Z]|\u001b.|[\s\S]/gu) ?? [];
}

export function applyKey({ text, at }: Draft, key: string): KeyResult {
  const characters = [...text];
  const draft = (next: readonly string[], cursor: number): KeyResult => ({
    what: 'draft',
    draft: { text: next.join(''), at: Math.max(0, Math.min(next.length, cursor)) },
  });
  const without = (from: number, to: number) =>
    draft([...characters.slice(0, from), ...characters.slice(to)], from);
  switch (key) {
    case '\r':
    case '\n':
      return { what: 'enter' };
    case '\u0003':
      return { what: 'interrupt' };
    case '\t':
      return { what: 'complete' };
    case '\u000c':
      return { what: 'clear' };
    case `${escapes}[A`:
    case `${escapes}OA`:
    case '\u0010':
      return { what: 'older' };
    case `${escapes}[B`:
    case `${escapes}OB`:
    case '\u000e':
      return { what: 'newer' };
    case `${escapes}[D`:
    case `${escapes}OD`:
    case '\u0002':
      return draft(characters, at - 1);
    case `${escapes}[C`:
    case `${escapes}OC`:
    case '\u0006':
      return draft(characters, at + 1);
    case `${escapes}[H`:
    case `${escapes}OH`:
    case `${escapes}[1~`:
    case '\u0001':
      return draft(characters, 0);
    case `${escapes}[F`:
    case `${escapes}OF`:
    case `${escapes}[4~`:
    case '\u0005':
      return draft(characters, characters.length);
    case `${escapes}b`:
    case `${escapes}[1;5D`:
    case `${escapes}[1;3D`:
      return draft(characters, wordBefore(characters, at));
    case `${escapes}f`:
    case `${escapes}[1;5C`:
    case `${escapes}[1;3C`:
      return draft(characters, wordAfter(characters, at));
    case '\u007f':
    case '\b':
      return at === 0 ? draft(characters, 0) : without(at - 1, at);
    case '\u0004':
      return text === '' ? { what: 'end' } : without(at, at + 1);
    case `${escapes}[3~`:
      return without(at, at + 1);
    case '\u0015':
      return without(0, at);
    case '\u000b':
      return without(at, characters.length);
    case '\u0017':
    case `${escapes}\u007f`:
      return without(wordBefore(characters, at), at);
    default:
      return key < ' '
        ? draft(characters, at)
        : draft([...characters.slice(0, at), key, ...characters.slice(at)], at + 1);
  }
}

function wordBefore(characters: readonly string[], at: number): number {
  let to = at;
  while (to > 0 && characters[to - 1] === ' ') to -= 1;
  while (to > 0 && characters[to - 1] !== ' ') to -= 1;
  return to;
}

function wordAfter(characters: readonly string[], at: number): number {
  let to = at;
  while (to < characters.length && characters[to] === ' ') to += 1;
  while (to < characters.length && characters[to] !== ' ') to += 1;
  return to;
}

/** Completes the word before the cursor. `show` lists the candidates if they are ambiguous. */
export function complete(
  { text, at }: Draft,
  { word, candidates }: { readonly word: string; readonly candidates: readonly string[] },
): { readonly draft: Draft; readonly show: readonly string[] } {
  const [first, ...others] = candidates;
  if (first === undefined) return { draft: { text, at }, show: [] };
  let common = first;
  for (const other of others) while (!other.startsWith(common)) common = common.slice(0, -1);
  const ending = others.length === 0 && !/[/= ]$/.test(first) ? ' ' : '';
  const characters = [...text];
  const before = characters.slice(0, at).join('');
  const done =
    before.slice(0, before.length - word.length) + (common.length < word.length ? word : common) + ending;
  return {
    draft: { text: done + characters.slice(at).join(''), at: [...done].length },
    show: others.length > 0 && common.length <= word.length ? candidates : [],
  };
}
