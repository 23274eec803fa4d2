// `--env` and `--env-file`: the variables of a service's containers.

import { bytesOfText, escapedByte } from '../../model/encoding/bytes.ts';
import { ParseFailure } from '../../model/failure.ts';
import { splitPair } from '../../model/labels.ts';
import { CommandFailure, failureText } from '../failure.ts';
import type { DockerHost } from '../process.ts';

/** @throws ParseFailure for a variable without a name */
export function checkVariable(text: string): void {
  if (text === '' || text.startsWith('=')) throw new ParseFailure(`invalid environment variable: ${text}`);
}

/** Expands a bare `K` to `K=value` from the client's environment, or leaves it if `K` is not set. */
export function expandFromEnv(text: string, env: DockerHost['env']): string {
  const value = text.includes('=') ? undefined : env.get(text);
  return value === undefined ? text : `${text}=${value}`;
}

/**
 * The variables from files, then from flags. For a duplicate name, the last value wins.
 * @throws CommandFailure for unreadable files
 */
export function readEnvironment(
  files: readonly string[],
  given: readonly string[],
  host: DockerHost,
): readonly string[] {
  let kept: string[] = [];
  for (const variable of readVariables(files, given, host)) {
    const [name] = splitPair(variable);
    // An earlier entry stays if it has no value or is identical to this one.
    kept = kept.filter((other) => other === variable || !other.startsWith(`${name}=`));
    kept.push(variable);
  }
  return kept;
}

/**
 * The variables from files, then from flags, with duplicates.
 * @throws CommandFailure for unreadable files
 */
export function readVariables(
  files: readonly string[],
  given: readonly string[],
  host: DockerHost,
): readonly string[] {
  return [
    ...files.flatMap((file) => readFile(file, host)),
    ...given.map((text) => expandFromEnv(text, host.env)),
  ];
}

/** Lines `K=value` or `K`; `#` starts a comment. `K` alone counts if the client has a value for it. */
function readFile(path: string, host: DockerHost): readonly string[] {
  return linesOf(path, host)
    .map((line) => line.trimStart())
    .filter((line) => line !== '' && !line.startsWith('#'))
    .flatMap((line) => {
      const [name] = splitPair(line);
      if (name === '') throw unreadable(path, `no variable name on line '${line}'`);
      if (/\s/.test(name)) throw unreadable(path, `variable '${name}' contains whitespaces`);
      const variable = expandFromEnv(line, host.env);
      return variable.includes('=') ? [variable] : [];
    });
}

function linesOf(path: string, host: DockerHost): readonly string[] {
  const lines = contentOf(path, host).split('\n');
  for (const [i, line] of lines.entries()) {
    const bytes = bytesOfText(line.replace(/\r$/, ''));
    if (bytes.length >= lineLengthLimit) throw unreadable(path, 'bufio.Scanner: token too long');
    if (escapedByte.test(line)) {
      throw unreadable(path, `invalid utf8 bytes at line ${i + 1}: [${bytes.join(' ')}]`);
    }
  }
  return lines.map((line, i) => (i === 0 ? line.replace(/^\ufeff/, '') : line).replace(/\r$/, ''));
}

/** The line length in bytes at which Go's bufio.Scanner fails. */
const lineLengthLimit = 65_536;

function contentOf(path: string, host: DockerHost): string {
  try {
    return host.readFile(path);
  } catch (error) {
    // A path that opens but cannot be read is a directory.
    const reason = failureText(error);
    throw reason.startsWith('open ') ? error : unreadable(path, reason);
  }
}

function unreadable(path: string, reason: string): CommandFailure {
  return new CommandFailure(`invalid env file (${path}): ${reason}`);
}
