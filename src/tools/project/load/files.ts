// The project loader's access to the user's real disk and environment variables, and the options that select files.

import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import process from 'node:process';
import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { fileText } from '../../../lab/base/file-text.ts';
import { type FileTree, isFolderIn } from './file-tree.ts';
import { isWholeProjectIn, settingsFilesIn, settingsIn, settingsPathIn } from './settings-file.ts';

export interface StackOptions {
  /** The version of Docker Engine on every machine, such as `29`, whatever the files say. */
  readonly engine?: string | undefined;
  /** The file of docker output that describes a real swarm. */
  readonly swarm?: string | undefined;
  /** The project from which a script or scenario starts. */
  readonly project?: string | undefined;
  /** The name of the stack. */
  readonly name?: string | undefined;
  /** Files with the values of variables. */
  readonly envFile?: readonly string[] | undefined;
}

export interface SourceOptions extends StackOptions {
  /** Settings, such as `workers=5`, `web.replicas=3` or `PAUSE=30`. */
  readonly set?: readonly string[] | undefined;
  /** For a script: the commands to replace, each as `COMMAND` or `COMMAND=BASH`. */
  readonly standIn?: readonly string[] | undefined;
  /** For a script: its arguments. */
  readonly arg?: readonly string[] | undefined;
  /** For a script: its machines are in no swarm yet. */
  readonly fresh?: boolean | undefined;
}

export const disk: FileTree = {
  stat: (path) => {
    if (!existsSync(path)) return undefined;
    const stats = statSync(path);
    return { kind: stats.isFile() ? 'file' : stats.isDirectory() ? 'folder' : 'other', size: stats.size };
  },
  entries: (folder) => {
    try {
      return readdirSync(folder, { withFileTypes: true }).map((entry) => ({
        name: entry.name,
        isFolder: entry.isDirectory(),
      }));
    } catch {
      // The data folder of a container often belongs to another user.
      return [];
    }
  },
  read: (path, what) => fileText(readBytes(path, what)),
  join: (folder, path) => (isAbsolute(path) ? path : join(folder, path)),
  parent: dirname,
  name: (path) => basename(resolve(path)),
  steps: (from, to) =>
    relative(from, to)
      .split(sep)
      .filter((step) => step !== ''),
  realPath: (path) => (existsSync(path) ? realpathSync(path) : resolve(path)),
  variables: () =>
    new Map(
      Object.entries(process.env).flatMap(([key, value]) => (value === undefined ? [] : [[key, value]])),
    ),
};

/** Recognizes a folder, and a YAML file by its extension or else by a top-level `services` key. */
export function isProject(file: string): boolean {
  if (isFolderIn(disk, file)) return true;
  if (/\.(?:[cm]?[jt]sx?|json|sh|bash)$/.test(file)) return false;
  if (/\.ya?ml$/i.test(file)) return true;
  if (statSync(file, { throwIfNoEntry: false })?.isFile() !== true) return false;
  return /^(?:"services"|'services'|services)\s*:/m.test(fileText(readFileSync(file)));
}

/** Rejects stack options for a file that is not a stack file. @throws ScenarioFailure if one is given */
export function rejectStackOptions({ swarm, name, envFile }: StackOptions): void {
  if ((swarm ?? name ?? envFile) !== undefined)
    throw new ScenarioFailure(
      'only a stack file or a project takes --swarm, --name and --env-file: remove them',
    );
}

export function settingsBeside(file: string): readonly [text: string, path: string] {
  return settingsIn(disk, file);
}

export function settingsPath(file: string): string {
  return settingsPathIn(disk, file);
}

export function existingSettings(file: string): readonly string[] {
  return settingsFilesIn(disk, file);
}

export function isWholeProject(path: string): boolean {
  return isWholeProjectIn(disk, path);
}

/** @param path a file, or 0 for standard input */
export function readBytes(path: string | 0, what: string): Uint8Array {
  try {
    return readFileSync(path);
  } catch (error) {
    if (!(error instanceof Error && 'code' in error)) throw error;
    const [, reason = error.message] = /^\w+: ([^,]*)/.exec(error.message) ?? [];
    throw new ScenarioFailure(
      `cannot read ${what}: ${error.code === 'EISDIR' ? 'it is a directory' : reason}`,
    );
  }
}
