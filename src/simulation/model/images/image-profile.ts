// Behaviour profiles of images: startup and stop times, data directories, and who may write there. A profile
// combines what is known about the image with the user's settings. An unknown image gets the defaults.

import { formatDuration, parseDuration } from '../duration.ts';
import { attempt, ParseFailure } from '../failure.ts';
import type { ContainerSpec, HealthCheck } from '../spec.ts';
import { parseImage } from './image.ts';
import {
  type Build,
  buildOf,
  dataDirectories,
  type ImageKind,
  kindOf,
  knownImages,
  upstreamPublishers,
  type Writer,
} from './known-images.ts';

/** What the user's settings and repository say about an image. */
export interface ImageSettings {
  /** The time from the start of the program to its first response, such as `12s`. */
  readonly respondsAfter?: string;
  /** The time from the stop signal to the exit, or `ignores` if the program has to be killed. */
  readonly stopsIn?: string;
  /** The exit code after the stop signal. Default: 0. */
  readonly stopCode?: number;
  /** The memory that the program uses, such as `900m`. */
  readonly memory?: string;
  /** The directories with persistent data. Empty for a stateless image. */
  readonly data?: readonly string[];
  /** How many processes may use the data at the same time. */
  readonly writer?: Writer;
  /** Whether the image has a `HEALTHCHECK`. */
  readonly hasHealthCheck?: boolean;
  /** Whether every new release of the image starts. Default: true for well-known images. */
  readonly releasesWork?: boolean;
  /** Whether the program waits for a database that is down when it starts. Default: it exits. */
  readonly retriesConnections?: boolean;
  /** Its commands and health checks count as working, so that the trials can show what their failure hides. */
  readonly alwaysWorks?: true;
  /** Set if `hasHealthCheck` is only implied by the stack file. */
  readonly isHealthCheckImplied?: true;
  /** The health check in the stack file kills a container that has not responded after this time. */
  readonly respondsWithin?: string;
  /** The image from which its Dockerfile starts. */
  readonly base?: string;
  /** The programs that the `ENTRYPOINT` and the `CMD` of its Dockerfile start, without their directories. */
  readonly programs?: readonly string[];
}

export interface ImageProfile {
  /** The data directories. Undefined if unknown: then every writable mount may hold data. */
  readonly data: readonly string[] | undefined;
  readonly writer: Writer;
  /** The file or directory of its SQLite database, or of a similar one. `/` if it may be in any mount. */
  readonly embeddedDatabase?: string | undefined;
  readonly isProxy: boolean;
  readonly respondsAfter: string;
  readonly stopsIn: string;
  /** Whether `data` is copied from the original image, although this is another publisher's build. */
  readonly isDataGuessed: boolean;
  /** The image has the name of a well-known one, but another publisher. */
  readonly isRebuilt: boolean;
  readonly isDatabase: boolean;
  /** Whether the program has the only copy of its data. */
  readonly needsVolume: boolean;
  /** Several replicas form a cluster that replicates their data. */
  readonly isClustered: boolean;
  /** Whether the image has a `HEALTHCHECK`. Undefined if unknown: then it is simulated without one. */
  readonly hasHealthCheck: boolean | undefined;
  /** The `HEALTHCHECK` that its simulated containers have, from the table. */
  readonly healthCheck: HealthCheck | undefined;
  /** The image's entry in the table, or the entry of the server that it is built on. */
  readonly build: Build | undefined;
  /** The name of the image's row, such as `postgres`. Undefined for an unknown image. */
  readonly kind: string | undefined;
  readonly releasesWork: boolean;
  /** The values that are not guessed. */
  readonly stated: ImageSettings;
}

const defaultTimes = { respondsAfter: '5s', stopsIn: '1s' };

/** A program that responds after this time loses no more requests than any other replacement. */
export const immediateStartup = '1s';

