// Finds the configuration files that each proxy of a project mounts or copies into its image, and passes them
// to the reader for nginx, Caddy or Traefik. The project loader keeps only the result (see types.ts).

import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { isExternal } from '../../../simulation/docker/compose/convert/namespace.ts';
import { mappingsAt, pairsAt, stringAt, stringsAt } from '../../../simulation/docker/compose/read.ts';
import type { Mapping } from '../../../simulation/docker/compose/value.ts';
import { attempt } from '../../../simulation/model/failure.ts';
import { profileOf } from '../../../simulation/model/images/image-profile.ts';
import { isIn } from '../../../simulation/model/images/known-images.ts';
import { placeholder } from '../../io/hiding/rules.ts';
import type { FileTree } from '../load/file-tree.ts';
import type { OpenStack } from '../load/stack-file.ts';
import { wordOf } from '../load/variables.ts';
import { readCaddyfile } from './caddy/read.ts';
import { copiedFiles } from './copied.ts';
import { type Format, formatOf, mayHaveRoutes } from './formats.ts';
import type { MountedFile, MountedFiles } from './mounted.ts';
import { readNginx } from './nginx/read.ts';
import { readTraefik } from './traefik.ts';
import { type MountedTexts, type ProxyFiles, type ReaderInput, type Reading, unreadFile } from './types.ts';

const maxBytes = 1_000_000;

/** Returns an entry for each proxy with configuration files, under the service's name in the stack file. */
export function readProxyFiles(
  mounted: MountedFiles,
  stack: OpenStack,
  all: readonly OpenStack[],
): readonly (readonly [string, ProxyFiles])[] {
  const names = all.flatMap(({ stack, config }) =>
    [...config.services.keys()].flatMap((key) => [key, `${stack}_${key}`]),
  );
  return [...stack.config.services].flatMap(([key, service]) => {
    const image = stringAt(service, 'image');
    const profile = profileOf(image, new Map(stack.builds).get(image));
    const format = formatOf(image, profile);
    if (format === undefined) return [];
    const targets = mountsOf(service, stack, mounted).map(({ target }) => target);
    const mounts = mountsOf(service, stack, mounted).filter(({ target }) => mayHaveRoutes(format, target));
    const builtIn = builtInTexts(mounted.tree, stack, image, format).filter(([path]) =>
      mounts.every(({ target }) => !isIn(path, target)),
    );
    if (mounts.length + builtIn.length === 0) return [];
    const texts = mounts.flatMap(({ source, file, target }): readonly Entry[] => {
      if (source === '/dev/null') return [[target, '']];
      const entries = file === undefined ? [] : textsAt(mounted.tree, file.path, target, format);
      return entries.length > 0 ? entries : [[target, undefined]];
    });
    // The mounts whose content is only assumed, from a project file of the same name.
    const copies = mounts.flatMap(({ source, file }) =>
      file?.original ? [[source, file.original] as const] : [],
    );
    const isOfficial = officialImage.test(image) && !new Map(stack.builds).has(image);
    const input = inputOf(new Map([...builtIn, ...texts]), service, isOfficial);
    const { mistake, ...files } = readSettingsFiles(format, input, targets, names);
    // Report an error in the files as a refusal to start only if the proxy is sure to read exactly these files.
    const readsTheseFiles = isOfficial && copies.length === 0 && hasDefaultStartup(service, format, targets);
    const faultyMount = readsTheseFiles && mistake && mountContaining(mistake.place, mounts);
    const refusal = faultyMount && mistake && { ...mistake, target: faultyMount };
    return [[key, { ...files, ...(refusal && { refusal }), ...(copies.length > 0 && { copies }) }] as const];
  });
}

export const officialImage = /^(?:docker\.io\/)?(?:library\/)?(?:nginx|caddy|traefik)(?:[:@]|$)/;

/** Whether nothing can change the files before the proxy reads them, and all its variables are known. */
function hasDefaultStartup(service: Mapping, format: Format, targets: readonly string[]): boolean {
  const hasCommand = stringsAt(service, 'command').length > 0 && format !== 'traefik';
  const hasUnknownValue = pairsAt(service, 'environment').some(([, value]) => value === placeholder);
  const isScripted = targets.some((target) => target.startsWith('/docker-entrypoint'));
  const hasEntrypointOrEnvFile = ['entrypoint', 'env_file'].some((key) => stringsAt(service, key).length > 0);
  return !hasCommand && !hasUnknownValue && !isScripted && !hasEntrypointOrEnvFile;
}

/**
 * The target of the mount that contains `place`. Undefined for a file that is generated from a template: its
 * variables may be set elsewhere, so an error in it is not certain.
 */
function mountContaining(place: string, mounts: readonly Mount[]): string | undefined {
  return mounts.find(({ target }) => isIn(place.replace(/:\d+$/, ''), target))?.target;
}

