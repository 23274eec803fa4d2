// A shell's files as `docker cp` reads and writes them.

import { FileError, type FileTrees } from '../../simulation/docker/process.ts';
import { absolute } from '../../simulation/text/path.ts';
import type { TarMember } from '../../simulation/text/tar-format.ts';
import { FileSystemError, type FileTree } from '../bash/files.ts';
import { memberOf, nodeOf } from '../bash/tools/archives.ts';

export function fileTreesOf(files: FileTree): FileTrees {
  const read = (path: string, name: string, follow: boolean): readonly TarMember[] => {
    const node = files.find(absolute(path, '/'), follow);
    if (node?.kind !== 'folder') return node === undefined ? [] : [memberOf(name, node)];
    const below = files
      .list(absolute(path, '/'))
      .flatMap((each) => read(`${path}/${each}`, `${name}/${each}`, false));
    return [memberOf(`${name}/`, node), ...below];
  };
  return {
    kindOf: (path) => withGoError(path, () => files.find(absolute(path, '/'))?.kind),
    read: (path, name, follow) => withGoError(path, () => read(path, name, follow)),
    put: (path, member) =>
      withGoError(path, () =>
        member.kind === 'folder' ? files.makeFolder(path, true) : files.put(path, nodeOf(member)),
      ),
  };
}

/**
 * Runs a file operation.
 * @throws FileError worded as in Go
 */
export function withGoError<R>(path: string, act: () => R): R {
  try {
    return act();
  } catch (error) {
    if (!(error instanceof FileSystemError)) throw error;
    const isFolder = error.message === 'Is a directory';
    throw new FileError(`${isFolder ? 'read' : 'open'} ${path}: ${error.message.toLowerCase()}`);
  }
}
