// Reads and writes saved sessions, for `--save` and `--load`.

import { accessSync, constants, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { fileText } from '../../lab/base/file-text.ts';
import type { Session } from '../../lab/session/session.ts';
import { print, printError } from './output.ts';

/** Also reads a file that was gzipped, or saved in another encoding by an editor. */
export function readSessionFile(path: string): string {
  const bytes = readFileSync(path);
  const isGzipped = bytes[0] === 0x1f && bytes[1] === 0x8b;
  return fileText(isGzipped ? gunzipSync(bytes) : bytes);
}

/** Writes atomically: if the write is interrupted, the old file is unchanged. */
export function writeSessionFile(path: string, text: string): void {
  const unfinished = `${path}.unfinished`;
  try {
    writeFileSync(unfinished, text, { flush: true });
    renameSync(unfinished, path);
  } catch (error) {
    rmSync(unfinished, { force: true });
    throw error;
  }
}

/**
 * Checks that a file can be written, so that a long run does not fail at its end.
 *
 * @param flag the flag that names the file
 * @throws ScenarioFailure if it cannot be written
 */
export function checkWritable(path: string, flag = '--save'): void {
  const folder = dirname(path);
  try {
    accessSync(folder, constants.W_OK);
  } catch {
    throw new ScenarioFailure(`${flag} ${path}: there is no folder ${folder} to write to`);
  }
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory() === true)
    throw new ScenarioFailure(`${flag} ${path}: that is a folder; name a file`);
}

/** @throws ScenarioFailure if the file is missing or is not a saved session */
export function loadSession(session: Session, path: string): void {
  let text: string;
  try {
    text = readSessionFile(path);
  } catch (error) {
    throw new ScenarioFailure(`--load ${path}: ${messageOf(error)}`);
  }
  try {
    session.load(text);
  } catch (error) {
    if (error instanceof ScenarioFailure) throw new ScenarioFailure(`--load ${path}: ${error.message}`);
    throw error;
  }
}

/**
 * Saves the session and prints the result.
 *
 * @param command the subcommand to suggest for resuming it
 * @returns whether it was saved
 */
export function saveSession(
  session: Session,
  path: string,
  command: 'serve' | 'shell',
  say = print,
): boolean {
  try {
    writeSessionFile(path, session.save());
  } catch (error) {
    printError(`--save ${path}: ${messageOf(error)}`);
    return false;
  }
  say(`saved to ${path}; resume with swarmlab ${command} --load ${path}`);
  return true;
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
