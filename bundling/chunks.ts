// Assigns modules to chunks. Each file that Node.js opens costs time, and so does each byte that it parses. The usual
// ways to start therefore get a few large chunks, which contain little that they do not import.

import { fileURLToPath } from 'node:url';
import { normalizePath, type Rolldown } from 'vite';

/** The modules that each usual start loads, with their static imports. */
const starts = {
  help: ['cli.ts'],
  raft: ['apps/library/raft.ts'],
  lab: ['index.ts'],
  // What the main entry loads on demand must not share a chunk with modules of Node.js, which a browser lacks.
  diagnosis: [
    'tools/diagnosis/find-fix.ts',
    'tools/diagnosis/history.ts',
    'lab/explain/raft/election-text.ts',
  ],
  run: ['apps/cli/run/run.ts'],
  script: ['tools/project/source.ts', 'tools/run/plan.ts'],
  testing: ['testing.ts'],
};

const source = normalizePath(fileURLToPath(new URL('../src/', import.meta.url)));

function importedBy(paths: readonly string[], graph: Rolldown.ChunkingContext): ReadonlySet<string> {
  const ids = new Set(paths.map((path) => source + path));
  // The loop also visits what it adds.
  for (const id of ids) for (const imported of graph.getModuleInfo(id)?.importedIds ?? []) ids.add(imported);
  return ids;
}

/**
 * Modules share a chunk if the same starts load them, such as `script-testing`. Such chunks cannot import each other
 * in a cycle. The bundler splits the modules that no start loads.
 */
export function chunksByStart(): Rolldown.CodeSplittingGroup {
  let loaded: readonly { readonly start: string; readonly ids: ReadonlySet<string> }[] | undefined;
  return {
    includeDependenciesRecursively: false,
    name(id, graph) {
      if (graph.getModuleInfo(id)?.isEntry) return null;
      loaded ??= Object.entries(starts).map(([start, paths]) => ({ start, ids: importedBy(paths, graph) }));
      const names = loaded.flatMap(({ start, ids }) => (ids.has(id) ? start : []));
      // The starts after `lab` need almost all of it, so they do not split its chunk.
      return names.join('-').replace(/(?<=lab)-.*/, '') || null;
    },
  };
}
