// The columns of the table of well-known images. A row (`ImageKind`) describes a kind of program, such as
// PostgreSQL, from any publisher. Its `builds` describe single repositories, based on their Dockerfiles. The
// *options* of a container are its command and its environment variables, joined by spaces. Patterns such as
// `clusteredWith` are tested on that string.

import { second } from '../duration.ts';
import type { ProductName } from '../proxy/types.ts';
import type { HealthCheck } from '../spec.ts';

/**
 * `single`: one process at a time, or the files are corrupted. `own`: each replica has its own data, like the
 * members of a cluster. `any`: no limit.
 */
export type Writer = 'single' | 'own' | 'any';

/** An image that holds the BusyBox tools and no other programs. `old-alpine` is Alpine up to 3.10. */
export type BaseImage = 'alpine' | 'old-alpine' | 'busybox';

/** Settings with which a server exits at its start. */
export interface RefusalRule {
  readonly reason:
    | 'removed'
    | 'version 1'
    | 'other provider'
    | 'root user'
    | 'unpaired'
    | 'old data directory';
  /** Space-separated settings, of which one is enough: `NAME`, `NAME=VALUE`, `--flag`, or the target of a mount. */
  readonly settings: string;
  /** A variable that makes the server accept the settings. */
  readonly unless?: string;
  /** The tags to which the rule applies. Default: all. An image without a tag has `latest`. */
  readonly tags?: RegExp;
  /** The server accepts the settings if it has data from an earlier run. */
  readonly isOnlyWithoutData?: true;
  /** The server rejects the settings before it reads a settings file, which would otherwise replace them. */
  readonly isCheckedFirst?: true;
}

/** Which versions of a server can open each other's data. The server notes its version in its `dataFile`. */
export interface DataVersions {
  /** Matches the version at the start of a tag. A server with another tag opens any data. */
  readonly pattern: RegExp;
  /** The versions that short tags stand for. */
  readonly aliases?: Readonly<Record<string, string>>;
  /** Space-separated versions, each of which also opens the data of the one before it. */
  readonly upgrades?: string;
  /** After such an upgrade, the earlier version may still open the data. */
  readonly staysCompatible?: true;
  /** The exit code of a server that refuses the data. Default: 1. */
  readonly exitCode?: number;
}

/** A kernel file lock that a server holds, which keeps a second server on the same machine off its data. */
export interface DataLock {
  /** The name of the lock file in the data directory. */
  readonly file: string;
  /** How many seconds after its start the second server gives up. It starts if the lock is released before then. */
  readonly timeout: number;
  /** The exit code of a server that gives up. Default: 1. */
  readonly exitCode?: number;
  /** The options with which the server takes no lock. */
  readonly unless?: RegExp;
}

