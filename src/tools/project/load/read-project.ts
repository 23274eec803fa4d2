// The one loader: from a stack file, a folder or a `swarmlab.yml` to a project.

import { existsSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, posix, relative, resolve, sep } from 'node:path';
import { inFile, ScenarioFailure, UsageError } from '../../../lab/base/failure.ts';
import { quoted } from '../../../lab/base/shell-words.ts';
import { withEngine } from '../../../lab/setup/cluster.ts';
import { printErrorOnce } from '../../io/output.ts';
import { clusterFromFile } from '../../io/swarm-file.ts';
import { neededFrom, objectText } from '../cluster/externals.ts';
import type { Project, StackText } from '../project.ts';
import { isIn } from '../services/storage.ts';
import { choiceLines, chooseStacks, type FoundStack, inDeploymentOrder } from './choose-stacks.ts';
import { inSwarm } from './existing-swarm.ts';
import {
  folderOf,
  isFolder,
  isProject,
  isWholeProject,
  readText,
  type StackOptions,
  settingsBeside,
  settingsPath,
  stackFileOf,
  textIfFile,
} from './files.ts';
import { findStackFiles } from './find-files.ts';
import { type KeyPath, locator } from './locate.ts';
import { StackRejection } from './rejection.ts';
import { readSettings } from './settings.ts';
import { folder, openStack, type StackFile } from './stack-file.ts';
import { isStackName } from './stack-name.ts';
import type { Source } from './written.ts';

export interface ReadOptions {
  /** Reads a stack file. Default: from the disk. */
  readonly read?: (path: string) => Required<Source>;
  /** The real folder that stands for the project's folder on the first manager. Default: that of the project. */
  readonly root?: string;
  /** The user may deploy the real files again. Docker refuses that if a config has another content, so those are read. */
  readonly isRedeployed?: boolean;
}

/**
 * @param paths a folder, its `swarmlab.yml`, or the files of one stack. Without any, the services of `given.swarm`
 * @throws ScenarioFailure if a file cannot be read, or has a mistake
 */
export function readProject(paths: readonly string[], given: StackOptions, how: ReadOptions = {}): Project {
  const { swarm, name, envFile, project, engine } = given;
  const options = { swarm, name, envFile, project, engine };
  const [path = swarm] = paths;
  if (path === undefined) throw new ScenarioFailure('give a file, or a real swarm with --swarm');
  const { read = readSourceFile, root = folderOf(path), isRedeployed = false } = how;
  const settings = settingsBeside(path);
  const load: LoadStack = ([first = '', ...overrides], stack) => ({
    ...stackFileOf([read(first), ...overrides.map(read)], { envFile, name: stack }),
    folder: posix.join(folder, ...relative(root, dirname(first)).split(sep)),
  });
  let cluster = swarm === undefined ? undefined : withEngine(clusterFromFile(swarm, '--swarm'), engine);
  const stacks: StackText[] = [];
  for (const own of stacksAt(paths, name, load)) {
    const placed = cluster && inSwarm(own, cluster);
    cluster = placed?.cluster;
    const file = placed?.file ?? own;
    const { variables, files } = openStack(file);
    const env = [...variables].filter(([variable]) => file.env.has(variable));
    stacks.push({
      ...file,
      env,
      position: stacks.length,
      ...(isRedeployed && { realFiles: realFiles(files, root) }),
    });
  }
  return { options, settings, stacks, ...(cluster && { cluster }) };
}

/** A project on which the user's own commands go on. */
export function readStart(path: string, options: StackOptions, root = folderOf(path)): Project {
  try {
    if (!isProject(path))
      throw new ScenarioFailure('it is no project: name a stack file, a folder or its swarmlab.yml');
    return readProject([path], options, { root, isRedeployed: true });
  } catch (error) {
    throw inFile(path, error);
  }
}

