// The options of `lab.image`, and their conversion to an `ImageBehaviour`. By default an image works without
// faults.

import { second } from '../../simulation/model/duration.ts';
import { parseBytes } from '../../simulation/model/encoding/size.ts';
import type { ImageBehaviour, ScriptedLine } from '../../simulation/model/images/image-behaviour.ts';
import type { Need, NeededHost } from '../../simulation/model/images/needs.ts';
import type { Platform } from '../../simulation/model/spec.ts';
import { majority } from '../../simulation/raft/quorum.ts';
import { failureWith, ScenarioFailure, unlikeExample } from '../base/failure.ts';
import {
  boolean,
  duration,
  invalidChoice,
  list,
  nearestWord,
  number,
  oneOf,
  options,
  text,
  time,
} from '../base/validate.ts';

const defaultNeededPort = 80;

export const listenAddresses = ['0.0.0.0', '127.0.0.1', 'localhost'] as const;

const pullErrors = ['missing', 'denied', 'private'] as const;

type PullError = (typeof pullErrors)[number];

/** A word with one letter left out, doubled, or swapped with the next. */
type Misspelling<Word, Start extends string = ''> = Word extends `${infer Letter}${infer Rest}`
  ?
      | `${Start}${'' | `${Letter}${Letter}`}${Rest}`
      | (Rest extends `${infer Next}${infer End}` ? `${Start}${Next}${Letter}${End}` : never)
      | Misspelling<Rest, `${Start}${Letter}`>
  : never;

/** Makes a misspelled keyword a type error. Any other text is allowed, because it can be a pull's error message. */
export type CheckedPull<Pull extends string> = Pull extends Misspelling<PullError> ? PullError : Pull;

export interface ImageScript {
  /** Identifies the content. Changing it gives the tag a new digest, like pushing a new build. */
  readonly content?: string;
  /**
   * The duration of a pull (`3s`), or why it fails: `missing` (no such tag), `denied` (no such repository) or
   * `private` (needs credentials). Any other string is an error on the machine: a task is rejected with it if
   * the machine does not have the image.
   */
  readonly pull?: string;
  /** The supported platforms, such as `linux/amd64`. Default: all. */
  readonly platforms?: readonly string[];
  /** How long the container takes to start (`500ms`). */
  readonly start?: string;
  /** Starting the container fails with this message. */
  readonly startError?: string;
  /**
   * The exit code of a program of `docker run --rm` that is not simulated, on all machines. Alone, it keeps
   * the image's other settings.
   */
  readonly oneOffExit?: number;
  /** The program exits by itself, or is killed for running out of memory. */
  readonly exits?:
    | { readonly after: string; readonly code: number }
    | { readonly after: string; readonly outOfMemory: true };
  /**
   * The result of the health check: never healthy, or healthy from `after` until `until`, both measured from
   * the start. Without this option the image has no health check, and a service's own check passes once the
   * program serves requests.
   */
  readonly health?: 'never' | { readonly after: string; readonly until?: string };
  /**
   * How long the program takes to exit on SIGTERM (`3s`). With `ignores` it is killed after the grace period.
   */
  readonly stop?: string;
  /**
   * How it serves requests: its startup time (`after`), its response time (`in`), and the percentage of
   * requests that fail with status 500.
   */
  readonly serves?: {
    readonly after?: string;
    readonly in?: string;
    readonly errorPercent?: number;
    /** The size of a response, such as `100k`. Default: small enough for one packet. */
    readonly bytes?: string;
    /** The address that it listens on. On `127.0.0.1`, only its own container can connect. Default: `0.0.0.0`. */
    readonly on?: (typeof listenAddresses)[number];
  };
  /**
   * Services that the program depends on, such as `db:5432`, by their DNS names in its container. It contacts
   * them before it listens, and again for each request, which fails with status 500 if one is unavailable.
   */
  readonly needs?: readonly string[];
  /** What it does if a dependency is unavailable at startup: `exits` with code 1 (default), or `waits`. */
  readonly without?: 'exits' | 'waits';
  /** What `docker stats` shows for its containers. */
  readonly usage?: {
    /** The CPU that it uses all the time; 100 is one CPU. Default: 0. */
    readonly cpuPercent?: number;
    /** The CPU time of each request, such as `5ms`. Default: none. */
    readonly cpuPerRequest?: string;
    /** The memory used. It counts against the limit and the machine. If absent, stats show `4m`, and none counts. */
    readonly memory?: string;
  };
  /** Lines that the program logs, once (`after` it starts) or repeatedly (`every`). */
  readonly logs?: readonly LogScript[];
}