/** The facts about the images of one repository. */
export interface Build {
  /**
   * The base image whose entrypoint this image keeps. The image inherits all facts of the base that it does not state.
   * `tag` matches the part of the image's own tag that is the tag of the base.
   */
  readonly entrypointOf?: { readonly repository: string; readonly tag: RegExp } | undefined;
  readonly entrypoint?: readonly string[];
  readonly cmd?: readonly string[];
  /** The command is a shell or an interpreter, and is simulated. A server's command is only displayed. */
  readonly runsCommand?: boolean;
  /** A second name of the server's program, which the entrypoint treats like the one in `cmd`. */
  readonly alias?: string;
  readonly contents?: BaseImage;
  /** The TCP ports of `EXPOSE`. */
  readonly ports?: readonly number[];
  /** The TCP ports that its default settings open without `EXPOSE`. */
  readonly otherPorts?: readonly number[];
  /** The directory of its settings. A mount that contains it may change its ports, and what it requires. */
  readonly settingsPath?: string;
  /** The paths of `VOLUME`, sorted. */
  readonly volumes?: readonly string[];
  /** Its `HEALTHCHECK`. The command is only shown: it passes once the program responds. */
  readonly healthCheck?: HealthCheck | undefined;
  /**
   * The line that it logs for a request: `{client}`, `{time}`, `{request}`, `{status}`, `{bytes}` and
   * `{agent}` are filled in.
   */
  readonly requestLog?: string | undefined;
  /** Set for an image registry: the directory below which it keeps its tags. */
  readonly repositories?: string;
  /** Space-separated `NAME` or `NAME=VALUE`. Without data from an earlier run, it exits unless one of them is set. */
  readonly requires?: string | undefined;
  /** The server needs one of the variables in `requires` even if it has data. */
  readonly requiresAlways?: true;
  /** A mount at such a path may have a backup, which the server restores without `requires`. */
  readonly backupPath?: RegExp;
  /**
   * Space-separated variables that the entrypoint reads from the file in `NAME_FILE`, at every start. It exits if that
   * file is missing, or if `NAME` is set too.
   */
  readonly fileVariables?: string | undefined;
  /** Set for an older entrypoint, which reads the `NAME_FILE` files only if the server has no data. */
  readonly readsFilesOnce?: true;
  /** A file that the server creates in its data directory at its first start. */
  readonly dataFile?: string;
  readonly dataVersions?: DataVersions;
  readonly lock?: DataLock;
  readonly refuses?: readonly RefusalRule[] | undefined;
  /** Overrides `persistsWith` of the row. */
  readonly persistsWith?: RegExp;
  /**
   * The program that can test the server's port in a health check. `bash or nc` is for an image with a Debian variant,
   * which has bash, and an Alpine variant, which has nc.
   */
  readonly healthTool?: 'bash' | 'nc' | 'bash or nc' | undefined;
  /** A health check command that is better than a port test. `{port}` is filled in. */
  readonly healthCommand?: string;
  /** Overrides for some tags. The first match wins. */
  readonly variants?: readonly (readonly [tag: RegExp, build: Build])[];
}

export interface ImageKind {
  /**
   * Space-separated patterns for the last part of the repository, or for all of it if they contain a slash.
   * `*` is a wildcard.
   */
  readonly names: string;
  /**
   * The Dockerfiles and documentation that the row was compared with, as paths on GitHub or URLs. Images of other
   * publishers match only by their name.
   */
  readonly sources: readonly [string, ...string[]];
  /**
   * The time until the program responds, taken from the slowest third of the observed times. No source states
   * it. Default: the time of an unknown image.
   */
  readonly respondsAfter?: string;
  readonly stopsIn?: string;

  /** The data directories. Empty for a stateless image, absent if they vary. */
  readonly data?: readonly string[];
  /**
   * The directory of the program's SQLite or similar embedded database. Only this directory needs a single
   * writer. Other mounts may hold data too.
   */
  readonly embeddedDatabase?: string;
  /** The options with which the program uses a database server instead. A value may be a variable's placeholder. */
  readonly databaseServerWith?: RegExp;
  /** Set if each data directory needs a mount. Otherwise the directories are alternatives. */
  readonly needsAllData?: true;
  /** Space-separated flags and variables that move the data directory. */
  readonly dataOptions?: string;
  /** The data directories of some publishers and versions, by a pattern for `repository:tag`. The first match wins. */
  readonly dataOf?: readonly (readonly [image: RegExp, data: readonly string[]])[];
  /** An option that selects other data directories without naming them, and those directories, which may be none. */
  readonly dataWith?: readonly [option: RegExp, data: readonly string[]];
  /** The options with which the program stores its data in a server, or only forwards. Its mounts may still matter. */
  readonly statelessWith?: RegExp;
  /** The options with which the program needs no volume, although only one replica may run. */
  readonly storedElsewhereWith?: RegExp;
  /** The options that make a cache or an in-memory broker keep its data. */
  readonly persistsWith?: RegExp;
  /** The program stores its data under its hostname, unless this option gives it a fixed name. */
  readonly namedByHostUnless?: RegExp;
  /** No settings file can move its data directory. */
  readonly hasFixedData?: true;
  /** The program has data, but never writes to its settings files. */
  readonly hasReadOnlySettings?: true;
  /** A mount at such a path shows that an unknown image contains this server. */
  readonly recognizedBy?: RegExp;
  /** A mount at this path holds settings, also in an unknown image. */
  readonly settingsDirectory?: string;
  readonly writer?: Writer;
  readonly isDatabase?: true;
  /** The program has the only copy of its data. This is implied for a database. */
  readonly needsVolume?: true;

