// File access for `lab` commands, through the terminal that runs them.

import { FileError } from '../../simulation/docker/process.ts';
import { bytesOfText } from '../../simulation/model/encoding/bytes.ts';
import { failureWith } from '../base/failure.ts';
import { fileText } from '../base/file-text.ts';
import type { Terminal } from '../session/terminal.ts';

/** @throws ScenarioFailure if the file cannot be read */
export function readFrom(name: string, terminal: Terminal): string {
  return withFileErrors(() => fileText(bytesOfText(terminal.readFile(name))));
}

/** Runs `act`, converting a FileError to a ScenarioFailure. */
export function withFileErrors<R>(act: () => R): R {
  try {
    return act();
  } catch (error) {
    if (error instanceof FileError)
      throw failureWith({ kind: 'file error', details: error.message }, error.message);
    throw error;
  }
}
