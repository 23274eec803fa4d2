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

/** The rows by kind. The first match wins, so that `postgres-exporter` does not count as a database. */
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

/** The tag that gives the server's version: the image's own tag, or the tag of the image that it is built on. */
export function serverTag({ entrypointOf }: Build, tag: string): string {
  return entrypointOf === undefined ? tag : (entrypointOf.tag.exec(tag)?.[0] ?? 'unknown');
}

const dataFiles: ReadonlySet<string> = new Set(
  [...builds.values()].flatMap(({ dataFile }) => dataFile ?? []),
);

/** Whether a file of a volume is the marker that a database creates at its first start, and so not user data. */
export function isInitialFile(path: string, text: string): boolean {
  return dataFiles.has(path.slice(path.lastIndexOf('/') + 1)) && /^[\d. ]*$/.test(text);
}

/** The row of an image. Empty for an unknown one. */
export function rowOfImage(image: string): Partial<ImageKind> {
  return knownImages.get(kindOf(parseImage(image).path) ?? '') ?? {};
}

/** The value of the first matching option in `settings`. @param options space-separated flags and variables */
export function optionValue(settings: string, options: string): string | undefined {
  const names = options.replaceAll('.', '\\.').replaceAll(' ', '|');
  return new RegExp(`(?:^|[\\s"'])(?:${names})[= ]["']?([^\\s"';]*)`).exec(settings)?.[1];
}

/** The data directories of an image of a kind, unless its options move them. Undefined if they are not known. */
export function dataDirectories(
  row: Partial<ImageKind> | undefined,
  repository: string,
  tag: string,
): readonly string[] | undefined {
  const [, paths] = row?.dataOf?.find(([image]) => image.test(`${repository}:${tag}`)) ?? [];
  if (paths !== undefined || row?.data === undefined || row.data.length === 0) return paths ?? row?.data;
  // Other builds of a program may keep its data elsewhere.
  const mayDiffer = repackagers.test(repository) || (row.isDatabase && !upstreamPublishers.test(repository));
  return mayDiffer ? undefined : row.data;
}

/** Whether a path is a directory, or is below it. */
export function isIn(path: string, directory: string): boolean {
  return `${path}/`.startsWith(`${directory.replace(/\/+$/, '')}/`);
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
