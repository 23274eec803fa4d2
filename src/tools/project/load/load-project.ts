// Loads a project from a stack file, a folder or a `swarmlab.yml`. Every command and test loads projects here.

import { ScenarioFailure, UsageError } from '../../../lab/base/failure.ts';
import type { ClusterRequest } from '../../../lab/setup/cluster.ts';
import { isIn } from '../../../simulation/model/images/known-images.ts';
import { placeholder } from '../../io/hiding/rules.ts';
import type { Project, StackText } from '../project.ts';
import { MountedFiles } from '../proxy-files/mounted.ts';
import { readProxyFiles } from '../proxy-files/read.ts';
import { inSwarm } from './existing-swarm.ts';
import { confined, type FileTree, folderIn, textIfFile } from './file-tree.ts';
import type { SourceOptions } from './files.ts';
import { ProjectFolder } from './folder.ts';
import { type FolderLoader, type FolderStacks, listedFolder, searchedFolder } from './folder-stacks.ts';
import { listedStacks } from './listed-stacks.ts';
import { stackFileOf, variablesOf } from './read-stack.ts';
import { isWholeProjectIn, settingsIn } from './settings-file.ts';
import { folder, type OpenStack, openStack, type StackFile } from './stack-file.ts';
import type { Source } from './written.ts';

export interface LoadOptions {
  /** Reads a stack file. Default: from the tree. */
  readonly read?: (path: string) => Required<Source>;
  /** The real folder that appears as the project's folder on the first manager. Default: the project's own folder. */
  readonly root?: string;
  /**
   * Set if the user's test may deploy the real files again. Docker refuses that if a config's content has changed, so
   * the real contents are then read.
   */
  readonly isRedeployed?: boolean;
  /** Set if a script of the folder is under test, so that its deploy commands are not applied before it starts. */
  readonly ignoresCommands?: boolean;
  /** Whether the tree would list a file, given by its path below the root, if the file existed. Default: yes. */
  readonly wouldHave?: (path: string) => boolean;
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
  given: SourceOptions,
  how: LoadOptions,
): Project {
  const { swarm, name, envFile, project, engine } = given;
  const options = { swarm, name, envFile, project, engine };
  const [path = swarm] = paths;
  if (path === undefined) throw new ScenarioFailure('give a file, or a real swarm with --swarm');
  const { root = folderIn(tree, path), isRedeployed = false } = how;
  const settings = settingsIn(tree, path);
  const { files, skipped, mounted } = stacksAt(tree, paths, given, { ...how, root });
  let { cluster } = how;
  const loaded: { readonly file: StackFile; readonly open: OpenStack }[] = [];
  for (const found of files) {
    const placed = cluster && inSwarm(found, cluster);
    cluster = placed?.cluster;
    const file = placed?.file ?? found;
    loaded.push({ file, open: openStack(file) });
  }
  const all = loaded.map(({ open }) => open);
  const stacks = loaded.map(({ file, open }, position): StackText => {
    const proxyFiles = readProxyFiles(mounted, open, all);
    const absentFiles = open.files
      .flatMap((path) =>
        isIn(path, folder) && !path.includes(placeholder) ? path.slice(folder.length + 1) : [],
      )
      .filter((path) => how.wouldHave?.(path) !== false && tree.stat(tree.join(root, path)) === undefined);
    return {
      ...file,
      env: [...open.variables].filter(([variable]) => file.env.has(variable)),
      position,
      ...(isRedeployed && { realFiles: realFiles(confined(tree, root), open.files, root) }),
      ...(absentFiles.length > 0 && { absentFiles }),
      ...(proxyFiles.length > 0 && { proxyFiles }),
    };
  });
  return { options, settings, stacks, ...(skipped.length > 0 && { skipped }), ...(cluster && { cluster }) };
}

/** A folder's path on the first manager. @param steps its path from the project's folder, which may start with `..` */
function simulatedFolder(steps: readonly string[]): string {
  const enter = (path: string, step: string) =>
    step === '..' ? path.replace(/\/[^/]*$/, '') : `${path}/${step}`;
  return steps.reduce(enter, folder) || '/';
}

/** The real texts of the files, but only of those in the project's folder, because a script can read no others. */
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

function stacksAt(
  tree: FileTree,
  paths: readonly string[],
  { name, envFile = [], set }: SourceOptions,
  how: LoadOptions & { readonly root: string },
): Omit<FolderStacks, 'configs'> & { readonly mounted: MountedFiles } {
  const { root, read = (path) => ({ path, text: tree.read(path, 'the stack file') }) } = how;
  const folderOnManager = ({ path }: Required<Source>) =>
    simulatedFolder(tree.steps(root, tree.parent(path)));
  const whole = wholeProject(tree, paths, name);
  if (whole === undefined) {
    const [first, ...overrides] = paths.map((path) => read(path));
    const files = (first === undefined ? [] : [first]).map((source) => ({
      ...stackFileOf(tree, [source, ...overrides], name, variablesOf(tree, envFile, set)),
      folder: folderOnManager(source),
    }));
    return { files, skipped: [], mounted: new MountedFiles(tree, root) };
  }
  const home = folderIn(tree, whole);
  const listed = listedStacks(tree, whole);
  const loader: FolderLoader = {
    tree: confined(tree, home),
    folder: new ProjectFolder(tree, home),
    read: (path) => read(tree.join(home, path)),
    folderOnManager,
    variables: variablesOf(tree, envFile, set),
    stated: variablesOf({ ...tree, variables: () => new Map() }, envFile, set),
    ignoresCommands: how.ignoresCommands ?? false,
    settings: settingsIn(tree, whole)[1],
    onChoice: how.onChoice,
  };
  const { configs, ...found } = listed === undefined ? searchedFolder(loader) : listedFolder(listed, loader);
  return { ...found, mounted: new MountedFiles(tree, root, { root: home, folder: loader.folder, configs }) };
}

/** The folder or the `swarmlab.yml` among the paths. */
function wholeProject(
  tree: FileTree,
  paths: readonly string[],
  name: string | undefined,
): string | undefined {
  const whole = paths.find((path) => isWholeProjectIn(tree, path));
  if (whole === undefined) return undefined;
  if (paths.length > 1) throw new UsageError(`${whole} is a whole project: give it alone`);
  if (tree.stat(whole) === undefined) throw new ScenarioFailure('there is no such file');
  if (name !== undefined)
    throw new UsageError(
      '--name is for a stack file: name the stacks of a folder under stacks: in its swarmlab.yml',
    );
  return whole;
}
