// The one loader: from a stack file, a folder or a `swarmlab.yml` to a project.

import { ScenarioFailure, UsageError } from '../../../lab/base/failure.ts';
import { quoted } from '../../../lab/base/shell-words.ts';
import type { ClusterRequest } from '../../../lab/setup/cluster.ts';
import { neededFrom, objectText } from '../cluster/externals.ts';
import type { Project, StackText } from '../project.ts';
import { readProxyFiles } from '../proxy-files/read.ts';
import { isIn } from '../services/storage.ts';
import { choiceLines, chooseStacks, type FoundStack, inDeploymentOrder } from './choose-stacks.ts';
import { inSwarm } from './existing-swarm.ts';
import { type FileTree, folderIn, isFolderIn, textIfFile } from './file-tree.ts';
import type { StackOptions } from './files.ts';
import { findStackFiles } from './find-files.ts';
import { type KeyPath, locator } from './locate.ts';
import { stackFileOf } from './read-stack.ts';
import { StackRejection } from './rejection.ts';
import { readSettings } from './settings.ts';
import { isWholeProjectIn, settingsIn, settingsPathIn } from './settings-file.ts';
import { folder, type OpenStack, openStack, type StackFile } from './stack-file.ts';
import { isStackName } from './stack-name.ts';
import type { Source } from './written.ts';

export interface LoadOptions {
  /** Reads a stack file. Default: from the tree. */
  readonly read?: (path: string) => Required<Source>;
  /** The real folder that stands for the project's folder on the first manager. Default: that of the project. */
  readonly root?: string;
  /** The user may deploy the real files again. Docker refuses that if a config has another content, so those are read. */
  readonly isRedeployed?: boolean;
  /** The real swarm that `swarm` describes. */
  readonly cluster?: ClusterRequest;
  /** Gets the stacks that were found in a folder, as lines of YAML. */
  readonly onChoice: (lines: readonly string[]) => void;
}

/**
 * @param paths a folder, its `swarmlab.yml`, or the files of one stack. Without any, the services of `given.swarm`
 * @throws ScenarioFailure if a file cannot be read, or has a mistake
 */
export function loadProject(
  tree: FileTree,
  paths: readonly string[],
  given: StackOptions,
  how: LoadOptions,
): Project {
  const { swarm, name, envFile, project, engine } = given;
  const options = { swarm, name, envFile, project, engine };
  const [path = swarm] = paths;
  if (path === undefined) throw new ScenarioFailure('give a file, or a real swarm with --swarm');
  const readSource = (file: string) => ({ path: file, text: tree.read(file, 'the stack file') });
  const { read = readSource, root = folderIn(tree, path), isRedeployed = false, onChoice } = how;
  const settings = settingsIn(tree, path);
  const load: LoadStack = ([first = '', ...overrides], stack) => ({
    ...stackFileOf(tree, [read(first), ...overrides.map(read)], { envFile, name: stack }),
    folder: simulatedFolder(tree.steps(root, tree.parent(first))),
  });
  let { cluster } = how;
  const loaded: { readonly file: StackFile; readonly open: OpenStack }[] = [];
  for (const own of stacksAt(paths, name, { tree, load, onChoice })) {
    const placed = cluster && inSwarm(own, cluster);
    cluster = placed?.cluster;
    const file = placed?.file ?? own;
    loaded.push({ file, open: openStack(file) });
  }
  const all = loaded.map(({ open }) => open);
  const stacks = loaded.map(({ file, open }, position): StackText => {
    const proxyFiles = readProxyFiles(tree, root, open, all);
    return {
      ...file,
      env: [...open.variables].filter(([variable]) => file.env.has(variable)),
      position,
      ...(isRedeployed && { realFiles: realFiles(tree, open.files, root) }),
      ...(proxyFiles.length > 0 && { proxyFiles }),
    };
  });
  return { options, settings, stacks, ...(cluster && { cluster }) };
}

/** @param name default: from the name of the first file */
type LoadStack = (paths: readonly string[], name: string | undefined) => StackFile;

interface Loader extends Pick<LoadOptions, 'onChoice'> {
  readonly tree: FileTree;
  readonly load: LoadStack;
}

/** @param steps from the project's folder, which may start with `..` */
function simulatedFolder(steps: readonly string[]): string {
  const enter = (path: string, step: string) =>
    step === '..' ? path.replace(/\/[^/]*$/, '') : `${path}/${step}`;
  return steps.reduce(enter, folder) || '/';
}

/** Only those in the project's folder, which are all that a script can read. */
function realFiles(
  tree: FileTree,
  paths: readonly string[],
  root: string,
): NonNullable<StackFile['realFiles']> {
  return paths
    .filter((path) => isIn(path, folder))
    .flatMap((path) => {
      const text = textIfFile(tree, tree.join(root, `.${path.slice(folder.length)}`));
      return text ? [[path, text] as const] : [];
    });
}

function stacksAt(paths: readonly string[], name: string | undefined, loader: Loader): readonly StackFile[] {
  const { tree, load } = loader;
  const whole = paths.find((path) => isWholeProjectIn(tree, path));
  if (whole === undefined) return paths.length === 0 ? [] : [load(paths, name)];
  if (paths.length > 1) throw new UsageError(`${whole} is a whole project: give it alone`);
  if (tree.stat(whole) === undefined) throw new ScenarioFailure('there is no such file');
  if (name !== undefined)
    throw new UsageError(
      '--name is for a stack file: name the stacks of a folder under stacks: in its swarmlab.yml',
    );
  return listedStacks(whole, loader) ?? foundStacks(whole, loader);
}

/** Undefined without `stacks:`. */
function listedStacks(project: string, { tree, load }: Loader): readonly StackFile[] | undefined {
  const [text, path] = settingsIn(tree, project);
  const { stacks } = readSettings(text, path);
  if (stacks === undefined) return undefined;
  const locate = locator([{ text, path }]);
  const mistake = (keys: KeyPath, message: string) =>
    new StackRejection(locate(['stacks', ...keys])?.place ?? {}, message);
  const files = Object.entries(stacks).map(([name, written]) => {
    if (!isStackName(name))
      throw mistake([name], `${quoted(name)} is not a stack name: use letters, digits, - and _`);
    const paths = [written].flat().map((each) => tree.join(tree.parent(path), each.replaceAll('\\', '/')));
    const missing = paths.findIndex((each) => tree.stat(each) === undefined || isFolderIn(tree, each));
    if (missing >= 0)
      throw mistake(
        [name, missing],
        `there is no file ${paths[missing]}: give its path from the folder of ${tree.name(path)}`,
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

/** Reports its choice, also if a file has a mistake, so that the user can leave that one out. */
function foundStacks(project: string, { tree, load, onChoice }: Loader): readonly StackFile[] {
  const root = folderIn(tree, project);
  const choice = chooseStacks(findStackFiles(tree, root), tree.name(root));
  const loadFound = ({ name, paths }: FoundStack): StackFile =>
    load(
      paths.map((path) => tree.join(root, path)),
      name,
    );
  let { stacks } = choice;
  try {
    if (choice.doubt !== undefined)
      throw new ScenarioFailure(`${choice.doubt}: list the right files under stacks: in swarmlab.yml`);
    stacks = inDeploymentOrder(stacks, (stack) => openStack(loadFound(stack)));
    return stacks.map(loadFound);
  } finally {
    onChoice(choiceLines({ ...choice, stacks }, settingsPathIn(tree, project)));
  }
}
