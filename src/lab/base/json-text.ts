// Reads the JSON of a file that was edited by hand, or copied from a Markdown page.

/** A string, which stays, or else a line of a Markdown fence or a comment. A comment starts a line or follows a value. */
const stringOrRemark =
  /("[^"\\\n]*(?:\\.[^"\\\n]*)*"|'[^'\n]*')|^[ \t]*(?:```|~~~|#).*|(?<=^|[,{}[\]"\d])[ \t]*(?:\/\/.*|\/\*[\s\S]*?\*\/)/gm;

/** Replaces comments and Markdown fences with spaces, so that an error has its place in the original. */
export function bareJson(text: string): string {
  return text.replace(stringOrRemark, (found, string?: string) => string ?? found.replace(/[^\r\n]/g, ' '));
}

/** The error for a saved file with other text before it, such as a sentence; undefined for any other text. */
export function textBeforeJson(text: string): string | undefined {
  const bare = bareJson(text);
  const at = bare.search(/\{\s*"swarmlab"\s*:/);
  if (at < 0 || bare.slice(0, at).trim() === '') return undefined;
  const line = bare.slice(0, at).split('\n').length;
  return `the file must hold one JSON object: remove the text around the object that starts in line ${line}`;
}
