// Reads the JSON of a file that was edited by hand, rewritten by a formatter, or copied from a Markdown page.

/** Matches a string (group 1), a Markdown fence or a comment. A comment starts a line or follows a value. */
const stringOrComment =
  /("[^"\\\n]*(?:\\.[^"\\\n]*)*"|'[^'\n]*')|^[ \t]*(?:```|~~~|#).*|(?<=^|[,{}[\]"\d])[ \t]*(?:\/\/.*|\/\*[\s\S]*?\*\/)/gm;

/**
 * Replaces comments and Markdown fences with spaces, so that a parse error has the same position as in the original.
 */
export function bareJson(text: string): string {
  return text.replace(stringOrComment, (found, string?: string) => string ?? found.replace(/[^\r\n]/g, ' '));
}

/** A bracket, or a string. For a key, group 1 is the key and group 2 the start of its value. */
const bracketOrString = /[{}[\]]|"([^"\\]*(?:\\.[^"\\]*)*)"(?:\s*:\s*(?=("[^"\\]*"|\S)))?/g;

/**
 * Finds a top-level key, at any position, in the JSON object at the start of a text. The text may be truncated.
 * @returns the key's value if it is a string without escapes, `''` for any other value, and undefined without the key
 */
export function memberOf(text: string, key: string): string | undefined {
  if (!/^\s*\{/.test(text)) return undefined;
  let depth = 0;
  for (const [token, name, value] of text.matchAll(bracketOrString)) {
    if (name === undefined) depth += '{['.includes(token) ? 1 : -1;
    if (depth === 0) break;
    if (depth === 1 && name === key && value !== undefined) return value.slice(1, -1);
  }
  return undefined;
}

/** The format that a saved file declares in its `swarmlab` key, such as `plan`. */
export function formatNamedIn(text: string): string | undefined {
  return memberOf(text, 'swarmlab') ?? memberOf(bareJson(text), 'swarmlab');
}

/**
 * Splits JSON Lines text. An object that a formatter has spread over several lines is joined onto its first line, and
 * its other lines become empty, so that line numbers stay the same.
 */
export function jsonLinesOf(text: string): readonly string[] {
  const joined = (object: string): string => object.replace(/\r?\n\s*/g, '') + object.replace(/[^\n]/g, '');
  return text.replace(/^\{\r?\n(?:[ \t].*\r?\n)+\}/gm, joined).split('\n');
}

/** The error for a saved file with other text before it, such as a sentence; undefined for any other text. */
export function textBeforeJson(text: string): string | undefined {
  const bare = bareJson(text);
  const at = bare.search(/\{\s*"/);
  if (at < 0 || bare.slice(0, at).trim() === '' || formatNamedIn(bare.slice(at)) === undefined)
    return undefined;
  const line = bare.slice(0, at).split('\n').length;
  return `the file must hold one JSON object: remove the text around the object that starts in line ${line}`;
}
