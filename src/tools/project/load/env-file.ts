// Reads the variables of `--env-file`, in the `.env` format of Docker Compose.

import { parseEnvFile } from '../../../simulation/docker/compose/project/env-file.ts';
import { StackRejection } from './rejection.ts';

/**
 * @param file the file name, for error messages
 * @param env the variables so far, which values may refer to
 * @param fromSettings the variables of settings, which win over the file
 * @returns `env` with the file's variables added or replaced
 * @throws StackRejection with the number of the first invalid line. It omits the line, which may be a secret.
 */
export function readEnvFile(
  content: string,
  file: string,
  env: ReadonlyMap<string, string>,
  fromSettings: ReadonlyMap<string, string> = new Map(),
): ReadonlyMap<string, string> {
  const variables = new Map([...env, ...fromSettings]);
  const assignments = parseEnvFile(content, (line, reason) => new StackRejection({ file, line }, reason));
  for (const { name, value, isLiteral } of assignments)
    variables.set(name, fromSettings.get(name) ?? (isLiteral ? value : expanded(value, variables)));
  return variables;
}

const reference = /\$\$|\$\{(\w+)(?:(:?-)([^}]*))?\}|\$([A-Za-z_]\w*)/g;

/**
 * Replaces `$$`, `$NAME` and `${NAME}`. `${NAME-DEFAULT}` has a default for an unset variable, and `${NAME:-DEFAULT}`
 * for an empty one too.
 */
export function expanded(template: string, variables: ReadonlyMap<string, string>): string {
  return template.replace(
    reference,
    (_, braced?: string, operator?: string, fallback = '', plain?: string) => {
      const name = braced ?? plain;
      if (name === undefined) return '$';
      const value = variables.get(name);
      return value === undefined || (value === '' && operator === ':-') ? fallback : value;
    },
  );
}
