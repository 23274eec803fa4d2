// Extracts shell scripts from the YAML files of Task, GitHub Actions, GitLab CI and Ansible. It does not model their
// schemas, and only looks, at any depth, for the keys that hold commands, variables and the working folder.

import { isRecord } from '../../../../simulation/model/is-record.ts';
import { evaluated } from './document-commands.ts';

const commandKey = /^(?:cmds?|run|(?:before_)?script|commands?|(?:ansible\.builtin\.)?shell)$/;
const variablesKey = /^(?:env|environment|vars|variables)$/;
const folderKey = /^(?:dir|chdir|working-directory)$/;

export interface YamlTask {
  /** The path of keys to the task's mapping. Absent for the top level of the file. */
  readonly title?: string;
  readonly text: string;
}

/** What a value inherits from the mappings around it. */
interface Scope {
  readonly title?: string;
  /** The commands that set the variables and the folder. */
  readonly setup: string;
}

/** One task for each mapping that has a relevant command. */
export function tasksOf(
  value: unknown,
  isRelevant: (command: string) => boolean,
  outer: Scope = { setup: '' },
): readonly YamlTask[] {
  if (Array.isArray(value)) return value.flatMap((item) => tasksOf(item, isRelevant, outer));
  if (!isRecord(value)) return [];
  const { title } = outer;
  const pairs = Object.entries(value);
  const setup = [outer.setup, ...pairs.flatMap(([key, child]) => setupLines(key, child))].join('\n');
  const nested = pairs.flatMap(([key, child]) =>
    tasksOf(child, isRelevant, { title: `${title ?? ''} ${key}`, setup }),
  );
  const commands = pairs.flatMap(([key, child]) => commandsUnder(key, child));
  if (!commands.some(isRelevant)) return nested;
  const text = [setup, ...commands.map(evaluated)].join('\n');
  return [{ ...(title !== undefined && { title }), text }, ...nested];
}

function commandsUnder(key: string, value: unknown): readonly string[] {
  if (!commandKey.test(key)) return [];
  return [value]
    .flat()
    .filter((command) => typeof command === 'string')
    .map(withShellVariables);
}

function setupLines(key: string, value: unknown): readonly string[] {
  const word = (text: unknown): string => JSON.stringify(withShellVariables(String(text)));
  if (folderKey.test(key)) return [evaluated(`cd ${word(value)}`)];
  if (key === 'dotenv')
    return [value].flat().map((file) => evaluated(`set -a; source ${word(file)}; set +a`));
  if (!variablesKey.test(key) || !isRecord(value)) return [];
  return Object.entries(value)
    .filter(([, each]) => typeof each !== 'object')
    .map(([name, each]) => evaluated(`export ${name}=${word(each)}`));
}

/**
 * Turns `{{.TAG}}`, `{{ tag }}` and `${{ env.TAG }}` into shell variables. Docker's own templates, such as
 * `{{.Node.ID}}`, are left unchanged, because their names are in mixed case.
 */
function withShellVariables(text: string): string {
  return text.replace(
    /\$?\{\{\s*(?:\w*\.(?=[A-Z_\d]+\b)|(?=[a-z]))([\w.]+)[^}]*\}\}/g,
    (_, name: string) => `\${${name.replaceAll('.', '_')}}`,
  );
}
