// Reads a command's compose files and loads them into a validated, decoded config.

import { absolute } from '../../text/path.ts';
import { CommandFailure } from '../failure.ts';
import type { DockerHost } from '../process.ts';
import type { Config } from './config.ts';
import { interpolate } from './interpolation.ts';
import { merge } from './merge.ts';
import { declaredVersion, validate } from './schema/validate.ts';
import { loadSections } from './sections.ts';
import type { Mapping } from './value.ts';
import { forbiddenKeys } from './warnings.ts';
import { readYaml } from './yaml/read.ts';

interface ComposeFile {
  readonly name: string;
  /** The parsed YAML, before interpolation and validation. */
  readonly content: Mapping;
}

export interface ComposeFiles {
  readonly files: readonly ComposeFile[];
  /** The base for relative paths: the first file's directory, or the working directory for stdin. */
  readonly folder: string;
}

/** Thrown when a compose file has keys that are forbidden in a stack. */
export class ForbiddenKeysError extends CommandFailure {
  /** The explanation for each key. */
  readonly reasons: ReadonlyMap<string, string>;

  constructor(reasons: ReadonlyMap<string, string>) {
    super('Configuration contains forbidden properties');
    this.reasons = reasons;
  }
}

/**
 * Reads the files; `-` is standard input.
 * @throws CommandFailure, FileError
 */
export function readComposeFiles(names: readonly string[], host: DockerHost): ComposeFiles {
  const [first] = names;
  if (first === undefined) throw new CommandFailure('Specify a Compose file (with --compose-file)');
  const files = names.map((name) => ({
    name,
    content: readYaml(name === '-' ? host.stdin() : host.readFile(name)),
  }));
  const fromStdin = first === '-' && names.length === 1;
  const folder = fromStdin ? host.cwd : absolute(`${absolute(first, host.cwd)}/..`, host.cwd);
  return { files, folder };
}

/**
 * Validates and merges the files. Later files extend and override earlier ones.
 * @param skipInterpolation leave variables as written
 * @param warn receives warnings
 * @throws CommandFailure for the first error, or ForbiddenKeysError
 */
export function loadConfig(
  { files, folder }: ComposeFiles,
  host: DockerHost,
  skipInterpolation: boolean,
  warn: (message: string) => void,
): Config {
  const version = declaredVersion(files[0]?.content ?? new Map());
  const configs = files.map(({ content }) => {
    const declared = declaredVersion(content);
    if (declared !== version) {
      throw new CommandFailure(`version mismatched between two composefiles : ${version} and ${declared}`);
    }
    const forbidden = forbiddenKeys(content);
    if (forbidden.size > 0) throw new ForbiddenKeysError(forbidden);
    const file = skipInterpolation ? content : interpolate(content, host.env);
    validate(file, version);
    return loadSections(file, folder, host, warn);
  });
  return merge(configs);
}
