// The folder that the shell was started in, for the worlds that `lab` saves and loads there: they outlive the shell. Part of the rim: reads
// and writes the disk.

import { join } from 'node:path';
import { absolute } from '../bash/files.ts';
import { FileError } from '../docker/process.ts';
import type { Terminal } from '../session/terminal.ts';
import { place } from '../shell/machine-files.ts';
import { messageOf, readSessionFile, writeSessionFile } from './session-file.ts';

/** Go's words for what the system says. */
const words: ReadonlyMap<unknown, string> = new Map([
  ['ENOENT', 'no such file or directory'],
  ['EACCES', 'permission denied'],
  ['EISDIR', 'is a directory'],
]);

/** The same terminal, whose files are those of a real folder where the shell has its copy of it. */
export function inOwnFolder(terminal: Terminal, folder: string): Terminal {
  const realPath = (path: string): string | undefined => {
    const at = absolute(path, terminal.cwd);
    return at.startsWith(`${place}/`) ? join(folder, at.slice(place.length)) : undefined;
  };
  return {
    ...terminal,
    readFile: (path) => {
      const real = realPath(path);
      return real === undefined ? terminal.readFile(path) : inGo(path, () => readSessionFile(real));
    },
    writeFile: (path, text) => {
      const real = realPath(path);
      terminal.writeFile(path, text);
      if (real !== undefined) inGo(path, () => writeSessionFile(real, text));
      else
        terminal.err(
          `${path} is a file of the simulated machine, and gone when the shell ends: a name without a folder is kept in ${folder}\n`,
        );
    },
  };
}

/** @throws FileError */
function inGo<R>(path: string, act: () => R): R {
  try {
    return act();
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? error.code : undefined;
    throw new FileError(`open ${path}: ${words.get(code) ?? messageOf(error)}`);
  }
}
