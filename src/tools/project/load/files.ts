// Reads a user's stack files, with their variables, Dockerfiles and settings.

import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import process from 'node:process';
import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { fileText } from '../../../lab/base/file-text.ts';
import { quoted } from '../../../lab/base/shell-words.ts';
import { buildSections, isComposeFileName } from './builds.ts';
import { readDockerfile } from './dockerfile.ts';
import { readEnvFile } from './env-file.ts';
import { openStack, type StackFile } from './stack-file.ts';
import { defaultStackName, isStackName } from './stack-name.ts';
import type { Source } from './written.ts';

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

export function isFolder(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory();
}

/** Recognizes a folder, and a YAML file by its extension or else by a top-level `services` key. */
export function isProject(file: string): boolean {
  if (isFolder(file)) return true;
  if (/\.(?:[cm]?[jt]sx?|json|sh|bash)$/.test(file)) return false;
  if (/\.ya?ml$/i.test(file)) return true;
  if (statSync(file, { throwIfNoEntry: false })?.isFile() !== true) return false;
  return /^(?:"services"|'services'|services)\s*:/m.test(fileText(readFileSync(file)));
}

/** @throws ScenarioFailure if one of the options is given, for a file that is no stack file */
export function rejectStackOptions({ swarm, name, envFile }: StackOptions): void {
  if ((swarm ?? name ?? envFile) !== undefined)
    throw new ScenarioFailure(
      'only a stack file or a project takes --swarm, --name and --env-file: remove them',
    );
}

/** The text and the path of the `swarmlab.yml` in a folder or next to a file. The text is empty if there is none. */
export function settingsBeside(file: string): readonly [text: string, path: string] {
  const path = settingsPath(file);
  return [existsSync(path) ? readText(path, path) : '', path];
}

/** `swarmlab.yml`, or `swarmlab.yaml` if only that exists. */
export function settingsPath(file: string): string {
  return existingSettings(file)[0] ?? join(folderOf(file), 'swarmlab.yml');
}

/** The settings files next to a file, in any letter case, as Windows and macOS find them. Only the first is read. */
export function existingSettings(file: string): readonly string[] {
  const folder = folderOf(file);
  if (!isFolder(folder)) return [];
  return readdirSync(folder)
    .filter(isSettingsName)
    .sort((a, b) => a.length - b.length || (a < b ? 1 : -1))
    .map((name) => join(folder, name));
}

/** @throws ScenarioFailure if an option is invalid, or docker rejects the files */
export function stackFileOf(
  [first, ...overrides]: readonly [Required<Source>, ...Source[]],
  { name, envFile = [] }: StackOptions,
): StackFile {
  const exported = Object.entries(process.env).flatMap(([key, value]) =>
    value === undefined ? [] : [[key, value] as const],
  );
  const env = envFile.reduce<ReadonlyMap<string, string>>(
    (variables, path) => readEnvFile(readText(path, `--env-file ${path}`), path, variables),
    new Map(exported),
  );
  if (name !== undefined && !isStackName(name))
    throw new ScenarioFailure(`--name ${quoted(name)} is not a stack name: use letters, digits, - and _`);
  const { path } = first;
  const unnamed = { ...first, ...(overrides.length > 0 && { overrides }), env };
  const folder = dirname(resolve(path));
  const file: StackFile =
    name === undefined
      ? {
          ...unnamed,
          stack: defaultStackName(basename(path), basename(folder), unnamed),
          isNameGuessed: true,
        }
      : { ...unnamed, stack: name };
  return { ...file, builds: buildsOf(file, folder) };
}

/** A Dockerfile that is not on this disk, such as that of a git URL, says nothing. */
function buildsOf(file: StackFile, folder: string): NonNullable<StackFile['builds']> {
  // The shortest name is that of the main file.
  const names = readdirSync(folder)
    .filter(isComposeFileName)
    .sort((a, b) => a.length - b.length || (a < b ? -1 : 1));
  const composeTexts = names.flatMap((name) => textIfFile(join(folder, name)) ?? []);
  return buildSections(openStack(file), composeTexts).flatMap(({ image, context, dockerfile, target }) => {
    const text = textIfFile(resolve(folder, context, dockerfile || 'Dockerfile'));
    const settings = text === undefined ? undefined : readDockerfile(text, target);
    return settings === undefined ? [] : [[image, settings] as const];
  });
}

export function textIfFile(path: string): string | undefined {
  return existsSync(path) && statSync(path).isFile() ? readText(path, path) : undefined;
}

/** @param what names the file in an error message */
export function readText(path: string, what: string): string {
  return fileText(readBytes(path, what));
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

export function folderOf(path: string): string {
  return isFolder(path) ? path : dirname(path);
}

/** As opposed to one stack file. */
export function isWholeProject(path: string): boolean {
  return isFolder(path) || isSettingsName(basename(path));
}

function isSettingsName(name: string): boolean {
  return /^swarmlab\.ya?ml$/i.test(name);
}
