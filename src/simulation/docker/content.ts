// The content of configs and secrets, from a file or standard input.

import { CommandFailure, withErrorPrefixSync } from './failure.ts';
import type { DockerHost } from './process.ts';

/**
 * @param file a path, or `-` for standard input
 * @throws CommandFailure if the content is unreadable or empty
 */
export function readContent(file: string, host: DockerHost): string {
  const from = file === '-' ? 'STDIN' : file;
  return withErrorPrefixSync(`error reading from ${from}`, () => {
    const content = file === '-' ? host.stdin() : host.readFile(file);
    if (content === '') throw new CommandFailure('data is empty');
    return content;
  });
}
