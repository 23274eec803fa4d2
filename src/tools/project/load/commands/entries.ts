// Finds the ways in which a project is deployed: scripts, targets of Makefiles, tasks and jobs in YAML, and the
// commands of its documentation. Each becomes a text for the shell.

import { quoted } from '../../../../lab/base/shell-words.ts';
import { isRecord } from '../../../../simulation/model/is-record.ts';
import { baseName } from '../../../../simulation/text/path.ts';
import { documentPath, makefilePath, scriptPath, yamlPath } from '../file-names.ts';
import { contentOf } from '../find-files.ts';
import { folderOf, type ProjectFolder } from '../folder.ts';

export interface Entry {
  /** The file that has it. */
  readonly path: string;
  /** Arguments may follow the text of a `script`. An `example` is from the documentation. */
  readonly kind: 'script' | 'task' | 'example';
  /** The name of the target, the task or the job. */
  readonly title?: string;
  readonly text: string;
}

const swarmCommand = /\bstack\s+(?:deploy|up)\b|--label-add\b|\b(?:network|config)\s+create\b/;

/** @param root the absolute path of the folder in the shell */
export function entriesIn(
  folder: ProjectFolder,
  stackFiles: ReadonlyMap<string, string>,
  root: string,
): readonly Entry[] {
  const textOf = (path: string): string => folder.text(path)?.replaceAll('\r\n', '\n') ?? '';
  const programs = withCallers(
    folder.paths.filter((path) => isProgram(path, textOf)),
    textOf,
  );
  const isRelevant = (text: string): boolean => swarmCommand.test(text) || calls(text, programs);
  return folder.paths.flatMap((path): readonly Entry[] => {
    if (programs.includes(path))
      return makefilePath.test(path)
        ? targetsOf(path, textOf(path), root)
        : [{ path, kind: 'script', text: `bash ${quoted(`${root}/${path}`)}` }];
    if (!(documentPath.test(path) || yamlPath.test(path)) || !isRelevant(textOf(path))) return [];
    if (stackFiles.has(path))
      return examplesOf(
        path,
        textOf(path)
          .match(/(?<=^#).*/gm)
          ?.join('\n') ?? '',
      );
    if (documentPath.test(path)) return examplesOf(path, textOf(path));
    return tasksOf(contentOf(textOf(path)), { path, kind: 'task', text: '' }, isRelevant);
  });
}

function isProgram(path: string, textOf: (path: string) => string): boolean {
  if (makefilePath.test(path)) return true;
  if (!scriptPath.test(path)) return false;
  return baseName(path).includes('.') || /^#!.*sh\b/.test(textOf(path));
}

/** The programs that have a command for the swarm, and those that call or include one of them. */
function withCallers(programs: readonly string[], textOf: (path: string) => string): readonly string[] {
  const direct = programs.filter(
    (path) =>
      swarmCommand.test(textOf(path)) || (makefilePath.test(path) && /^-?include .*\.mk/m.test(textOf(path))),
  );
  return programs.filter((path) => direct.includes(path) || calls(textOf(path), direct));
}

function calls(text: string, programs: readonly string[]): boolean {
  return programs.some((path) =>
    makefilePath.test(path) ? /(?:^|\s)make |\$\(MAKE\)/.test(text) : text.includes(baseName(path)),
  );
}

const otherTarget = /^(?:help|build|push|pull|logs?|ps|ls|status|clean|down|rm|remove|stop|lint)(?:$|[_-])/;

function targetsOf(path: string, text: string, root: string): readonly Entry[] {
  const targets = new Set(text.match(/^\w[\w/-]*(?=[\w /-]*:(?!:?=))/gm));
  // A target may also come from a variable or an included file.
  return [...new Set([...targets, 'deploy'])]
    .filter((title) => !otherTarget.test(title))
    .map((title) => ({
      path,
      kind: 'task',
      title,
      text: `make -C ${quoted(`${root}/${folderOf(path)}`)} ${title}`,
    }));
}

/** A line of prose is no command, and one that starts like these does no harm. */
const commandStart =
  /^(?:(?:export|source|\.|cd|set|sudo|env|envsubst|cat|cp|docker|docker-compose|make|bash|sh) |\.\/|\w+=)/;

/** Each line is evaluated alone, because another may be no valid command. */
function examplesOf(path: string, text: string): readonly Entry[] {
  const lines = text
    .replaceAll('\u00a0', ' ')
    .replace(/\\[ \t]*\n/g, ' ')
    .split('\n')
    .map((line) => /`([^`]*\bstack (?:deploy|up) [^`]*)`/.exec(line)?.[1] ?? line)
    .map((line) => line.replace(/^\s*(?:\S*[$>] |[\p{L} ]+: +)?/u, '').replace(/<\w[\w -]*>/g, "''"))
    .filter((line) => commandStart.test(line))
    // A document rarely says how to leave a folder before it enters the next.
    .map((line) => line.replace(/^cd +\w[^\s;&|]*/, (cd) => `${cd} || { cd "$_start"; ${cd}; }`));
  return [{ path, kind: 'example', text: ['_start=$PWD', ...lines.map(evaluated)].join('\n') }];
}

function evaluated(command: string): string {
  return `eval ${quoted(command)}`;
}

/** The keys under which Task, GitHub Actions, GitLab CI and Ansible have commands, variables and the folder. */
const commandKey = /^(?:cmds?|run|(?:before_)?script|commands?|(?:ansible\.builtin\.)?shell)$/;
const variablesKey = /^(?:env|environment|vars|variables)$/;
const folderKey = /^(?:dir|chdir|working-directory)$/;

/** @param outer has the title, and the lines that set the variables, of the mappings around this value */
function tasksOf(value: unknown, outer: Entry, isRelevant: (text: string) => boolean): readonly Entry[] {
  if (Array.isArray(value)) return value.flatMap((item) => tasksOf(item, outer, isRelevant));
  if (!isRecord(value)) return [];
  const entries = Object.entries(value);
  const text = [outer.text, ...entries.flatMap(([key, child]) => setupLines(key, child))].join('\n');
  const commands = entries
    .flatMap(([key, child]) => (commandKey.test(key) ? [child].flat() : []))
    .filter((command) => typeof command === 'string')
    .map(withShellVariables);
  return [
    ...(commands.some(isRelevant) ? [{ ...outer, text: [text, ...commands.map(evaluated)].join('\n') }] : []),
    ...entries.flatMap(([key, child]) =>
      tasksOf(child, { ...outer, title: `${outer.title ?? ''} ${key}`, text }, isRelevant),
    ),
  ];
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

/** `{{.TAG}}`, `{{ tag }}` and `${{ env.TAG }}` become variables of the shell. Docker's own templates stay. */
function withShellVariables(text: string): string {
  return text.replace(
    /\$?\{\{\s*(?:\w*\.(?=[A-Z_\d]+\b)|(?=[a-z]))([\w.]+)[^}]*\}\}/g,
    (_, name: string) => `\${${name.replaceAll('.', '_')}}`,
  );
}