interface Mount {
  /** A path on the first manager, unless the content is in a volume or an external object. */
  readonly source: string;
  readonly target: string;
  readonly file: MountedFile | undefined;
}

function mountsOf(service: Mapping, { config }: OpenStack, mounted: MountedFiles): readonly Mount[] {
  const objects = (kind: 'configs' | 'secrets', base: string) =>
    mappingsAt(service, kind).map((reference) => {
      const name = stringAt(reference, 'source');
      const target = stringAt(reference, 'target') || name;
      const object = config[kind].get(name) ?? new Map();
      const source = stringAt(object, 'file');
      return {
        source,
        target: target.startsWith('/') ? target : `${base}/${target}`,
        file: isExternal(object)
          ? mounted.ofConfig(stringAt(object, 'name') || name)
          : mounted.atPath(source),
      };
    });
  const volumes = mappingsAt(service, 'volumes').map((mount) => ({
    source: stringAt(mount, 'source'),
    target: stringAt(mount, 'target').replace(/\/+$/, ''),
    file: mounted.atPath(stringAt(mount, 'source')),
  }));
  return [...volumes, ...objects('configs', ''), ...objects('secrets', '/run/secrets')];
}

type Entry = readonly [target: string, text: string | undefined];

/**
 * The files that the Dockerfile copies into the image. Except for Traefik, they are ignored unless they
 * forward requests. If a Dockerfile command may edit one of them, all are returned without their text.
 */
function builtInTexts(tree: FileTree, stack: OpenStack, image: string, format: Format): readonly Entry[] {
  const files = copiedFiles(tree, stack, image);
  const texts = files.flatMap(({ path, target }) => textsAt(tree, path, target, format));
  const passes = texts.some(([, text = '']) => /^[^#\n]*(?:_pass|reverse_proxy|php_fastcgi)\s/m.test(text));
  if (!passes && format !== 'traefik') return [];
  return files.some(({ isEdited }) => isEdited) ? texts.map(([path]) => [path, undefined]) : texts;
}

function textsAt(
  tree: FileTree,
  path: string,
  target: string,
  format: Format,
  mayBeFolder = true,
): readonly Entry[] {
  if (!mayHaveRoutes(format, target)) return [];
  const stat = tree.stat(path);
  if (stat?.kind === 'folder' && mayBeFolder)
    return tree
      .entries(path)
      .toSorted((a, b) => (a.name < b.name ? -1 : 1))
      .flatMap(({ name, isFolder }) =>
        textsAt(tree, tree.join(path, name), `${target}/${name}`, format, isFolder),
      );
  const isReadable = stat?.kind === 'file' && stat.size <= maxBytes;
  return [[target, isReadable ? attempt(ScenarioFailure, () => tree.read(path, path)) : undefined]];
}

function inputOf(texts: MountedTexts, service: Mapping, isOfficial: boolean): ReaderInput {
  // Give each unset variable a placeholder of its own, so that two of them do not produce the same site name.
  const env = new Map(
    pairsAt(service, 'environment').map(([name, value]) => [
      name,
      value === placeholder ? wordOf(name) : value,
    ]),
  );
  const argv = [...stringsAt(service, 'entrypoint'), ...stringsAt(service, 'command')];
  return { texts, env, argv, isOfficial };
}

/** @param names the host names of all services */
export function readSettingsFiles(
  format: Format,
  input: ReaderInput,
  targets: readonly string[],
  names: readonly string[],
): Reading {
  const { texts, argv, env } = input;
  switch (format) {
    case 'nginx':
      return readNginx(input, targets);
    case 'caddy':
      return readCaddyfile(input);
    case 'traefik':
      return readTraefik(texts, { argv, env: [...env].map((pair) => pair.join('=')) });
    case 'other':
      return mentionedServices(texts, names);
  }
}

/** A name after a scheme, before a port, or as the value of a key such as `host`. */
const hostMention =
  /:\/\/(?:[^\s/@]*@)?([\w.-]+)|(?<![\w.-])([\w.-]+):\d|(?:host|address)"?\s*[:=][ "']*([\w.-]+)(?![\w.-]*:\/)/gi;

/**
 * For a proxy without a reader: finds the services that its files mention as hosts. Only service names are
 * returned, so that no secret in the files can leak.
 */
function mentionedServices(texts: MountedTexts, names: readonly string[]): ProxyFiles {
  const content = [...texts.values()].join('\n').replace(/^[ \t]*#.*/gm, '');
  const mentioned = Array.from(content.matchAll(hostMention), ([, ...groups]) =>
    groups.join('').replace(/^tasks\./, ''),
  );
  const [absent] = [...texts].find(([, text]) => text === undefined) ?? [];
  return {
    hosts: [...new Set(names)].filter((name) => mentioned.includes(name)),
    unread: absent === undefined ? 'it is not one of the simulated proxies' : unreadFile(absent),
  };
}