export type LogScript = ({ readonly after: string } | { readonly every: string }) & {
  readonly line: string;
  /** Default: `stdout`. */
  readonly to?: 'stdout' | 'stderr';
};

const checkHealth = options({ after: time, until: time });

const check = options<ImageScript>({
  content: text,
  pull: text,
  platforms: list(text),
  start: time,
  startError: text,
  oneOffExit: number,
  exits: options({ after: time, code: number, outOfMemory: boolean }),
  health: (what, value) => (value === 'never' ? undefined : checkHealth(what, value)),
  stop: text,
  serves: options<NonNullable<ImageScript['serves']>>({
    after: time,
    in: time,
    errorPercent: number,
    bytes: text,
    on: oneOf(...listenAddresses),
  }),
  needs: list(text),
  without: oneOf('exits', 'waits'),
  usage: options<NonNullable<ImageScript['usage']>>({
    cpuPercent: number,
    cpuPerRequest: time,
    memory: text,
  }),
  logs: list(options({ after: time, every: time, line: text, to: oneOf('stdout', 'stderr') })),
});

/** The HEALTHCHECK of an image that sets `health`. */
const imageHealthCheck = {
  test: ['CMD-SHELL', 'check'],
  interval: 5 * second,
  timeout: 5 * second,
  retries: 3,
  startPeriod: 0,
  startInterval: 5 * second,
};

export function imageBehaviour(script: ImageScript): ImageBehaviour {
  check('image', script);
  const { content, pull, platforms, start, startError, exits, health, stop, serves, logs } = script;
  const { needs = [], without, usage, oneOffExit } = script;
  if (without !== undefined && needs.length === 0) {
    throw new ScenarioFailure(
      'image.without requires image.needs: list the services that the program depends on',
    );
  }
  return {
    ...(content !== undefined && { content }),
    ...(pull !== undefined && { pull: pullBehaviour(pull) }),
    ...(platforms && { platforms: platforms.map(platform) }),
    ...(start !== undefined && { start: { kind: 'time', time: duration('start', start) } as const }),
    ...(startError !== undefined && { start: { kind: 'error', text: startError } as const }),
    ...(oneOffExit !== undefined && { oneOffExit }),
    ...(exits && { run: runBehaviour(exits) }),
    ...(health !== undefined && { healthCheck: imageHealthCheck, health: healthBehaviour(health) }),
    ...(stop !== undefined && { stop: stopBehaviour(stop) }),
    ...(serves && { serves: serveBehaviour(serves) }),
    ...(needs.length > 0 && { needs: { services: needs.map(parseNeed), without: without ?? 'exits' } }),
    ...(usage && { usage: usageBehaviour(usage) }),
    ...(logs && { logs: logs.map(scriptedLine) }),
  };
}

function platform(text: string): Platform {
  const [os = '', architecture = '', ...rest] = text.split('/');
  if (architecture === '' || rest.length > 0) {
    throw unlikeExample('a platform', 'linux/amd64', text);
  }
  return { os, architecture };
}

function runBehaviour(exits: NonNullable<ImageScript['exits']>): NonNullable<ImageBehaviour['run']> {
  const after = duration('exits.after', exits.after);
  if ('code' in exits) return { kind: 'exit', after, code: exits.code };
  if (exits.outOfMemory) return { kind: 'out-of-memory', after };
  throw new ScenarioFailure('image.exits needs `code`, or `outOfMemory: true`');
}

function pullBehaviour(pull: string): NonNullable<ImageBehaviour['pull']> {
  if (pull === 'missing') return { kind: 'unknown' };
  if (pull === 'denied' || pull === 'private') return { kind: pull };
  if (/^\d/.test(pull)) return { kind: 'time', time: duration('pull', pull) };
  if (nearestWord(pull, pullErrors) !== undefined) throw invalidChoice('image.pull', pullErrors, pull);
  return { kind: 'error', text: pull };
}

