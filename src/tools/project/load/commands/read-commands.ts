// Learns what a project deploys, by running its scripts, tasks and documented commands (entries.ts) in the simulated
// shell (dry-run.ts). Nothing runs on the real computer.

import { quoted } from '../../../../lab/base/shell-words.ts';
import { isFilledIn } from '../env-beside.ts';
import { makefilePath } from '../file-names.ts';
import { folderOf, type ProjectFolder } from '../folder.ts';
import { folder as managerFolder } from '../stack-file.ts';
import { FolderCopy } from './copy.ts';
import type { DeployCommand, Recording } from './docker.ts';
import { type DryRunContext, dryRun } from './dry-run.ts';
import { type Entry, entriesIn } from './entries.ts';

/** An entry, with the docker commands that its dry run has recorded. */
export interface Run extends Recording, Entry {
  /** Set if the script deploys any stack that its argument names, so it does not show which stacks the swarm has. */
  readonly isGeneric?: true;
}

/** The step limit for all dry runs together, which amounts to about two seconds. */
const maxSteps = 300_000;
/** Variables that describe the user's computer. They are neither passed to a dry run nor taken from it. */
const hostVariable =
  /^(?:PATH|HOME|PWD|OLDPWD|USER|HOSTNAME|SHLVL|CDPATH|IFS|DOCKER_(?:HOST|CONTEXT|CONFIG|TLS\w*|CERT_PATH))$/;

/**
 * @param paths the paths of the stack files
 * @param names the stack names that a script may take as its argument
 * @param given the user's variables
 */
export function readCommands(
  folder: ProjectFolder,
  paths: readonly string[],
  names: readonly string[],
  given: ReadonlyMap<string, string>,
): readonly Run[] {
  const copy = new FolderCopy(folder);
  const stackFiles = new Map(paths.map((path) => [path, folder.text(path) ?? '']));
  const variables = new Map([...given].filter(([name]) => !hostVariable.test(name)));
  const setting: DryRunContext = { copy, stackFiles, variables, steps: maxSteps };
  const isExample = ({ kind }: Entry): number => Number(kind === 'example');
  const entries = entriesIn(folder, stackFiles, copy.root).toSorted((a, b) => isExample(a) - isExample(b));
  const plain = entries
    .map((entry): Run => ({ ...entry, ...runEntry(entry, '', setting) }))
    .filter(({ isTest }) => !isTest);
  const deployed = plain.flatMap((run) => (run.kind === 'example' ? [] : run.deploys));
  const isComplete = new Set(deployed.flatMap((each) => each.paths)).size > paths.length / 2;
  return plain
    .map((run) => (isComplete || run.deploys.length > 0 ? run : withArguments(run, names, setting)))
    .map((run) => ({ ...run, deploys: run.deploys.map((each) => withOwnVariables(each, setting)) }));
}

/**
 * Runs an entry in its own folder. If it may be meant to start in the project's root folder, also runs it there, and
 * returns the recording with more deploy commands.
 */
function runEntry({ path, text }: Entry, args: string, setting: DryRunContext): Recording {
  const cwd = path.startsWith('.') ? '' : folderOf(path);
  const own = dryRun(`${text} ${args}`, cwd, setting);
  if (
    cwd === '' ||
    makefilePath.test(path) ||
    /dirname.*(?:\$\{?0|BASH_SOURCE)/.test(setting.copy.text(path))
  )
    return own;
  const top = dryRun(`${text} ${args}`, '', setting);
  return top.deploys.length > own.deploys.length ? top : own;
}

const usualArguments = ['all', 'deploy', 'up', 'deploy all', 'start', 'install', 'production', 'prod'];

/**
 * Retries a script that deploys nothing without arguments: first with the `usualArguments` whose words occur in the
 * script or in a stack file's path, and then with stack names. Returns `run` if no attempt deploys anything.
 */
function withArguments(run: Run, names: readonly string[], setting: DryRunContext): Run {
  const text = setting.copy.text(run.path);
  if (run.kind !== 'script' || !/\$\{?[1@*#]/.test(text)) return run;
  const known = new Set([text, ...setting.stackFiles.keys()].join(' ').match(/[a-z]+/g));
  const areKnown = (args: string): boolean => args.split(' ').every((word) => word === '' || known.has(word));
  for (const args of usualArguments.filter(areKnown)) {
    const recording = runEntry(run, args, setting);
    const deploys = recording.deploys.map((each) =>
      each.name === args ? { ...each, name: undefined } : each,
    );
    if (deploys.length > 0) return { ...run, ...recording, deploys };
  }
  for (const start of ['', 'deploy ', 'up '].filter(areKnown)) {
    const deploysOf = (name: string) => runEntry(run, start + quoted(name), setting).deploys;
    if (names.slice(0, 2).some((name) => deploysOf(name).length > 0))
      return { ...run, deploys: names.flatMap(deploysOf), isGeneric: true };
  }
  return run;
}

/** Keeps only the variables that the script has set, and rewrites their paths for the simulated first manager. */
function withOwnVariables(command: DeployCommand, { copy, variables }: DryRunContext): DeployCommand {
  const own = [...command.variables].filter(
    ([name, value]) => !hostVariable.test(name) && value !== variables.get(name) && isFilledIn(value),
  );
  return {
    ...command,
    variables: new Map(own.map(([name, value]) => [name, value.replaceAll(copy.root, managerFolder)])),
  };
}
