// Reads the JSON of a file that was edited by hand, rewritten by a formatter, or copied from a Markdown page.

/** A string, which stays, or else a line of a Markdown fence or a comment. A comment starts a line or follows a value. */
const stringOrRemark =
  /("[^"\\\n]*(?:\\.[^"\\\n]*)*"|'[^'\n]*')|^[ \t]*(?:```|~~~|#).*|(?<=^|[,{}[\]"\d])[ \t]*(?:\/\/.*|\/\*[\s\S]*?\*\/)/gm;

/** Replaces comments and Markdown fences with spaces, so that an error has its place in the original. */
export function bareJson(text: string): string {
  return text.replace(stringOrRemark, (found, string?: string) => string ?? found.replace(/[^\r\n]/g, ' '));
}

/** A bracket, or a string. For a key, group 1 is the key and group 2 the start of its value. */
const bracketOrString = /[{}[\]]|"([^"\\]*(?:\\.[^"\\]*)*)"(?:\s*:\s*(?=("[^"\\]*"|\S)))?/g;

/**
 * Finds a member of the object that a text starts with, among keys in any order. The text may be cut short.
 * @returns its value if that is a string without escapes, or else an empty string. Undefined if there is no such member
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

/** The format that one of swarmlab's files names, such as `plan`. */
export function formatNamedIn(text: string): string | undefined {
  return memberOf(text, 'swarmlab') ?? memberOf(bareJson(text), 'swarmlab');
}

/** The lines of a text, in which each object that a formatter has indented is on its first line again. */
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
