// Strings in Go's quoted form (%q), for error texts, defaults of flags and templates, and escaped for a URL.

/** The characters that `\n`, `\t` and their like stand for. */
export const controlEscapes: ReadonlyMap<string, string> = new Map(
  Object.entries({ a: '\x07', b: '\b', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v' }),
);

/** The inverse of `controlEscapes`: the escape of each control character, with its backslash. */
export const escapesOfControls: ReadonlyMap<string, string> = new Map(
  Array.from(controlEscapes, ([letter, control]) => [control, `\\${letter}`]),
);

function escapeRunes(text: string, quote: string): string {
  let escaped = '';
  for (const rune of text) {
    const code = rune.codePointAt(0) ?? 0;
    if (rune === quote || rune === '\\') escaped += `\\${rune}`;
    else if (escapesOfControls.has(rune)) escaped += escapesOfControls.get(rune);
    else if (code < 0x20 || code === 0x7f) escaped += `\\x${code.toString(16).padStart(2, '0')}`;
    else escaped += rune;
  }
  return escaped;
}

export function quote(text: string): string {
  return `"${escapeRunes(text, '"')}"`;
}

export function quoteRune(rune: string): string {
  return `'${escapeRunes(rune, "'")}'`;
}

/** As Go's `url.QueryEscape`. */
export function escapeQuery(text: string): string {
  return encodeURIComponent(text)
    .replace(/[!'()*]/g, (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`)
    .replaceAll('%20', '+');
}
