// Learns from the commands of a project what they deploy. Nothing runs on the real computer.

import { quoted } from '../../../../lab/base/shell-words.ts';
import { isFilledIn } from '../env-beside.ts';
import { makefilePath } from '../file-names.ts';
import { folderOf, type ProjectFolder } from '../folder.ts';
import { folder as managerFolder } from '../stack-file.ts';
import { FolderCopy } from './copy.ts';
import type { DeployCommand, Recording } from './docker.ts';
import { type DrySetting, dryRun } from './dry-run.ts';
import { type Entry, entriesIn } from './entries.ts';

/** What one entry does. */
export interface Run extends Recording, Entry {
  /** It deploys whichever stack it is given, so it does not show which ones the swarm has. */
  readonly isGeneric?: true;
}

/** For all runs together: about two seconds. */
const maxSteps = 300_000;
/** They describe the user's computer. */
const ownVariable =
  /^(?:PATH|HOME|PWD|OLDPWD|USER|HOSTNAME|SHLVL|CDPATH|IFS|DOCKER_(?:HOST|CONTEXT|CONFIG|TLS\w*|CERT_PATH))$/;

/**
 * @param paths those of the stack files
 * @param names the stacks that a script may take as its argument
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
  const variables = new Map([...given].filter(([name]) => !ownVariable.test(name)));
  const setting: DrySetting = { copy, stackFiles, variables, steps: maxSteps };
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

/** Unless a script finds its own folder, nothing says whether it is started there or in that of the project. */
function runEntry({ path, text }: Entry, args: string, setting: DrySetting): Recording {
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

/** For a script that deploys nothing without arguments. It is given only words that it or a file name has. */
function withArguments(run: Run, names: readonly string[], setting: DrySetting): Run {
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

/** Keeps the variables that the commands have set, with paths as they are on the first manager. */
function withOwnVariables(command: DeployCommand, { copy, variables }: DrySetting): DeployCommand {
  const own = [...command.variables].filter(
    ([name, value]) => !ownVariable.test(name) && value !== variables.get(name) && isFilledIn(value),
  );
  return {
    ...command,
    variables: new Map(own.map(([name, value]) => [name, value.replaceAll(copy.root, managerFolder)])),
  };
}
