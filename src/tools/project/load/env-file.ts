// Reads the variables of `--env-file`, in the `.env` format of Docker Compose.

import { StackRejection } from './rejection.ts';

/** A comment, an empty line, or `[export] NAME[=VALUE]`. A quoted value may span lines. */
const entry =
  /[^\S\n]*(?:(?:export[^\S\n]+)?([A-Za-z_][\w.-]*)[^\S\n]*(?:=[^\S\n]*(?:"((?:\\.|[^"\\])*)"|'([^']*)'|((?!["'\s])[^\n]*?|))[^\S\n]*)?)?(?:(?<!\S)#[^\n]*)?(?:\n|$)/sy;

/**
 * @param file the file name, for error messages
 * @param env the variables so far, which values may refer to
 * @returns `env` with the file's variables added or replaced
 * @throws StackRejection with the number of the first invalid line. It omits the line, which may be a secret.
 */
export function readEnvFile(
  content: string,
  file: string,
  env: ReadonlyMap<string, string>,
): ReadonlyMap<string, string> {
  const variables = new Map(env);
  const text = content.replaceAll('\r\n', '\n');
  for (let at = 0; at < text.length; at = entry.lastIndex) {
    entry.lastIndex = at;
    const match = entry.exec(text);
    if (match === null) {
      const line = text.slice(0, at).split('\n').length;
      throw new StackRejection({ file, line }, 'expected NAME=VALUE, with any quotes closed');
    }
    const [, name, doubleQuoted, singleQuoted, bare] = match;
    const template = doubleQuoted?.replace(/\\(["\\])/g, '$1') ?? bare;
    const value = template === undefined ? singleQuoted : expanded(template, variables);
    if (name !== undefined && value !== undefined) variables.set(name, value);
  }
  return variables;
}

/** Replaces `$NAME`, `${NAME}` and `${NAME:-DEFAULT}`. */
export function expanded(template: string, variables: ReadonlyMap<string, string>): string {
  return template.replace(
    /\$\$|\$\{(\w+)(?::?-([^}]*))?\}|\$([A-Za-z_]\w*)/g,
    (_, braced?: string, fallback = '', plain?: string) => {
      const name = braced ?? plain;
      return name === undefined ? '$' : variables.get(name) || fallback;
    },
  );
}
