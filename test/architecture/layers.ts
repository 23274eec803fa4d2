// The layering rule: a folder of src/ may import only the folders below it (docs/dev/architecture.md).

import { posix } from 'node:path';
import { importsOf, type Source, type Violation } from './source.ts';

/** The four folders of src/ and their layers, lowest first. */
const groups: Readonly<Record<string, readonly string[]>> = {
  simulation: [
    'sim',
    'raft',
    'model',
    'text',
    'container',
    'store',
    'manager',
    'agent',
    'cluster',
    'faults',
    'invariants',
    'engine',
    'docker',
  ],
  lab: [
    'base',
    'bash',
    'observe',
    'fixes',
    'explain',
    'setup',
    'properties',
    'session',
    'operations',
    'api',
    'commands',
    'shell',
  ],
  tools: [
    'io',
    'run',
    'project',
    'sweep',
    'search',
    'diagnosis',
    'report',
    'chapters',
    'jobs',
    'stack-check',
    'campaign',
    'self-test',
    'tolerance',
    'export',
    'lessons',
  ],
  // An entry point directly in src/ is a layer too; cli.ts and testing.ts share theirs with a folder.
  apps: ['serve', 'client', 'web', 'server', 'library', 'testing', 'index', 'cli'],
};

export const layers: readonly string[] = Object.values(groups).flat();

export function groupOf(layer: string): string | undefined {
  return Object.keys(groups).find((group) => groups[group]?.includes(layer));
}

/** Layers that may import only some of those below them. */
const restricted: ReadonlyMap<string, readonly string[]> = new Map([
  // Published on its own as swarmlab/raft.
  ['raft', []],
  // Managers and agents know each other only by the messages of model/.
  ['agent', ['sim', 'raft', 'model', 'text', 'container', 'store']],
  // The docker command speaks to an engine only, as the real one does.
  ['docker', ['sim', 'model', 'text', 'engine']],
  // The interpreter knows nothing of Swarm. It needs engine/ for fibers.
  ['bash', ['model', 'text', 'engine', 'base']],
]);

/** Files that every layer may import. */
const shared: readonly string[] = ['src/simulation/sim/assert.ts', 'package.json'];

/** The packages that layers below base/ may import, and which layers may. */
const corePackages: ReadonlyMap<string, readonly string[]> = new Map([
  // Managers edit records in drafts.
  ['immer', ['store', 'manager']],
  ['seedrandom', ['sim']],
  ['@noble/hashes/sha2.js', ['sim', 'model']],
  ['@noble/hashes/utils.js', ['sim', 'model']],
  ['fflate/browser', ['text']],
  ['get-east-asian-width', ['text']],
  // Compose files.
  ['yaml', ['docker']],
]);

export function layerOf(path: string): string {
  const [, group = '', layer] = path.split('/');
  if (layer === undefined) return group.replace(/\.ts$/, '');
  return groupOf(layer) === group ? layer : `${group}/${layer}`;
}

/** The imports of a source that break the rule. */
export function layerViolations({ path, text }: Source): Violation[] {
  const layer = layerOf(path);
  const level = layers.indexOf(layer);
  if (level < 0) return [{ path, line: 1, what: `${layer} is not a layer` }];
  return importsOf(text).flatMap(({ specifier, line }) => {
    const what = specifier.startsWith('.')
      ? whyForbidden(layer, posix.join(posix.dirname(path), specifier))
      : level < layers.indexOf('base') && corePackages.get(specifier)?.includes(layer) !== true
        ? `${layer} may not import ${specifier}`
        : undefined;
    return what === undefined ? [] : [{ path, line, what }];
  });
}

function whyForbidden(layer: string, target: string): string | undefined {
  if (shared.includes(target)) return undefined;
  if (!target.startsWith('src/')) return `${layer} imports ${target}, which is not in src`;
  const other = layerOf(target);
  if (other === layer) return undefined;
  const allowed = restricted.get(layer);
  if (allowed !== undefined) return allowed.includes(other) ? undefined : `${layer} may not import ${other}`;
  const level = layers.indexOf(other);
  if (level < 0) return `${other} is not a layer`;
  return level < layers.indexOf(layer) ? undefined : `${layer} may not import ${other}, a layer above it`;
}
