// Replaces texts wherever they occur, in any of the spellings that an output format gives them.

export interface Mask {
  /** What must not be shown. */
  readonly text: string;
  readonly replacement: string;
  /** It matches only in this case, and not as the start of a longer word. */
  readonly isExact?: true;
  /** It matches only after this text, such as `PASSWORD=`. A quote may come between the two. An empty prefix is the start of a word. */
  readonly prefix?: string;
}

interface Entry extends Mask {
  /** A part of the text that all its spellings have, in lower case. Looking for it is faster than `pattern`. */
  readonly hint: string;
  pattern?: RegExp;
}

/** JavaScript limits the size of a pattern. A longer text is found only as it is, and in JSON. */
const maxPatternLength = 1_000;

export class MaskList {
  readonly #entries = new Map<string, Entry>();
  /** The longest text comes first, because it may contain another. */
  #sorted: readonly Entry[] | undefined;

  add(mask: Mask): void {
    const key = `${mask.prefix}\0${mask.text}`;
    if (this.#entries.has(key)) return;
    const [hint = ''] = /[a-z\d]{4,}/i.exec(mask.text) ?? [];
    this.#entries.set(key, { ...mask, hint: hint.toLowerCase() });
    this.#sorted = undefined;
  }

  /**
   * @param isExempt selects the masks to skip
   * @param onMatch receives each mask that has changed the text
   */
  apply(
    text: string,
    isExempt: (mask: Mask) => boolean = () => false,
    onMatch?: (mask: Mask) => void,
  ): string {
    if (this.#entries.size === 0) return text;
    this.#sorted ??= [...this.#entries.values()].sort((one, other) => other.text.length - one.text.length);
    const lowerCase = text.toLowerCase();
    return this.#sorted
      .filter((entry) => lowerCase.includes(entry.hint) && !isExempt(entry))
      .reduce((before, entry) => {
        const after = replaceIn(before, entry);
        if (after !== before) onMatch?.(entry);
        return after;
      }, text);
  }
}

function replaceIn(text: string, entry: Entry): string {
  const { replacement } = entry;
  if (entry.text.length > maxPatternLength) {
    const inJson = (each: string): string => JSON.stringify(each).slice(1, -1);
    return text
      .replaceAll(entry.text, () => replacement)
      .replaceAll(inJson(entry.text), () => inJson(replacement));
  }
  entry.pattern ??= patternOf(entry);
  return text.replace(
    entry.pattern,
    (_, prefix: string, found: string) => prefix + escapedLike(found, replacement),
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
function patternOf({ text, isExact, prefix }: Mask): RegExp {
  const spelled = (each: string): string => each.replace(/\s+|[^\p{L}\p{N}]/gu, spellingsOf);
  // In JSON, a line may begin with `\n`. A word also begins after the dash of `${NAME:-` and `${NAME-`.
  const wordStart = String.raw`(?<=^|[^\w-]|\\[nt]|\{\w+:?-)`;
  const start =
    prefix === undefined
      ? ''
      : prefix === ''
        ? wordStart
        : `${spelled(prefix)}(?:${spelled("'")}|${spelled('"')})?`;
  const source = `(${start})(${spelled(text)})`;
  return isExact ? new RegExp(`${source}(?![\\w-])`, 'gu') : new RegExp(source, 'giu');
}

function spellingsOf(sign: string): string {
  if (sign.trim() === '') return String.raw`(?:\s|\\+[nrt]|&#10;)+`;
  if (sign === "'") return String.raw`(?:'\\+''|'|&#?\w+;)`;
  // A stack file doubles it.
  if (sign === '$') return String.raw`\\*\$\$?`;
  const literal = `\\u{${sign.codePointAt(0)?.toString(16)}}`;
  return '&<>"'.includes(sign) ? `(?:&#?\\w+;|\\\\*${literal})` : `\\\\*${literal}`;
}
