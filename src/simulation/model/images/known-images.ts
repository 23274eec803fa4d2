// Looks images up in the table of well-known images, which the containers and the stack check both read.

import { applications } from '../image-table/applications.ts';
import { baseBuilds } from '../image-table/base.ts';
import { databases } from '../image-table/databases.ts';
import { operations } from '../image-table/operations.ts';
import { queues } from '../image-table/queues.ts';
import type { Build, ImageKind } from '../image-table/row.ts';
import { webServers } from '../image-table/web.ts';
import { parseImage } from './image.ts';

export type {
  BaseImage,
  Build,
  DataLock,
  DataVersions,
  ImageKind,
  RefusalRule,
  Writer,
} from '../image-table/row.ts';

/** By kind. The first match wins, so that `postgres-exporter` is no database. */
export const knownImages: ReadonlyMap<string, ImageKind> = new Map(
  [operations, webServers, databases, queues, applications].flatMap((rows) => Object.entries(rows)),
);

/** The publishers of the original images. */
export const upstreamPublishers =
  /^(?:library|percona|mysql|mongodb|mssql|clickhouse|redis|valkey|grafana|prom|prometheus|portainer|jenkins|gitlab|hashicorp|vaultwarden|elasticsearch|opensearchproject|cockroachdb|coreos|minio|keycloak)\//;
/** Publishers whose builds have their own layout of directories. */
const repackagers = /(?:^|\/)(?:bitnami\w*|linuxserver)\//;
/** Options that tell a member of any of these clusters where the others are. */
export const peerOptions =
  /cluster|seed|peer|route|discovery|join|quorum|voter|servers|zookeeper|connect|cookie|wsrep|replset|sentinel|master|bootstrap|patroni|partner|tasks\.|\.\.\./i;

const builds: ReadonlyMap<string, Build> = new Map(
  [baseBuilds, ...[...knownImages.values()].map((kind) => kind.builds ?? {})].flatMap(Object.entries),
);

/**
 * What is known about the repository and tag of an image, on any registry: a mirror has the same paths.
 * @throws ParseFailure if the text is not an image reference
 */
export function buildOf(image: string): Build | undefined {
  const { path, tag = '' } = parseImage(image);
  return buildAt(path, tag);
}

function buildAt(repository: string, tag: string): Build | undefined {
  const general = builds.get(repository);
  const variant = general?.variants?.find(([tags]) => tags.test(tag));
  const build = variant === undefined ? general : { ...general, ...variant[1] };
  if (build?.entrypointOf === undefined) return build;
  return { ...buildAt(build.entrypointOf.repository, serverTag(build, tag)), ...build };
}

/** The tag that says which version of the server an image has: its own, or that of the image that it is built on. */
export function serverTag({ entrypointOf }: Build, tag: string): string {
  return entrypointOf === undefined ? tag : (entrypointOf.tag.exec(tag)?.[0] ?? 'unknown');
}

const dataFiles: ReadonlySet<string> = new Set(
  [...builds.values()].flatMap(({ dataFile }) => dataFile ?? []),
);

/** Whether a file of a volume is the one that a database creates at its first start, which is none of the user's data. */
export function isInitialFile(path: string, text: string): boolean {
  return dataFiles.has(path.slice(path.lastIndexOf('/') + 1)) && /^[\d. ]*$/.test(text);
}

/** The row of an image. Empty for an unknown one. */
export function rowOfImage(image: string): Partial<ImageKind> {
  return knownImages.get(kindOf(parseImage(image).path) ?? '') ?? {};
}

/** @param options space-separated flags and variables */
export function optionValue(settings: string, options: string): string | undefined {
  const names = options.replaceAll('.', '\\.').replaceAll(' ', '|');
  return new RegExp(`(?:^|[\\s"'])(?:${names})[= ]["']?([^\\s"';]*)`).exec(settings)?.[1];
}

/** The data directories of an image of a kind, unless its options move them. Undefined if they are not known. */
export function dataDirectories(
  known: Partial<ImageKind> | undefined,
  repository: string,
  tag: string,
): readonly string[] | undefined {
  const [, own] = known?.dataOf?.find(([image]) => image.test(`${repository}:${tag}`)) ?? [];
  if (own !== undefined || known?.data === undefined || known.data.length === 0) return own ?? known?.data;
  // Other builds of a program may keep its data elsewhere.
  const mayDiffer =
    repackagers.test(repository) || (known.isDatabase && !upstreamPublishers.test(repository));
  return mayDiffer ? undefined : known.data;
}

export function isIn(path: string, directory: string): boolean {
  return `${path}/`.startsWith(`${directory.replace(/\/$/, '')}/`);
}

const namePatterns = [...knownImages].flatMap(([kind, { names }]) =>
  names.split(' ').map((name) => ({
    kind,
    pattern: new RegExp(`^${name.replaceAll('*', '.*')}$`),
    hasPublisher: name.includes('/'),
  })),
);

/** The kind of a repository, such as `postgres` for `bitnami/postgresql`; undefined if it is not known. */
export function kindOf(repository: string): string | undefined {
  const last = repository.slice(repository.lastIndexOf('/') + 1);
  return namePatterns.find(({ pattern, hasPublisher }) => pattern.test(hasPublisher ? repository : last))
    ?.kind;
}
