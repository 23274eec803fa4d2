// Replaces the hidden values of variables in any text that leaves this process, such as an error of docker that
// quotes one. The list belongs to the process, as its streams do.

export interface Mask {
  /** What must not be shown. */
  readonly text: string;
  readonly replacement: string;
  /** It matches only in this case, and not as the start of a longer word. */
  readonly isExact?: true;
}

/** The longest text comes first, because it may contain another. */
const masks: (Mask & { readonly pattern: RegExp })[] = [];

export function addMasks(added: readonly Mask[]): void {
  for (const mask of added) {
    if (masks.some(({ text }) => text === mask.text)) continue;
    masks.push({ ...mask, pattern: patternOf(mask) });
  }
  masks.sort((one, other) => other.text.length - one.text.length);
}

export function masked(text: string): string {
  return masks.reduce(
    (rest, { pattern, replacement }) => rest.replace(pattern, (found) => escapedLike(found, replacement)),
    text,
  );
}

/** A replacement may keep the quotes or line breaks of its value, which must not break the JSON or XML around it. */
function escapedLike(found: string, replacement: string): string {
  return replacement.replace(
    /\s+|["'&<>]/g,
    (sign) => new RegExp(spellingsOf(sign), 'u').exec(found)?.[0] ?? sign,
  );
}

/** Also matches the text after it was wrapped, or escaped for JSON, HTML, Markdown or a shell. */
function patternOf({ text, isExact }: Mask): RegExp {
  const source = text.replace(/\s+|[^\p{L}\p{N}]/gu, spellingsOf);
  return isExact ? new RegExp(`${source}(?![\\w-])`, 'gu') : new RegExp(source, 'giu');
}

function spellingsOf(sign: string): string {
  if (sign.trim() === '') return String.raw`(?:\s|\\+[nrt]|&#10;)+`;
  if (sign === "'") return String.raw`(?:'\\+''|'|&#?\w+;)`;
  const literal = `\\u{${sign.codePointAt(0)?.toString(16)}}`;
  return '&<>"'.includes(sign) ? `(?:&#?\\w+;|\\\\*${literal})` : `\\\\*${literal}`;
}
