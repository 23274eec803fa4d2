// Image behaviour: a script, given by a scenario as plain data, that stands in for the program in an image.
// An image without a script just works: it pulls in 1 to 3 s, starts in 100 to 500 ms, runs forever and stops
// quickly when signalled.

import { millisecond, second } from '../duration.ts';
import { hexOf } from '../encoding/hex.ts';
import type { LogStream } from '../messages.ts';
import type { ProxyProgram } from '../proxy/types.ts';
import type { HealthCheck, Platform } from '../spec.ts';
import { familiarImage, parseImage, withDefaultTag } from './image.ts';
import type { Need } from './needs.ts';
import type { ServiceProgram } from './service-program.ts';

/**
 * The script of an image. All durations are microseconds. Absent parts behave as in an image without a
 * script.
 */
export interface ImageBehaviour {
  /**
   * The content of the image. If it changes under the same tag, the digest changes too. Absent: the content
   * depends only on the name.
   */
  readonly content?: string;
  readonly pull?:
    | { readonly kind: 'time'; readonly time: number }
    /** There is no such repository, or the credentials do not give access to it. */
    | { readonly kind: 'denied' }
    /**
     * A repository that any credentials give access to. A pull without credentials gets the same error as for
     * a missing repository.
     */
    | { readonly kind: 'private' }
    /** The repository exists, the tag does not. */
    | { readonly kind: 'unknown' }
    | { readonly kind: 'error'; readonly text: string };
  /** The platforms that the image is built for; absent: all. */
  readonly platforms?: readonly Platform[];
  /** The time from the start of a container until its program runs, or the reason why it never does. */
  readonly start?:
    | { readonly kind: 'time'; readonly time: number }
    | { readonly kind: 'error'; readonly text: string };
  /** The exit code of a program of `docker run --rm` that is not simulated. */
  readonly oneOffExit?: number;
  /** What the program does unless it is stopped. `after` counts from the start of the program. */
  readonly run?:
    | { readonly kind: 'forever' }
    | { readonly kind: 'exit'; readonly after: number; readonly code: number }
    /** The kernel kills it because memory has run out. */
    | { readonly kind: 'out-of-memory'; readonly after: number };
  /** The image's own `HEALTHCHECK`. The service's health check settings override it. */
  readonly healthCheck?: HealthCheck;
  /**
   * Health check results: checks pass from `after` until `until`, counted from the start of the program.
   * Before that they fail immediately. After that the program hangs, and they time out.
   */
  readonly health?:
    | { readonly kind: 'never' }
    | { readonly kind: 'passes'; readonly after: number; readonly until?: number };
  /**
   * What the program does when it gets its stop signal. Absent: it exits with 0 shortly afterwards. But if a
   * health check has found that it hangs, it ignores the signal and is killed.
   */
  readonly stop?:
    | { readonly kind: 'exit'; readonly after: number; readonly code: number }
    | { readonly kind: 'ignore' };
  /**
   * How the program serves requests: it listens from `after` (counted from its start), takes `time` per
   * request, and responds to the fraction `fails` with an error. Defaults: immediately, 2 ms, no errors.
   */
  readonly serves?: {
    readonly after?: number;
    readonly time?: number;
    readonly fails?: { readonly num: number; readonly den: number };
    /** The size of a response in bytes; default: it fits into a small packet. */
    readonly bytes?: number;
    /** It listens on the loopback address only, so it refuses connections from outside its container. */
    readonly loopback?: true;
  };
  /**
   * Services that the program depends on. It calls them one after another before it starts listening, and
   * again for each request, which fails if one of them is unavailable. `without` is what it does if one is
   * unavailable at startup: exit with 1, or retry every second. With `starts` it does not call them at startup.
   */
  readonly needs?: {
    readonly services: readonly Need[];
    readonly without: 'exits' | 'waits' | 'starts';
  };
  readonly proxy?: ProxyProgram;
  /** What the program's stats show. Defaults: no CPU time, and 4 MiB. */
  readonly usage?: {
    /** Thousandths of a CPU that it uses all the time. */
    readonly milliCpus?: number;
    /** CPU time for each request. */
    readonly cpuPerRequest?: number;
    /** The memory that the program uses. Only a program that sets this can run out of memory (agent/memory.ts). */
    readonly memoryBytes?: number;
  };
  /** The program's log output. Times count from the start of the program. */
  readonly logs?: readonly ScriptedLine[];
}

export type ScriptedLine =
  | { readonly kind: 'once'; readonly after: number; readonly stream: LogStream; readonly text: string }
  /** Repeatedly, for the first time after `every`, which is more than 0. */
  | { readonly kind: 'every'; readonly every: number; readonly stream: LogStream; readonly text: string };

/**
 * What a program writes next after its output at time `past` (-1 before the first); undefined if it writes
 * nothing more.
 */
export function nextOutput(
  logs: readonly ScriptedLine[],
  past: number,
): { readonly at: number; readonly lines: readonly ScriptedLine[] } | undefined {
  const due = logs.map((line) => ({ at: nextTime(line, past), line })).filter(({ at }) => at > past);
  if (due.length === 0) return undefined;
  const first = due.reduce((least, { at }) => Math.min(least, at), Number.MAX_SAFE_INTEGER);
  return { at: first, lines: due.filter(({ at }) => at === first).map(({ line }) => line) };
}

function nextTime(line: ScriptedLine, past: number): number {
  return line.kind === 'once' ? line.after : line.every * (Math.floor(Math.max(past, 0) / line.every) + 1);
}