/** Builds the profile of an image. @param ownKind the image's row in the table, if its name does not show it */
export function profileOf(image: string, stated: ImageSettings = {}, ownKind?: string): ImageProfile {
  const base = originOf(stated.base ?? image);
  const named = originOf(image, ownKind);
  // An image named `nginx-proxy` that is built on nginx is the user's own nginx, not the proxy of that name.
  const ofImage = named.kind === 'nginx-proxy' && base.kind === 'nginx' ? originOf(image, 'nginx') : named;
  // An image that is built on a server is that server. One that is built on a runtime can be anything.
  const origin =
    ofImage.row === undefined && base.row?.writer !== undefined && !base.row.isProxy ? base : ofImage;
  const { repository, kind, row, build } = origin;
  const program = row ?? (runsServerOf(base, stated) ? base.row : undefined);
  const implied = stated.respondsWithin !== undefined && { respondsAfter: half(stated.respondsWithin) };
  const { respondsAfter, stopsIn } = { ...defaultTimes, ...program, ...implied, ...stated };
  const usual = dataDirectories(row, repository, origin.tag);
  const data = stated.data ?? usual;
  const writer = stated.writer ?? (usual?.length === 0 ? undefined : row?.writer) ?? 'any';
  const isDurable = row?.isDatabase === true || row?.needsVolume === true;
  const isRebuilt = row !== undefined && !upstreamPublishers.test(repository);
  const inheritsCheck = base.build?.healthCheck !== undefined;
  return {
    respondsAfter,
    stopsIn,
    data,
    isDataGuessed: isRebuilt && (isDurable || writer !== 'any') && data === row.data,
    isRebuilt,
    writer,
    needsVolume: isDurable && data?.length !== 0,
    isDatabase: row?.isDatabase === true && data?.length !== 0,
    isClustered: row?.isClustered === true,
    isProxy: row?.isProxy === true,
    hasHealthCheck: stated.hasHealthCheck ?? (inheritsCheck || isOfficial(base) ? inheritsCheck : undefined),
    healthCheck: ofImage.build?.healthCheck,
    build,
    kind,
    releasesWork: stated.releasesWork ?? ((row ?? build) !== undefined && stated.base === undefined),
    stated,
  };
}

/**
 * Whether a Dockerfile leaves the server of its base image as the program, as one that copies pages into
 * nginx does.
 */
function runsServerOf({ build }: Origin, { programs = [] }: ImageSettings): boolean {
  const servers = [build?.entrypoint?.[0], build?.cmd?.[0]].flatMap((path) => path?.split('/').at(-1) ?? []);
  return servers.length > 0 && !build?.runsCommand && programs.every((program) => servers.includes(program));
}

function half(duration: string): string {
  return formatDuration(Math.floor(parseDuration(duration) / 2));
}

/** The row of a profile in the table. Empty for an unknown image. */
export function rowOf({ kind = '' }: ImageProfile): Partial<ImageKind> {
  return knownImages.get(kind) ?? {};
}

/** Whether a container mounts a file that may replace its options. */
export function hasSettingsFile(profile: ImageProfile, { mounts, configs, secrets }: ContainerSpec): boolean {
  return [...mounts, ...configs, ...secrets].some(({ target }) => rowOf(profile).settingsFile?.test(target));
}

/** The values of one column across all rows of the table. */
export function columnOf<Key extends keyof ImageKind>(key: Key): readonly NonNullable<ImageKind[Key]>[] {
  return [...knownImages.values()].map((row) => row[key]).filter((value) => value !== undefined);
}

/** The row and the build of an image in the table of well-known images. */
interface Origin {
  readonly repository: string;
  /** Empty if the reference has only a digest. */
  readonly tag: string;
  readonly kind: string | undefined;
  readonly row: ImageKind | undefined;
  readonly build: Build | undefined;
}

function originOf(image: string, ownKind?: string): Origin {
  const parsed = attempt(ParseFailure, () => parseImage(image));
  const repository = parsed?.path ?? image;
  const kind = ownKind ?? kindOf(repository);
  const tag = parsed?.tag ?? (parsed?.digest === undefined ? 'latest' : '');
  return { repository, tag, kind, row: knownImages.get(kind ?? ''), build: parsed && buildOf(image) };
}

/** Docker's official images have no `HEALTHCHECK`. A local image such as `api` is also below `library/`. */
function isOfficial({ repository, row, build }: Origin): boolean {
  return repository.startsWith('library/') && (row ?? build) !== undefined;
}
