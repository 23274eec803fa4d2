// Searches a folder for the files that define services.

import { parseDocument } from 'yaml';
import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { isRecord } from '../../../simulation/model/is-record.ts';
import { yamlPath } from './file-names.ts';
import type { ProjectFolder } from './folder.ts';

export interface FoundFile {
  /** Relative to the project's folder, with `/` as the separator. */
  readonly path: string;
  readonly services: readonly string[];
  /** The services that have no `image` in this file. */
  readonly partial: readonly string[];
  /** Whether a service in `partial` has `build:`, which only Docker Compose supports. */
  readonly needsBuild: boolean;
  /** Whether a service has `deploy:`. */
  readonly isForSwarm: boolean;
  /**
   * The names of the file's Traefik routers. A name with a variable can differ between stacks, so it includes the rule.
   */
  readonly routers: readonly string[];
  /** Whether the file runs a Traefik version that cannot read the labels of most other files. */
  readonly missesLabels: boolean;
  /** Whether a service has `container_name:`, which only Docker Compose takes. */
  readonly namesContainers: boolean;
  /** `own`: the keys of the networks that Docker prefixes with the stack name. `external`: the external names. */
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

/** A pattern for the image of the Traefik generation whose labels fewer files use. Undefined for a tie. */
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

/**
 * Returns the file's summary, or nothing if it is not a stack file: other tools have a key `services` too. A stack file
 * with invalid YAML is included, so that its error is reported.
 */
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