/** A range of durations, [min, min + spread) microseconds, for images without a script. */
export interface DurationRange {
  readonly min: number;
  readonly spread: number;
}
export const defaultPullTime: DurationRange = { min: second, spread: 2 * second };
export const defaultStartTime: DurationRange = { min: 100 * millisecond, spread: 400 * millisecond };
export const defaultStopTime: DurationRange = { min: 50 * millisecond, spread: 200 * millisecond };

/** A random duration from the range. `random` returns a uniform integer in [0, bound). */
export function randomDuration(time: DurationRange, random: (bound: number) => number): number {
  return time.min + random(time.spread);
}

/**
 * The scripts in force, for all nodes and for single ones. A script for a single node takes precedence. Keys
 * are image names as `imageName` returns them.
 */
export interface ImageBehaviours {
  readonly everywhere: Map<string, ImageBehaviour>;
  /** By host. */
  readonly onHost: Map<string, Map<string, ImageBehaviour>>;
  /** The programs that are set for single services, by service name. */
  readonly programs?: ReadonlyMap<string, ServiceProgram>;
  /** Each image's `oneOffExit`, for all hosts. Stored apart from the scripts, so that setting it affects no service. */
  oneOffExits?: ReadonlyMap<string, number>;
}

export function createBehaviours(): ImageBehaviours {
  return { everywhere: new Map(), onHost: new Map() };
}

/** A copy that can be changed without touching the original. */
export function copyBehaviours({ everywhere, onHost, ...rest }: ImageBehaviours): ImageBehaviours {
  return {
    ...rest,
    everywhere: new Map(everywhere),
    onHost: new Map([...onHost].map(([host, own]) => [host, new Map(own)])),
  };
}

/**
 * Sets the script of an image on every node, or only on `host`. Existing containers keep the script they were
 * created with, and so do images with different content that had this name before.
 */
export function setBehaviour(
  behaviours: ImageBehaviours,
  image: string,
  { oneOffExit, ...behaviour }: ImageBehaviour,
  host?: string,
): void {
  if (oneOffExit !== undefined) {
    behaviours.oneOffExits = new Map(behaviours.oneOffExits).set(imageName(image), oneOffExit);
    if (Object.keys(behaviour).length === 0) return;
  }
  const own = host === undefined ? behaviours.everywhere : (behaviours.onHost.get(host) ?? new Map());
  const name = imageName(image);
  own.set(name, behaviour);
  own.set(`${name}@${imageDigest(name, behaviour.content)}`, behaviour);
  if (host !== undefined) behaviours.onHost.set(host, own);
}

/** Whether a script was set for an image on all nodes. */
export function hasBehaviour({ everywhere }: ImageBehaviours, image: string): boolean {
  return everywhere.has(imageName(image));
}

/** An image on a machine: the name it was pulled by, and its digest. */
export interface KnownImage {
  readonly name: string;
  readonly digest: string;
}

/**
 * The script of an image on a host.
 * @param known the local image that the reference resolves to; default: the image in the registry
 */
export function behaviourOf(
  behaviours: ImageBehaviours,
  host: string,
  image: string,
  known?: KnownImage,
): ImageBehaviour {
  const names = known === undefined ? [imageName(image)] : [imageName(image), known.name];
  const [oneOffExit] = names.flatMap((name) => behaviours.oneOffExits?.get(name) ?? []);
  const withOneOff = (script: ImageBehaviour) =>
    oneOffExit === undefined ? script : { ...script, oneOffExit };
  for (const name of names) {
    for (const scripts of [behaviours.onHost.get(host), behaviours.everywhere]) {
      const script = scripts && scriptOf(scripts, name, known?.digest);
      if (script !== undefined) return withOneOff(script);
    }
  }
  return withOneOff({});
}

/**
 * The script for a name and digest. Falls back to the name's newest script, unless that one sets `content`
 * and the image was pulled before any content was set.
 */
function scriptOf(
  scripts: ReadonlyMap<string, ImageBehaviour>,
  name: string,
  digest: string | undefined,
): ImageBehaviour | undefined {
  const own = scripts.get(`${name}@${digest}`);
  if (own !== undefined) return own;
  const newest = scripts.get(name);
  return newest?.content !== undefined && digest === imageDigest(name) ? undefined : newest;
}

/**
 * The name of an image in the form that users know, the same for all ways to write it: `nginx`,
 * `docker.io/library/nginx` and `nginx:latest@sha256:...` are all `nginx:latest`. A reference with a digest
 * but without a tag keeps the digest.
 * @throws ParseFailure if the text is not an image reference; the swarm refuses services with such an image
 */
export function imageName(image: string): string {
  const { domain, path, tag, digest } = withDefaultTag(parseImage(image));
  return familiarImage({ domain, path, ...(tag === undefined ? { digest: digest ?? '' } : { tag }) });
}

/** The repository in an image name. */
export function repositoryOf(image: string): string {
  const { domain, path } = parseImage(image);
  return familiarImage({ domain, path });
}

/** The host that serves an image. */
export function registryOf(image: string): string {
  const { domain } = parseImage(image);
  return domain === 'docker.io' ? 'registry-1.docker.io' : domain;
}

/**
 * The digest of an image: the one in the reference, else one derived from its name, and from its content
 * where that is scripted.
 */
export function imageDigest(image: string, content?: string): string {
  const { digest: own } = parseImage(image);
  if (own !== undefined) return own;
  return `sha256:${hexOf(`${imageName(image)}${content === undefined ? '' : `/${content}`}`, 64)}`;
}
