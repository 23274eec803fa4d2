// Gives a stack file its name, its variables and its Dockerfiles.

import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { quoted } from '../../../lab/base/shell-words.ts';
import { variablesIn } from '../../../lab/setup/settings.ts';
import { type BuildSection, buildSections, isComposeFileName } from './builds.ts';
import { readDockerfile } from './dockerfile.ts';
import { readEnvFile } from './env-file.ts';
import { type FileTree, textIfFile } from './file-tree.ts';
import { type OpenStack, openStack, type StackFile, shellVariables } from './stack-file.ts';
import { defaultStackName, isStackName } from './stack-name.ts';
import type { Source } from './written.ts';

/**
 * @param name default: from the name of the first file
 * @throws ScenarioFailure if the name is invalid, or docker rejects the files
 */
export function stackFileOf(
  tree: FileTree,
  [first, ...overrides]: readonly [Required<Source>, ...Source[]],
  name: string | undefined,
  env: ReadonlyMap<string, string>,
): StackFile {
  if (name !== undefined && !isStackName(name))
    throw new ScenarioFailure(`--name ${quoted(name)} is not a stack name: use letters, digits, - and _`);
  const { path } = first;
  const unnamed = { ...first, ...(overrides.length > 0 && { overrides }), env };
  const folder = tree.parent(path);
  const file: StackFile =
    name === undefined
      ? {
          ...unnamed,
          stack: defaultStackName(tree.name(path), tree.name(folder), unnamed),
          isNameGuessed: true,
        }
      : { ...unnamed, stack: name };
  return { ...file, builds: buildsOf(tree, file, folder) };
}

/** The variables of a stack. Inherited ones such as `HOME` are dropped, because they do not describe the swarm. */
export function variablesOf(
  tree: FileTree,
  envFiles: readonly string[],
  set?: readonly string[],
): ReadonlyMap<string, string> {
  const inherited = tree.variables();
  const fromSettings = variablesIn(set);
  const all = envFiles.reduce<ReadonlyMap<string, string>>(
    (variables, path) => readEnvFile(tree.read(path, `--env-file ${path}`), path, variables, fromSettings),
    new Map([...inherited, ...fromSettings]),
  );
  return new Map(
    [...all].filter(([name, value]) => !shellVariables.has(name) || value !== inherited.get(name)),
  );
}

/** The `build:` of each image of a stack, in its own file or in a compose file of its folder. */
export function buildsBeside(tree: FileTree, stack: OpenStack, folder: string): readonly BuildSection[] {
  // The shortest name is that of the main file.
  const names = tree
    .entries(folder)
    .map(({ name }) => name)
    .filter(isComposeFileName)
    .sort((a, b) => a.length - b.length || (a < b ? -1 : 1));
  const composeTexts = names.flatMap((name) => textIfFile(tree, tree.join(folder, name)) ?? []);
  return buildSections(stack, composeTexts);
}

/** Reads each image's Dockerfile. A Dockerfile that is not among the files, as with a git URL, is skipped. */
function buildsOf(tree: FileTree, file: StackFile, folder: string): NonNullable<StackFile['builds']> {
  return buildsBeside(tree, openStack(file), folder).flatMap(({ image, context, dockerfile, target }) => {
    const text = textIfFile(tree, tree.join(tree.join(folder, context), dockerfile || 'Dockerfile'));
    const settings = text === undefined ? undefined : readDockerfile(text, target);
    return settings === undefined ? [] : [[image, settings] as const];
  });
}
