// The files that commands of the lab read and write, where they are typed.

import { ScenarioFailure } from '../base/failure.ts';
import { fileText } from '../base/file-text.ts';
import { FileError } from '../docker/process.ts';
import { bytesOfText } from '../model/bytes.ts';
import type { Terminal } from '../session/terminal.ts';

/** @throws ScenarioFailure for a file that cannot be read */
export function readFrom(name: string, terminal: Terminal): string {
  return fileDo(() => fileText(bytesOfText(terminal.readFile(name))));
}

/** @throws ScenarioFailure for what goes wrong with a file */
export function fileDo<R>(act: () => R): R {
  try {
    return act();
  } catch (error) {
    if (error instanceof FileError) throw new ScenarioFailure(error.message);
    throw error;
  }
}
