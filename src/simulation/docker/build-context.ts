// The build context of `docker build`: finds its Dockerfile, and hashes the files that `.dockerignore` leaves.

import { hexOf } from '../model/encoding/hex.ts';
import { attempt } from '../model/failure.ts';
import { Matcher } from '../text/matcher/matcher.ts';
import { CommandFailure } from './failure.ts';
import { type DockerHost, FileError, type FolderEntry, omit } from './process.ts';

/** Larger files count by their size alone, so that they need not be read. */
const maxHashedBytes = 8 * 1024 * 1024;

export interface BuildContext {
  readonly dockerfile: string;
  /** Empty if the Dockerfile copies nothing from the context. */
  readonly hash: string;
}

/**
 * @param context a folder, or `-` for a Dockerfile on standard input
 * @param file the value of `--file`
 * @throws CommandFailure
 */
export function readBuildContext(host: DockerHost, context: string, file: string): BuildContext {
  if (context === '-') {
    if (file === '-')
      throw new CommandFailure("invalid argument: can't use stdin for both build context and dockerfile");
    if (file !== '')
      throw unprepared('ambiguous Dockerfile source: both stdin and flag correspond to Dockerfiles');
    const dockerfile = host.stdin();
    if (dockerfile.startsWith('\x1f') || dockerfile.startsWith('ustar', 257))
      throw notSimulated(host, 'an archive');
    return { dockerfile, hash: '' };
  }
  if (/^(https?:\/\/|git:\/\/|git@|github\.com\/)/.test(context)) throw notSimulated(host, 'a URL');
  if (host.listFolder?.(context) === undefined) {
    if (tryRead(host, context) === undefined) throw unprepared(`path ${JSON.stringify(context)} not found`);
    throw unprepared(`context must be a directory: ${absolute(host, context)}`);
  }
  const dockerfile = file === '-' ? host.stdin() : readDockerfile(host, context, file);
  if (!/^\s*(COPY|ADD)\s|--mount=/im.test(dockerfile)) return { dockerfile, hash: '' };
  const rules = ignoreRules(tryRead(host, `${context}/.dockerignore`) ?? '');
  return { dockerfile, hash: hexOf(describeFiles(host, context, '', rules).join('\n'), 16) };
}

function unprepared(reason: string): CommandFailure {
  return new CommandFailure(`unable to prepare context: ${reason}`);
}

function notSimulated(host: DockerHost, what: string): CommandFailure {
  return new CommandFailure(
    omit(host, `building from ${what} is not simulated`, 'give the path of a directory'),
  );
}

function absolute({ cwd }: DockerHost, path: string): string {
  return (path.startsWith('/') ? path : `${cwd}/${path}`).replace(/(\/\.?)+(?=\/|$)/g, '');
}

function tryRead(host: DockerHost, path: string): string | undefined {
  return attempt(FileError, () => host.readFile(path));
}

function readDockerfile(host: DockerHost, context: string, file: string): string {
  const path = file || `${context}/Dockerfile`;
  const text = tryRead(host, path) ?? (file === '' ? tryRead(host, `${context}/dockerfile`) : undefined);
  if (text !== undefined) return text;
  const reason = `lstat ${absolute(host, path)}: no such file or directory`;
  throw unprepared(`unable to evaluate symlinks in Dockerfile path: ${reason}`);
}

interface IgnoreRule {
  readonly pattern: Matcher;
  /** The line starts with `!`. */
  readonly isException: boolean;
}

/** A pattern matches a path from the root of the context, and everything below it. */
function ignoreRules(text: string): readonly IgnoreRule[] {
  const lines = text.split('\n').map((line) => line.trim());
  return lines
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map((line) => {
      const glob = line.replace(/^!?\s*(\.?\/)*/, '').replace(/\/$/, '');
      const source = glob.replace(/\*{2,}\/?|\[\^?[\w.-]+\]|\W/g, (token) => {
        if (token.startsWith('**')) return token.endsWith('/') ? '(?:.*/)?' : '.*';
        if (token === '*') return '[^/]*';
        if (token === '?') return '[^/]';
        return token.length > 1 ? token : `\\${token}`;
      });
      try {
        return { pattern: new Matcher(`^${source}(?:/|$)`), isException: line.startsWith('!') };
      } catch {
        throw new CommandFailure(
          `error checking context: syntax error in pattern ${JSON.stringify(line)} of .dockerignore`,
        );
      }
    });
}

/** One line per file below `prefix`, with its path and a hash of its content. */
function describeFiles(
  host: DockerHost,
  context: string,
  prefix: string,
  rules: readonly IgnoreRule[],
): readonly string[] {
  const hasExceptions = rules.some(({ isException }) => isException);
  return (host.listFolder?.(`${context}/${prefix}`) ?? []).flatMap(({ name, kind, size }: FolderEntry) => {
    const path = prefix + name;
    const isIgnored = rules.findLast(({ pattern }) => pattern.test(path))?.isException === false;
    if (kind === 'folder')
      return isIgnored && !hasExceptions ? [] : describeFiles(host, context, `${path}/`, rules);
    if (isIgnored) return [];
    const content =
      kind === 'file' && size <= maxHashedBytes ? tryRead(host, `${context}/${path}`) : undefined;
    return [`${path} ${size} ${hexOf(content ?? '', 8)}`];
  });
}
