// Files in memory, as a tree that the loader can read.

import { ScenarioFailure } from '../../../lab/base/failure.ts';
import type { FileTree } from './file-tree.ts';

/**
 * @param texts by their paths below the root, with `/`
 * @param root the name of their folder, from which a stack may get its own
 */
export function memoryTree(texts: ReadonlyMap<string, string>, root: string): FileTree {
  const entries: FileTree['entries'] = (folder) => {
    const prefix = stepsOf(folder)
      .map((step) => `${step}/`)
      .join('');
    const below = [...texts.keys()].filter((path) => path.startsWith(prefix));
    const found = below.map((path) => {
      const [name = '', ...rest] = path.slice(prefix.length).split('/');
      return [name, { name, isFolder: rest.length > 0 }] as const;
    });
    return [...new Map(found).values()];
  };
  return {
    stat: (path) => {
      const text = texts.get(normalized(path));
      if (text !== undefined) return { kind: 'file', size: text.length };
      return entries(path).length > 0 ? { kind: 'folder', size: 0 } : undefined;
    },
    entries,
    read: (path, what) => {
      const text = texts.get(normalized(path));
      if (text === undefined) throw new ScenarioFailure(`cannot read ${what}: no such file or directory`);
      return text;
    },
    join: (folder, path) => (path.startsWith('/') ? path : normalized(`${folder}/${path}`)),
    parent: (path) => normalized(`${path}/..`),
    name: (path) => stepsOf(path).at(-1) ?? root,
    steps: (from, to) => {
      const [start, end] = [stepsOf(from), stepsOf(to)];
      const parting = start.findIndex((step, i) => step !== end[i]);
      const common = parting < 0 ? start.length : parting;
      return [...start.slice(common).map(() => '..'), ...end.slice(common)];
    },
    realPath: normalized,
    variables: () => new Map(),
  };
}

/** A path that leaves the root starts with `..`, or with an empty step if it is absolute. No file has such a path. */
function stepsOf(path: string): readonly string[] {
  const steps = path.startsWith('/') ? [''] : [];
  for (const step of path.split('/')) {
    if (step === '..' && steps.length > 0 && !['', '..'].includes(steps.at(-1) ?? '')) steps.pop();
    else if (step !== '' && step !== '.') steps.push(step);
  }
  return steps;
}

function normalized(path: string): string {
  return stepsOf(path).join('/') || '.';
}
