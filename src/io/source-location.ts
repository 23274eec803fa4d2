// Finds the place in a script that an error points at.

/** `line:column` of the innermost frame of `stack` that lies in the file at `path`; undefined if none does. */
export function placeIn(path: string, stack: string | undefined): string | undefined {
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