/** The nearest folder that contains a script and its project, and the path of the script in it. */
export function commonFolder(
  script: string,
  project: string,
): { readonly root: string; readonly path: string } {
  const steps = relative(folderOf(project), script).split(sep);
  return {
    root: resolve(folderOf(project), ...steps.filter((step) => step === '..')),
    path: steps.filter((step) => step !== '..').join('/'),
  };
}

/** @param name default: from the name of the first file */
type LoadStack = (paths: readonly string[], name: string | undefined) => StackFile;

function readSourceFile(path: string): Required<Source> {
  return { path, text: readText(path, 'the stack file') };
}

/** Only those in the project's folder, which are all that a script can read. */
function realFiles(paths: readonly string[], root: string): NonNullable<StackFile['realFiles']> {
  return paths
    .filter((path) => isIn(path, folder))
    .flatMap((path) => {
      const text = textIfFile(resolve(root, posix.relative(folder, path)));
      return text ? [[path, text] as const] : [];
    });
}

function stacksAt(paths: readonly string[], name: string | undefined, load: LoadStack): readonly StackFile[] {
  const whole = paths.find(isWholeProject);
  if (whole === undefined) return paths.length === 0 ? [] : [load(paths, name)];
  if (paths.length > 1) throw new UsageError(`${whole} is a whole project: give it alone`);
  if (!existsSync(whole)) throw new ScenarioFailure('there is no such file');
  if (name !== undefined)
    throw new UsageError(
      '--name is for a stack file: name the stacks of a folder under stacks: in its swarmlab.yml',
    );
  return listedStacks(whole, load) ?? foundStacks(whole, load);
}

/** Undefined without `stacks:`. */
function listedStacks(project: string, load: LoadStack): readonly StackFile[] | undefined {
  const [text, path] = settingsBeside(project);
  const { stacks } = readSettings(text, path);
  if (stacks === undefined) return undefined;
  const locate = locator([{ text, path }]);
  const mistake = (keys: KeyPath, message: string) =>
    new StackRejection(locate(['stacks', ...keys])?.place ?? {}, message);
  const files = Object.entries(stacks).map(([name, written]) => {
    if (!isStackName(name))
      throw mistake([name], `${quoted(name)} is not a stack name: use letters, digits, - and _`);
    const paths = [written]
      .flat()
      .map((each) => (isAbsolute(each) ? each : join(dirname(path), ...each.split('\\'))));
    const missing = paths.findIndex((each) => !existsSync(each) || isFolder(each));
    if (missing >= 0)
      throw mistake(
        [name, missing],
        `there is no file ${paths[missing]}: give its path from the folder of ${basename(path)}`,
      );
    return load(paths, name);
  });
  if (files.length === 0)
    throw mistake([], 'stacks is empty: list the stacks, or remove it to have them found');
  const open = files.map(openStack);
  for (const [i, stack] of open.entries())
    for (const later of open.slice(i + 1)) {
      const object = neededFrom(stack, later);
      if (object !== undefined)
        throw mistake(
          [stack.stack],
          `${stack.stack} needs ${objectText(object)}, which ${later.stack} creates: list ${later.stack} first`,
        );
    }
  return files;
}

/** Prints its choice, also if a file has a mistake, so that the user can leave that one out. */
function foundStacks(project: string, load: LoadStack): readonly StackFile[] {
  const root = folderOf(project);
  const choice = chooseStacks(findStackFiles(root), basename(resolve(root)));
  const loadFound = ({ name, paths }: FoundStack): StackFile =>
    load(
      paths.map((path) => join(root, path)),
      name,
    );
  let { stacks } = choice;
  try {
    if (choice.doubt !== undefined)
      throw new ScenarioFailure(`${choice.doubt}: list the right files under stacks: in swarmlab.yml`);
    stacks = inDeploymentOrder(stacks, (stack) => openStack(loadFound(stack)));
    return stacks.map(loadFound);
  } finally {
    printErrorOnce(choiceLines({ ...choice, stacks }, settingsPath(project)).join('\n'));
  }
}
