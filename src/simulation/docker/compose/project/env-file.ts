// Parses the `.env` format of Docker Compose.

/** A comment, an empty line, or `[export] NAME[=VALUE]`. A quoted value may span lines. */
const entry =
  /[^\S\n]*(?:(?:export[^\S\n]+)?([A-Za-z_][\w.-]*)[^\S\n]*(?:=[^\S\n]*(?:"((?:\\.|[^"\\])*)"|'([^']*)'|((?!["'\s])[^\n]*?|))[^\S\n]*)?)?(?:(?<!\S)#[^\n]*)?(?:\n|$)/sy;

interface Assignment {
  readonly name: string;
  readonly value: string;
  /** The value was in single quotes, and refers to no variable. */
  readonly isLiteral: boolean;
}

/** @param failure makes the error for the first invalid line, from its number. Its text may be a secret */
export function parseEnvFile(
  content: string,
  failure: (line: number, reason: string) => Error,
): readonly Assignment[] {
  const assignments: Assignment[] = [];
  const text = content.replaceAll('\r\n', '\n');
  for (let at = 0; at < text.length; at = entry.lastIndex) {
    entry.lastIndex = at;
    const match = entry.exec(text);
    if (match === null)
      throw failure(text.slice(0, at).split('\n').length, 'expected NAME=VALUE, with any quotes closed');
    const [, name, doubleQuoted, singleQuoted, bare] = match;
    const value = doubleQuoted?.replace(/\\(["\\])/g, '$1') ?? bare ?? singleQuoted;
    if (name !== undefined && value !== undefined)
      assignments.push({ name, value, isLiteral: singleQuoted !== undefined });
  }
  return assignments;
}
