// Searches a folder for the files that define services.

import { parseDocument } from 'yaml';
import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { isRecord } from '../../../simulation/model/is-record.ts';
import { yamlPath } from './file-names.ts';
import type { ProjectFolder } from './folder.ts';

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
  /** The names of its Traefik routers. A name with a variable can differ between stacks, so its rule follows it. */
  readonly routers: readonly string[];
  /** Whether it has a Traefik of another generation than the labels of most other files. */
  readonly missesLabels: boolean;
  /** Whether a service has `container_name:`, which only Docker Compose takes. */
  readonly namesContainers: boolean;
  /** The keys of the networks that get the name of its stack, and the names of those that it expects. */
  readonly networks: { readonly own: readonly string[]; readonly external: readonly string[] };
}

const maxFiles = 200;

/** @throws ScenarioFailure if the folder is too large */
export function findStackFiles(folder: ProjectFolder): readonly FoundFile[] {
  const paths = folder.paths.filter((path) => yamlPath.test(path) && !hiddenPath.test(path));
  const unfitProxy = unfitTraefik(paths.map((path) => folder.text(path) ?? ''));
  const found = paths.flatMap((path) => summaryOf(path, folder.text(path) ?? '', unfitProxy));
  if (folder.isTooLarge || found.length > maxFiles)
    throw new ScenarioFailure(
      'the folder is too large to search: name a smaller one, or list its stacks under stacks: in swarmlab.yml',
    );
  return found;
}

/** Traefik 1 and its successors do not read each other's labels. */
const traefik = {
  first: { image: /^[^#\n]*image:.*\btraefik:v?1\b/m, label: /^[^#\n]*traefik\.[\w.-]*frontend\.rule/m },
  later: { image: /^[^#\n]*image:.*\btraefik:v?[2-9]/m, label: /^[^#\n]*traefik\.http\.routers\./m },
};

/** Matches the image of the generation for which fewer services have labels. */
function unfitTraefik(texts: readonly string[]): RegExp | undefined {
  const others = texts.filter((text) => !traefik.first.image.test(text) && !traefik.later.image.test(text));
  const users = (label: RegExp): number => others.filter((text) => label.test(text)).length;
  const lead = users(traefik.later.label) - users(traefik.first.label);
  if (lead === 0) return undefined;
  return lead > 0 ? traefik.first.image : traefik.later.image;
}

const hiddenPath = /(?:^|\/)\.(?!docker|deploy|swarm)/;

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
function summaryOf(path: string, text: string, unfitProxy: RegExp | undefined): readonly FoundFile[] {
  if (!/^["']?services["']?\s*:/m.test(text)) return [];
  const content = contentOf(text);
  const definitions = sectionOf(content, 'services');
  const has = (name: string, key: string): boolean => isRecord(definitions[name]) && key in definitions[name];
  const services = Object.keys(definitions);
  const isStackFile = isRecord(content)
    ? services.some((name) => serviceKeys.some((key) => has(name, key)))
    : /\bimage:/.test(text);
  if (!isStackFile) return [];
  const partial = services.filter((name) => !has(name, 'image'));
  return [
    {
      path,
      services,
      partial,
      needsBuild: partial.some((name) => has(name, 'build')),
      isForSwarm: isRecord(content)
        ? services.some((name) => has(name, 'deploy'))
        : /\b(?:deploy|replicas):/.test(text),
      routers: text.match(/(?<=traefik\.http\.routers\.)(?:[^.\s$]+(?=\.)|[^.\s]+\.rule\b.*)/g) ?? [],
      missesLabels: unfitProxy?.test(text) ?? false,
      namesContainers: /^\s+container_name:/m.test(text),
      networks: networksOf(sectionOf(content, 'networks')),
    },
  ];
}

function sectionOf(parent: unknown, key: string): Readonly<Record<string, unknown>> {
  return isRecord(parent) && isRecord(parent[key]) ? parent[key] : {};
}

function networksOf(section: Readonly<Record<string, unknown>>): FoundFile['networks'] {
  const networks = Object.keys(section).map((key) => {
    const network = sectionOf(section, key);
    return {
      key,
      isExternal: Boolean(network.external),
      name: network.name ?? sectionOf(network, 'external').name,
    };
  });
  return {
    own: networks.filter(({ isExternal, name }) => !isExternal && name === undefined).map(({ key }) => key),
    external: networks.filter(({ isExternal }) => isExternal).map(({ key, name }) => String(name ?? key)),
  };
}

/** Undefined for invalid YAML. */
export function contentOf(text: string): unknown {
  try {
    const document = parseDocument(text, { merge: true, uniqueKeys: false, logLevel: 'silent' });
    return document.errors.length > 0 ? undefined : document.toJS();
  } catch {
    return undefined;
  }
}
