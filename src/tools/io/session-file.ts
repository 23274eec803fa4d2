// Reads and writes saved sessions, for `--save` and `--load`.

import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { fileText } from '../../lab/base/file-text.ts';
import type { Session } from '../../lab/session/session.ts';
import { print, printError } from './output.ts';
import { OutputFile } from './output-file.ts';
import { outputKinds } from './output-kinds.ts';

/** Also reads a file that was gzipped, or saved in another encoding by an editor. */
export function readSessionFile(path: string): string {
  const bytes = readFileSync(path);
  const isGzipped = bytes[0] === 0x1f && bytes[1] === 0x8b;
  return fileText(isGzipped ? gunzipSync(bytes) : bytes);
}

/** @throws ScenarioFailure as `OutputFile` does */
export function sessionOutput(path: string | undefined): OutputFile | undefined {
  return path === undefined ? undefined : new OutputFile('--save', path, outputKinds.session);
}

/**
 * Reads the file that a flag names, and passes its text to `use`.
 * @throws ScenarioFailure that starts with the flag and the path, if the file cannot be read or `use` refuses it
 */
export function withFileOfFlag<R>(flag: string, path: string, use: (text: string) => R): R {
  let text: string;
  try {
    text = readSessionFile(path);
  } catch (error) {
    throw new ScenarioFailure(`${flag} ${path}: ${messageOf(error)}`);
  }
  try {
    return use(text);
  } catch (error) {
    if (error instanceof ScenarioFailure) throw new ScenarioFailure(`${flag} ${path}: ${error.message}`);
    throw error;
  }
}

/** @throws ScenarioFailure if the file is missing or is not a saved session */
export function loadSession(session: Session, path: string): void {
  withFileOfFlag('--load', path, (text) => session.load(text));
}

/**
 * Saves the session and prints the result.
 *
 * @param command the subcommand to suggest for resuming it
 * @returns whether it was saved
 */
export function saveSession(
  session: Session,
  file: OutputFile,
  command: 'serve' | 'shell',
  say = print,
): boolean {
  try {
    file.write(session.save());
  } catch (error) {
    printError(messageOf(error));
    return false;
  }
  say(`saved to ${file.path}; resume with swarmlab ${command} --load ${file.path}`);
  return true;
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