  /** Several replicas form a cluster that replicates their data. */
  readonly isClustered?: true;
  /** Its JVM runs with `-XX:+AlwaysPreTouch`, so it takes its whole initial heap at startup. */
  readonly touchesHeap?: true;
  /** The options that make a single server a member of a cluster. */
  readonly clusteredWith?: RegExp;
  /** The options that keep a server from forming a cluster. */
  readonly aloneWith?: RegExp;
  /** The options with which it only follows another server. */
  readonly followerWith?: RegExp;
  /** Space-separated flags and variables that give the name of its cluster. */
  readonly clusterOptions?: string;
  /** What its cluster is called, if its options match the pattern. Default: `KIND cluster`. */
  readonly clusterType?: readonly [options: RegExp, type: string];

  /** Space-separated patterns for the programs that start the server. `*` is a wildcard. */
  readonly serverPrograms?: string;
  /** Like `serverPrograms`, for the image's other programs, which keep no data. */
  readonly tools?: string;
  /** Like `serverPrograms`, for tools that do their work and exit. */
  readonly oneOffTools?: string;
  /** The program is only a client of other servers if its options match `options` and not `unless`. */
  readonly clientWith?: readonly [options: RegExp, unless?: RegExp];
  /** The options with which the program uses the swarm's API, which only a manager's socket serves. */
  readonly needsManager?: { readonly when: RegExp; readonly unless: RegExp };
  /** The program starts the services that have this label as jobs. */
  readonly jobLabel?: string;

  readonly isProxy?: true;
  /** How a service asks this proxy for requests. The patterns match its labels and variables, one per line. */
  readonly routes?: {
    readonly by: RegExp;
    readonly unless?: RegExp;
    readonly port?: RegExp;
    /** `hosts` and `paths` each capture a list. */
    readonly hosts?: RegExp;
    readonly paths?: RegExp;
  };
  /**
   * Another image is a build of this proxy if its options match, or if its name does and it mounts the Docker
   * socket.
   */
  readonly customBuild?: { readonly options: RegExp; readonly name: RegExp };
  /** The simulated proxy (proxy/products.ts), by a pattern for the tag. The first match wins. */
  readonly products?: readonly (readonly [tag: RegExp, product: ProductName])[];
  /** The tags that insist on one version of the Engine API. */
  readonly fixedApi?: { readonly tags: RegExp; readonly version: string };
  /** A mount at such a path may replace its options. */
  readonly settingsFile?: RegExp;
  /** Its clients work without this program, which monitors, administers, notifies, converts documents or caches. */
  readonly isOptional?: true;

  /** By the path of the repository, such as `library/nginx`. */
  readonly builds?: Readonly<Record<string, Build>>;
}

export type Rows = Readonly<Record<string, ImageKind>>;

export const member = { writer: 'own', isClustered: true } as const;
export const durableMember = { ...member, needsVolume: true } as const;
export const withBashOrNc = { healthTool: 'bash or nc' } as const;
export const usualEntrypoint = ['docker-entrypoint.sh'];
export const commonLog = '{client} - - [{time}] "{request}" {status} {bytes}';

/** The entrypoint scripts of `bash`, `node` and `php` only run their arguments, so they are left out. */
export function runs(...cmd: string[]): Build {
  return { cmd, runsCommand: true };
}

/** An entry of `dataOf` for Bitnami's build. */
export function bitnami(name: string): readonly [RegExp, readonly string[]] {
  return [new RegExp(`(?:^|/)bitnami\\w*/${name}\\b`), [`/bitnami/${name}/data`]];
}

/**
 * @param command a string for the shell form
 * @param settings durations are in seconds. An absent setting has docker's default.
 */
export function healthCheck(
  command: string | readonly string[],
  settings: Partial<Omit<HealthCheck, 'test' | 'startInterval'>> = {},
): HealthCheck {
  const { interval = 0, timeout = 0, startPeriod = 0, retries = 0 } = settings;
  return {
    test: typeof command === 'string' ? ['CMD-SHELL', command] : ['CMD', ...command],
    interval: interval * second,
    timeout: timeout * second,
    retries,
    startPeriod: startPeriod * second,
    startInterval: 0,
  };
}
