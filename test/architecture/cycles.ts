// Finds import cycles that exist at run time. Type-only and dynamic imports do not count.

import { posix } from 'node:path';
import { type Source, staticImportsOf } from './source.ts';

/** The strongly connected components with more than one file, by Tarjan's algorithm. */
export function runtimeCycles(sources: readonly Source[]): string[][] {
  const imports = new Map(
    sources.map(({ path, text }) => [
      path,
      staticImportsOf(text).map((specifier) => posix.join(posix.dirname(path), specifier)),
    ]),
  );
  const cycles: string[][] = [];
  const stack: string[] = [];
  const done = new Set<string>();
  /** @returns the lowest position on the stack that is reachable from the file */
  const visit = (path: string): number => {
    if (done.has(path)) return Number.POSITIVE_INFINITY;
    if (stack.includes(path)) return stack.indexOf(path);
    const position = stack.push(path) - 1;
    const lowest = Math.min(position, ...(imports.get(path) ?? []).map(visit));
    if (lowest === position) {
      const component = stack.splice(position);
      for (const file of component) done.add(file);
      if (component.length > 1) cycles.push(component);
    }
    return lowest;
  };
  for (const path of imports.keys()) visit(path);
  return cycles;
}
