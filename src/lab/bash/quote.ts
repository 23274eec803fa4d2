// Shell quoting.

/** Quotes `a b` as `'a b'`, as `${x@Q}` and `set -x` do. */
export function quotedWord(text: string): string {
  if (/\p{Cc}/u.test(text)) return `$'${withEscapes(text)}'`;
  return `'${text.replaceAll("'", `'\\''`)}'`;
}

/** Quotes a word only if necessary. */
export function quoteIfNeeded(text: string): string {
  return text !== '' && /^[\w%+,./:=@^~\u0080-\uffff-]+$/.test(text) && !text.startsWith('~')
    ? text
    : quotedWord(text);
}

/** Quotes `a b` as `a\ b`, as `printf %q` does. */
export function backslashed(text: string): string {
  if (text === '') return "''";
  if (/\p{Cc}/u.test(text)) return `$'${withEscapes(text)}'`;
  return text.replace(/[^\w%+./:=@^\u0080-\uffff-]/g, '\\$&').replace(/^~/, '\\~');
}

const names: ReadonlyMap<string, string> = new Map([
  ['\x07', '\\a'],
  ['\b', '\\b'],
  ['\x1b', '\\E'],
  ['\f', '\\f'],
  ['\n', '\\n'],
  ['\r', '\\r'],
  ['\t', '\\t'],
  ['\v', '\\v'],
  ['\\', '\\\\'],
  ["'", "\\'"],
]);

function withEscapes(text: string): string {
  return text.replace(
    /[\p{Cc}\\']/gu,
    (letter) => names.get(letter) ?? `\\${letter.charCodeAt(0).toString(8).padStart(3, '0')}`,
  );
}