function healthBehaviour(health: NonNullable<ImageScript['health']>): NonNullable<ImageBehaviour['health']> {
  if (health === 'never') return { kind: 'never' };
  return {
    kind: 'passes',
    after: duration('health.after', health.after),
    ...(health.until !== undefined && { until: duration('health.until', health.until) }),
  };
}

function stopBehaviour(stop: string): NonNullable<ImageBehaviour['stop']> {
  if (stop === 'ignores') return { kind: 'ignore' };
  return { kind: 'exit', after: duration('stop', stop), code: 0 };
}

function serveBehaviour({
  after,
  in: time,
  errorPercent = 0,
  bytes,
  on = '0.0.0.0',
}: NonNullable<ImageScript['serves']>): NonNullable<ImageBehaviour['serves']> {
  if (!(errorPercent >= 0 && errorPercent <= 100)) {
    throw new ScenarioFailure(`serves.errorPercent must be from 0 to 100, not ${errorPercent}`);
  }
  return {
    ...(after !== undefined && { after: duration('serves.after', after) }),
    ...(time !== undefined && { time: duration('serves.in', time) }),
    fails: { num: Math.round(errorPercent * 10), den: 1_000 },
    ...(bytes !== undefined && { bytes: size('serves.bytes', bytes) }),
    ...(on !== '0.0.0.0' && { loopback: true }),
  };
}

/** The equivalent of 1,000 CPUs. */
const maxCpuPercent = 100_000;

function usageBehaviour({
  cpuPercent = 0,
  cpuPerRequest,
  memory,
}: NonNullable<ImageScript['usage']>): NonNullable<ImageBehaviour['usage']> {
  if (!(cpuPercent >= 0 && cpuPercent <= maxCpuPercent))
    throw new ScenarioFailure(`usage.cpuPercent must be from 0 to ${maxCpuPercent}, not ${cpuPercent}`);
  return {
    milliCpus: Math.round(cpuPercent * 10),
    ...(cpuPerRequest !== undefined && { cpuPerRequest: duration('usage.cpuPerRequest', cpuPerRequest) }),
    ...(memory !== undefined && { memoryBytes: size('usage.memory', memory) }),
  };
}

function size(what: string, text: string): number {
  try {
    return parseBytes(text);
  } catch {
    throw failureWith(
      { kind: 'invalid value', value: text, expected: { example: '100k' } },
      `${what} must be a size like 100k, not ${JSON.stringify(text)}`,
    );
  }
}

function scriptedLine(script: LogScript): ScriptedLine {
  const { line: text, to: stream = 'stdout' } = script;
  if (text.includes('\n'))
    throw new ScenarioFailure('logs: a line must not contain line breaks; use one entry per line');
  if ('after' in script) {
    const after = duration('logs.after', script.after);
    if (after < 0) throw new ScenarioFailure(`logs.after must not be negative, not ${script.after}`);
    return { kind: 'once', after, stream, text };
  }
  const every = duration('logs.every', script.every);
  if (every <= 0) throw new ScenarioFailure(`logs.every must be greater than 0, not ${script.every}`);
  return { kind: 'every', every, stream, text };
}

/**
 * Parses a host that a container's program depends on:
 * `db:5432`, `optional cache`, `any of a b`, `majority of a b c`, or `2 of etcd`, which counts containers.
 */
function parseNeed(text: string): Need {
  const [, kind, names] = /^(optional|any(?= of)|majority(?= of)|\d+(?= of))(?: of)? (.+)$/.exec(text) ?? [];
  if (kind === undefined || names === undefined) return neededHost(text);
  const [first = '', ...others] = names.trim().split(/[,\s]+/);
  if (kind === 'majority' && others.length === 0)
    throw new ScenarioFailure(
      `${JSON.stringify(text)}: for the replicas of one service, give their number, as in "2 of ${first}"`,
    );
  const atLeast = { optional: 0, any: 1, majority: majority(others.length + 1) }[kind] ?? Number(kind);
  return { ...neededHost(first), ...(others.length > 0 && { others: others.map(neededHost) }), atLeast };
}

function neededHost(text: string): NeededHost {
  const [, name, port = String(defaultNeededPort)] = /^([\w.-]+)(?::(\d{1,5}))?$/.exec(text) ?? [];
  if (name !== undefined && Number(port) >= 1 && Number(port) <= 65_535) return { name, port: Number(port) };
  throw unlikeExample('a service that an image needs', 'db:5432', text);
}
