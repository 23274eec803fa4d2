// Finds the files and the variables of a Compose project.

import { attempt } from '../../../model/failure.ts';
import { absolute } from '../../../text/path.ts';
import type { Flags } from '../../command-line/flags.ts';
import { CommandFailure } from '../../failure.ts';
import { type DockerHost, FileError } from '../../process.ts';
import type { Variables } from '../interpolation.ts';
import { createWarningLogger } from '../stack.ts';
import { parseEnvFile } from './env-file.ts';
import { type Scope, substitute } from './variables.ts';

export interface Sources {
  /** Absolute paths, or `-` for standard input. */
  readonly files: readonly string[];
  readonly folder: string;
  readonly scope: Scope;
}

const mainNames = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];

/** @param options the flags before the subcommand */
export function findSources(options: Flags, host: DockerHost): Sources {
  const resolve = (path: string) => (path === '-' ? path : absolute(path, host.cwd));
  const folderOf = ([first = '-']: readonly string[]) =>
    resolve(options.text('project-directory') || (first === '-' ? '.' : `${first}/..`));
  const named = options.list('file').map(resolve);
  const envFiles = options.list('env-file').map(resolve);
  const missing = envFiles.find((path) => !exists(path, host));
  if (missing !== undefined) throw new CommandFailure(`couldn't find env file: ${missing}`);
  const withEnvFiles = (scope: Scope, folder: string): Scope => {
    const paths = envFiles.length > 0 ? envFiles : [`${folder}/.env`].filter((path) => exists(path, host));
    return { ...scope, variables: new Map([...readEnvFiles(paths, scope, host), ...scope.variables]) };
  };
  // Read `.env` twice: the first may set `COMPOSE_FILE`, and the folder of those files may have another `.env`.
  const start = folderOf(named);
  const scope = withEnvFiles(shellScope(host), start);
  const files =
    named.length > 0
      ? named
      : (scope.variables.get('COMPOSE_FILE')?.split(':').map(resolve) ?? defaultFiles(start, host));
  const folder = folderOf(files);
  return { files, folder, scope: withEnvFiles(scope, folder) };
}

function shellScope(host: DockerHost): Scope {
  const warn = createWarningLogger(host);
  const reported = new Set<string>();
  const onUnset = (name: string): void => {
    if (!reported.has(name)) warn(`The "${name}" variable is not set. Defaulting to a blank string.`);
    reported.add(name);
  };
  return { variables: host.env, onUnset };
}

/** The main file of the nearest folder that has one, and its override file. */
function defaultFiles(folder: string, host: DockerHost): readonly string[] {
  const find = (names: readonly string[]) =>
    names.map((name) => absolute(name, folder)).find((path) => exists(path, host));
  const main = find(mainNames);
  if (main !== undefined) {
    const override = find(mainNames.map((name) => name.replace('.', '.override.')));
    return override === undefined ? [main] : [main, override];
  }
  if (folder === '/') throw new CommandFailure('no configuration file provided: not found');
  return defaultFiles(absolute('..', folder), host);
}

export function exists(path: string, host: DockerHost): boolean {
  return attempt(FileError, () => host.readFile(path)) !== undefined;
}

/** Returns only the variables that the env files set. Their values may refer to `scope` and to earlier lines. */
export function readEnvFiles(paths: readonly string[], scope: Scope, host: DockerHost): Variables {
  const own = new Map<string, string>();
  const variables = new Map(scope.variables);
  for (const path of paths) {
    const failure = (line: number, reason: string) =>
      new CommandFailure(`failed to read ${path}: line ${line}: ${reason}`);
    for (const { name, value, isLiteral } of parseEnvFile(host.readFile(path), failure)) {
      const result = isLiteral ? value : substitute(value, { ...scope, variables }, path);
      own.set(name, result);
      if (!scope.variables.has(name)) variables.set(name, result);
    }
  }
  return own;
}
