// Finds the entry points that may deploy a project: scripts, Makefile targets, tasks and jobs in YAML, and commands in
// its documentation. Each entry is converted to a shell script, which dry-run.ts then runs.

import { quoted } from '../../../../lab/base/shell-words.ts';
import { baseName } from '../../../../simulation/text/path.ts';
import { documentPath, makefilePath, scriptPath, yamlPath } from '../file-names.ts';
import { contentOf } from '../find-files.ts';
import { folderOf, type ProjectFolder } from '../folder.ts';
import { scriptOfDocument } from './document-commands.ts';
import { tasksOf } from './yaml-tasks.ts';

export interface Entry {
  /** The file that defines the entry. */
  readonly path: string;
  /** Only the `text` of a `script` accepts appended arguments. An `example` comes from the documentation. */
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
    const text = textOf(path);
    if (programs.includes(path)) return entriesOfProgram(path, text, root);
    if (!(documentPath.test(path) || yamlPath.test(path)) || !isRelevant(text)) return [];
    if (stackFiles.has(path)) return [{ path, kind: 'example', text: scriptOfDocument(commentsOf(text)) }];
    if (documentPath.test(path)) return [{ path, kind: 'example', text: scriptOfDocument(text) }];
    return tasksOf(contentOf(text), isRelevant).map((task) => ({ path, kind: 'task', ...task }));
  });
}

function entriesOfProgram(path: string, text: string, root: string): readonly Entry[] {
  if (makefilePath.test(path)) return targetsOf(path, text, root);
  return [{ path, kind: 'script', text: `bash ${quoted(`${root}/${path}`)}` }];
}

/** Returns the unindented comments of a stack file, because its header often says how to deploy it. */
function commentsOf(yaml: string): string {
  return yaml.match(/(?<=^#).*/gm)?.join('\n') ?? '';
}

/** A Makefile, a file such as `deploy.sh`, or one without an extension that starts with the `#!` of a shell. */
function isProgram(path: string, textOf: (path: string) => string): boolean {
  if (makefilePath.test(path)) return true;
  if (!scriptPath.test(path)) return false;
  const hasExtension = baseName(path).includes('.');
  return hasExtension || /^#!.*sh\b/.test(textOf(path));
}

/** Keeps the programs that contain a `swarmCommand`, and the programs that call one of those. */
function withCallers(programs: readonly string[], textOf: (path: string) => string): readonly string[] {
  const direct = programs.filter((path) => mayHaveSwarmCommand(path, textOf(path)));
  return programs.filter((path) => direct.includes(path) || calls(textOf(path), direct));
}

/** Also true for a Makefile that includes a `.mk` file, because that file is read only when make runs. */
function mayHaveSwarmCommand(path: string, text: string): boolean {
  return swarmCommand.test(text) || (makefilePath.test(path) && /^-?include .*\.mk/m.test(text));
}

function calls(text: string, programs: readonly string[]): boolean {
  return programs.some((path) =>
    makefilePath.test(path) ? /(?:^|\s)make |\$\(MAKE\)/.test(text) : text.includes(baseName(path)),
  );
}

/** The first name of a rule, as in `deploy prod: build`, but not that of an assignment, as in `TAG := 2`. */
const targetName = /^\w[\w/-]*(?=[\w /-]*:(?!:?=))/gm;
const nonDeployTarget =
  /^(?:help|build|push|pull|logs?|ps|ls|status|clean|down|rm|remove|stop|lint)(?:$|[_-])/;

function targetsOf(path: string, text: string, root: string): readonly Entry[] {
  const targets = text.match(targetName) ?? [];
  // A target may also come from a variable or an included file.
  return [...new Set([...targets, 'deploy'])]
    .filter((title) => !nonDeployTarget.test(title))
    .map((title) => ({
      path,
      kind: 'task',
      title,
      text: `make -C ${quoted(`${root}/${folderOf(path)}`)} ${title}`,
    }));
}
