// Finds the line of a user's file that an error points at.

import { resolve } from 'node:path';

/** `file:line:column` if the stack has a frame in the file, otherwise `file`. */
export function withLocation(file: string, stack: string | undefined): string {
  const location = locationIn(resolve(file), stack);
  return location === undefined ? file : `${file}:${location}`;
}

/** `line:column` of the innermost frame of `stack` that is in the file at `path`; undefined if none is. */
export function locationIn(path: string, stack: string | undefined): string | undefined {
  // Stacks name ES modules by their URL.
  const url = encodeURI(path.replaceAll('\\', '/')).replaceAll('#', '%23').replaceAll('?', '%3F');
  for (const line of stack?.split('\n') ?? []) {
    const name = [path, url].find((each) => line.includes(each));
    if (name === undefined) continue;
    const [, place] = /^(?:\?[^:]*)?:(\d+:\d+)/.exec(line.slice(line.indexOf(name) + name.length)) ?? [];
    if (place !== undefined) return place;
  }
  return undefined;
}
