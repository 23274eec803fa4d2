// Finds the files that the Dockerfile of a proxy copies into its image.

import { type Instruction, parseDockerfile } from '../../../simulation/engine/build/dockerfile.ts';
import { attempt, ParseFailure } from '../../../simulation/model/failure.ts';
import { cleanPath } from '../../../simulation/model/volume-options.ts';
import { type FileTree, isFolderIn, textIfFile } from '../load/file-tree.ts';
import { buildsBeside } from '../load/read-stack.ts';
import type { OpenStack } from '../load/stack-file.ts';

export interface CopiedFile {
  /** The path of the source file or folder in the tree. */
  readonly path: string;
  readonly target: string;
  /** Whether a command of the Dockerfile, such as `sed`, may change the file. */
  readonly isEdited: boolean;
}

/** Returns no files if the project does not build this image. */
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
/** Matches a `COPY` target that is a folder: it ends with a slash, or is a usual folder of proxy images. */
const intoFolder = /(?:^|\/)(?:\.?|conf\.d|nginx|caddy)$/;

/** Returns the instructions of the build stage `name`, or of the last stage if `name` is empty. */
function stageOf(instructions: readonly Instruction[], name: string): readonly Instruction[] {
  const start = instructions.findLastIndex(
    ({ keyword, argument }) => keyword === 'FROM' && (name === '' || argument.endsWith(` ${name}`)),
  );
  const rest = instructions.slice(start + 1);
  const end = rest.findIndex(({ keyword }) => keyword === 'FROM');
  return end < 0 ? rest : rest.slice(0, end);
}
