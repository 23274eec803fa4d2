// Maps the files that `lab` saves and loads under `/lab` to the real folder that the shell was started in,
// so that they outlive the shell.

import { join } from 'node:path';
import { scriptFolder } from '../../lab/base/script-folder.ts';
import { absolute } from '../../lab/bash/files.ts';
import type { Terminal } from '../../lab/session/terminal.ts';
import { FileError } from '../../simulation/docker/process.ts';
import { OutputFile } from './output-file.ts';
import { outputKinds } from './output-kinds.ts';
import { errorCode } from './replace-file.ts';
import { messageOf, readSessionFile } from './session-file.ts';

/** Go's messages for system errors. */
const goMessages: ReadonlyMap<unknown, string> = new Map([
  ['ENOENT', 'no such file or directory'],
  ['EACCES', 'permission denied'],
  ['EISDIR', 'is a directory'],
]);

/** Wraps a terminal so that its files under `/lab` are read from and written to `folder`. */
export function withRealFolder(terminal: Terminal, folder: string): Terminal {
  const realPath = (path: string): string | undefined => {
    const at = absolute(path, terminal.cwd);
    return at.startsWith(`${scriptFolder}/`) ? join(folder, at.slice(scriptFolder.length)) : undefined;
  };
  return {
    ...terminal,
    readFile: (path) => {
      const real = realPath(path);
      return real === undefined ? terminal.readFile(path) : withGoErrors(path, () => readSessionFile(real));
    },
    writeFile: (path, text, kind = 'session') => {
      const real = realPath(path);
      if (real !== undefined) new OutputFile('cannot write', real, outputKinds[kind]).write(text);
      terminal.writeFile(path, text, kind);
      if (real === undefined)
        terminal.err(
          `${path} is on the simulated machine and is lost when the shell exits: use a name without a folder to save it in ${folder}\n`,
        );
    },
  };
}

/** @throws FileError with the message that Go gives for the system error */
function withGoErrors<R>(path: string, access: () => R): R {
  try {
    return access();
  } catch (error) {
    throw new FileError(`open ${path}: ${goMessages.get(errorCode(error)) ?? messageOf(error)}`);
  }
}
