// Finds the files that the Dockerfile of a proxy copies into its image.

import { type Instruction, parseDockerfile } from '../../../simulation/engine/build/dockerfile.ts';
import { attempt, ParseFailure } from '../../../simulation/model/failure.ts';
import { cleanPath } from '../../../simulation/model/volume-options.ts';
import { type FileTree, isFolderIn, textIfFile } from '../load/file-tree.ts';
import { buildsBeside } from '../load/read-stack.ts';
import type { OpenStack } from '../load/stack-file.ts';

export interface CopiedFile {
  /** Of a file or a folder in the tree. */
  readonly path: string;
  readonly target: string;
  /** A command of the Dockerfile may change it. */
  readonly isEdited: boolean;
}

/** Empty if its build is not in the project. */
export function copiedFiles(tree: FileTree, stack: OpenStack, image: string): readonly CopiedFile[] {
  if (stack.path === undefined || !new Map(stack.builds).has(image)) return [];
  const folder = tree.parent(stack.path);
  const build = buildsBeside(tree, stack, folder).find((each) => each.image === image);
  if (build === undefined) return [];
  const context = tree.join(folder, build.context);
  const text = textIfFile(tree, tree.join(context, build.dockerfile || 'Dockerfile')) ?? '';
  const stage = stageOf(attempt(ParseFailure, () => parseDockerfile(text))?.instructions ?? [], build.target);
  const isEdited = stage.some(({ argument }) => editsSettings.test(argument));
  let workingDirectory = '/';
  return stage.flatMap(({ keyword, argument, flags }) => {
    const words = argument.match(/[^\s"',[\]]+/g) ?? [];
    const last = words.at(-1) ?? '';
    const target = cleanPath(last.startsWith('/') ? last : `${workingDirectory}/${last}`);
    if (keyword === 'WORKDIR') workingDirectory = target;
    if ((keyword !== 'COPY' && keyword !== 'ADD') || flags.has('from')) return [];
    return words.slice(0, -1).map((source) => {
      const path = tree.join(context, `./${source}`);
      const keepsName = intoFolder.test(last) && !isFolderIn(tree, path);
      return { path, target: keepsName ? cleanPath(`${target}/${tree.name(path)}`) : target, isEdited };
    });
  });
}

const editsSettings = /\b(?:sed|envsubst)\s.*(?:conf|nginx|caddy|traefik)/i;
/** With a final slash, or a folder that the images of proxies have. */
const intoFolder = /(?:^|\/)(?:\.?|conf\.d|nginx|caddy)$/;

/** @param name empty for the last one */
function stageOf(instructions: readonly Instruction[], name: string): readonly Instruction[] {
  const start = instructions.findLastIndex(
    ({ keyword, argument }) => keyword === 'FROM' && (name === '' || argument.endsWith(` ${name}`)),
  );
  const rest = instructions.slice(start + 1);
  const end = rest.findIndex(({ keyword }) => keyword === 'FROM');
  return end < 0 ? rest : rest.slice(0, end);
}
