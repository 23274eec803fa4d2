// Searches a folder for the files that define services.

import { parseDocument } from 'yaml';
import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { compareNames } from '../../../lab/base/name-order.ts';
import { isRecord } from '../../../simulation/model/is-record.ts';
import type { FileTree } from './file-tree.ts';

export interface FoundFile {
  /** Below the folder, with `/`. */
  readonly path: string;
  readonly services: readonly string[];
  /** Those for which it has no image. */
  readonly partial: readonly string[];
  /** Whether one of those is built, which only Docker Compose does. */
  readonly needsBuild: boolean;
  /** Whether a service has `deploy:`. */
  readonly isForSwarm: boolean;
}

const limits = { entries: 20_000, files: 200, bytes: 1_000_000, allBytes: 50_000_000 };

const skipped = /^\.(?!docker|deploy|swarm)|^(?:node_modules|vendor|venv|__pycache__|target|dist)$/;

/**
 * Links to folders are not followed.
 * @throws ScenarioFailure if the folder is too large
 */
export function findStackFiles(tree: FileTree, root: string): readonly FoundFile[] {
  const found: FoundFile[] = [];
  const folders = [''];
  let [entries, bytes] = [0, 0];
  for (const folder of folders)
    for (const entry of tree.entries(tree.join(root, folder))) {
      entries += 1;
      if (entries > limits.entries || bytes > limits.allBytes || found.length > limits.files)
        throw new ScenarioFailure(
          'the folder is too large to search: name a smaller one, or list its stacks under stacks: in swarmlab.yml',
        );
      const path = folder === '' ? entry.name : `${folder}/${entry.name}`;
      if (skipped.test(entry.name)) continue;
      if (entry.isFolder) folders.push(path);
      const stats = /\.ya?ml$/i.test(path) ? tree.stat(tree.join(root, path)) : undefined;
      if (stats?.kind !== 'file' || stats.size > limits.bytes) continue;
      bytes += stats.size;
      found.push(...summaryOf(path, tree.read(tree.join(root, path), path)));
    }
  return found.sort((a, b) => compareNames(a.path, b.path));
}

const serviceKeys = [
  'image',
  'build',
  'deploy',
  'environment',
  'env_file',
  'ports',
  'volumes',
  'networks',
  'command',
  'healthcheck',
  'secrets',
  'configs',
  'labels',
  'logging',
];

/** Other tools have a key `services` too. A stack file with broken YAML counts, so that its mistake is reported. */
function summaryOf(path: string, text: string): readonly FoundFile[] {
  if (!/^["']?services["']?\s*:/m.test(text)) return [];
  const content = contentOf(text);
  if (!isRecord(content))
    return /\bimage:/.test(text)
      ? [{ path, services: [], partial: [], needsBuild: false, isForSwarm: true }]
      : [];
  const definitions = isRecord(content.services) ? content.services : {};
  const has = (name: string, key: string): boolean => isRecord(definitions[name]) && key in definitions[name];
  const services = Object.keys(definitions);
  if (!services.some((name) => serviceKeys.some((key) => has(name, key)))) return [];
  const partial = services.filter((name) => !has(name, 'image'));
  return [
    {
      path,
      services,
      partial,
      needsBuild: partial.some((name) => has(name, 'build')),
      isForSwarm: services.some((name) => has(name, 'deploy')),
    },
  ];
}

function contentOf(text: string): unknown {
  try {
    const document = parseDocument(text, { merge: true, uniqueKeys: false, logLevel: 'silent' });
    return document.errors.length > 0 ? undefined : document.toJS();
  } catch {
    return undefined;
  }
}
