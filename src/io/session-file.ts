// Files of saved sessions, and what `--save` and `--load` do with them. Part of the rim: reads and writes the disk.

import { accessSync, constants, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { ScenarioFailure } from '../base/failure.ts';
import { fileText } from '../base/file-text.ts';
import type { Session } from '../session/session.ts';
import { complain, print } from './output.ts';

/** Those that somebody has gzipped, or saved again in an editor, are read as they are. */
export function readSessionFile(path: string): string {
  const bytes = readFileSync(path);
  const isGzipped = bytes[0] === 0x1f && bytes[1] === 0x8b;
  return fileText(isGzipped ? gunzipSync(bytes) : bytes);
}

/** Whatever breaks it off, the file is the new one as a whole or the old one as it was. */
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

/** @param flag that names the file @throws ScenarioFailure for one that could not be written: better now than after a long run */
export function checkSavePlace(path: string, flag = '--save'): void {
  const folder = dirname(path);
  try {
    accessSync(folder, constants.W_OK);
  } catch {
    throw new ScenarioFailure(`${flag} ${path}: there is no folder ${folder} to write to`);
  }
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory() === true)
    throw new ScenarioFailure(`${flag} ${path}: that is a folder; name a file`);
}

/** Goes on in the session of a file. @throws ScenarioFailure when there is none */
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

/** @param command what goes on with the file @returns whether it is saved, which it says */
export function saveSession(session: Session, path: string, command: 'serve' | 'shell'): boolean {
  try {
    writeSessionFile(path, session.save());
  } catch (error) {
    complain(`--save ${path}: ${messageOf(error)}`);
    return false;
  }
  print(`saved to ${path}; go on with swarmlab ${command} --load ${path}`);
  return true;
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
