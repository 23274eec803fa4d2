// How a script says what an image does, in few words; unsaid parts simply work.

import { ScenarioFailure } from '../base/failure.ts';
import { duration, list, number, oneOf, options, text, time, truth } from '../base/validate.ts';
import { second } from '../model/duration.ts';
import type { ImageBehaviour, ScriptedLine } from '../model/image-behaviour.ts';
import { parseBytes } from '../model/size.ts';
import type { Platform } from '../model/spec.ts';

export interface ImageScript {
  /** What is in it: a tag that comes to mean another content has another digest from then on. */
  readonly content?: string;
  /**
   * How long a pull takes (`3s`), or why it fails: `missing` (no such tag), `denied` (no such repository), `private` (denied to all
   * who send no credentials). Any other text stands for trouble of the machine: a task without the image is rejected with it.
   */
  readonly pull?: string;
  /** What it is built for, such as `linux/amd64`; default everything. */
  readonly platforms?: readonly string[];
  /** How long the container takes to start (`500ms`). */
  readonly start?: string;
  /** The start fails with this text. */
  readonly startError?: string;
  /** The program ends by itself, or the kernel kills it for want of memory. */
  readonly exits?:
    | { readonly after: string; readonly code: number }
    | { readonly after: string; readonly outOfMemory: true };
  /**
   * What its health check sees: never healthy, or healthy from some time after the start, until some other. An image without this has no health
   * check, and one of the service passes once the program answers requests.
   */
  readonly health?: 'never' | { readonly after: string; readonly until?: string };
  /** How it takes SIGTERM: how long it needs (`3s`), or `ignores`, and is killed after the grace period. */
  readonly stop?: string;
  /** How it answers requests: from when on (`after`, since it runs), how long each takes (`in`), and how many per cent of them fail with a 500. */
  readonly serves?: {
    readonly after?: string;
    readonly in?: string;
    readonly errorPercent?: number;
    /** The size of an answer, such as `100k`; it fits into one small packet unless this is given. */
    readonly bytes?: string;
  };
  /**
   * Services without which the program does not work, such as `db:5432`, by the names that they have for its container. It asks for them before it
   * listens, and again for each request: without them it answers with a 500.
   */
  readonly needs?: readonly string[];
  /** What it does if one is away when it starts: `exits` with 1, the default, or `waits`. */
  readonly without?: 'exits' | 'waits';
  /** What the program writes: a line some time after it runs (`0s`), or a line every so often. */
  readonly logs?: readonly LogScript[];
}

export type LogScript = ({ readonly after: string } | { readonly every: string }) & {
  readonly line: string;
  /** Where it writes; default standard output. */
  readonly to?: 'stdout' | 'stderr';
};

/** `exits` and each of `logs` in all their forms. */
interface Exits {
  readonly after?: string;
  readonly code?: number;
  readonly outOfMemory?: boolean;
}
interface LogLine {
  readonly after?: string;
  readonly every?: string;
  readonly line: string;
  readonly to?: string;
}

const checkHealth = options<{ readonly after: string; readonly until?: string }>({
  after: time,
  until: time,
});

const check = options<ImageScript>({
  content: text,
  pull: text,
  platforms: list(text),
  start: time,
  startError: text,
  exits: options<Exits>({ after: time, code: number, outOfMemory: truth }),
  health: (what, value) => (value === 'never' ? undefined : checkHealth(what, value)),
  stop: text,
  serves: options<NonNullable<ImageScript['serves']>>({
    after: time,
    in: time,
    errorPercent: number,
    bytes: text,
  }),
  needs: list(text),
  without: oneOf('exits', 'waits'),
  logs: list(options<LogLine>({ after: time, every: time, line: text, to: oneOf('stdout', 'stderr') })),
});

/** The check of an image that a script gave a health. */
const ownCheck = {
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
  const { needs = [], without } = script;
  if (without !== undefined && needs.length === 0) {
    throw new ScenarioFailure(
      'image.without says what a program does without a service that it needs: name that in needs',
    );
  }
  return {
    ...(content !== undefined && { content }),
    ...(pull !== undefined && { pull: pullBehaviour(pull) }),
    ...(platforms && { platforms: platforms.map(platform) }),
    ...(start !== undefined && { start: { kind: 'time', time: duration('start', start) } as const }),
    ...(startError !== undefined && { start: { kind: 'error', text: startError } as const }),
    ...(exits && { run: runBehaviour(exits) }),
    ...(health !== undefined && { healthCheck: ownCheck, health: healthBehaviour(health) }),
    // The image has no check of its own then. One of the service asks the program, and nobody answers yet.
    ...(health === undefined &&
      serves?.after !== undefined && { health: healthBehaviour({ after: serves.after }) }),
    ...(stop !== undefined && { stop: stopBehaviour(stop) }),
    ...(serves && { serves: serveBehaviour(serves) }),
    ...(needs.length > 0 && { needs: { services: needs.map(neededService), without: without ?? 'exits' } }),
    ...(logs && { logs: logs.map(scriptedLine) }),
  };
}

function platform(text: string): Platform {
  const [os = '', architecture = '', ...rest] = text.split('/');
  if (architecture === '' || rest.length > 0) {
    throw new ScenarioFailure(`a platform must be like linux/amd64, not ${JSON.stringify(text)}`);
  }
  return { os, architecture };
}

function runBehaviour(exits: NonNullable<ImageScript['exits']>): NonNullable<ImageBehaviour['run']> {
  const after = duration('exits.after', exits.after);
  return 'code' in exits ? { kind: 'exit', after, code: exits.code } : { kind: 'out-of-memory', after };
}

function pullBehaviour(pull: string): NonNullable<ImageBehaviour['pull']> {
  if (pull === 'missing') return { kind: 'unknown' };
  if (pull === 'denied' || pull === 'private') return { kind: pull };
  if (/^\d/.test(pull)) return { kind: 'time', time: duration('pull', pull) };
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
}: NonNullable<ImageScript['serves']>): NonNullable<ImageBehaviour['serves']> {
  if (!(errorPercent >= 0 && errorPercent <= 100)) {
    throw new ScenarioFailure(`serves.errorPercent must be from 0 to 100, not ${errorPercent}`);
  }
  return {
    ...(after !== undefined && { after: duration('serves.after', after) }),
    ...(time !== undefined && { time: duration('serves.in', time) }),
    fails: { num: Math.round(errorPercent * 10), den: 1_000 },
    ...(bytes !== undefined && { bytes: answerSize(bytes) }),
  };
}

const defaultPort = 80;

function neededService(text: string): { readonly name: string; readonly port: number } {
  const [, name, port = String(defaultPort)] = /^([\w.-]+)(?::(\d{1,5}))?$/.exec(text) ?? [];
  if (name !== undefined && Number(port) >= 1 && Number(port) <= 65_535) return { name, port: Number(port) };
  throw new ScenarioFailure(`a service that an image needs is like db:5432, not ${JSON.stringify(text)}`);
}

function answerSize(text: string): number {
  try {
    return parseBytes(text);
  } catch {
    throw new ScenarioFailure(`serves.bytes must be a size like 100k, not ${JSON.stringify(text)}`);
  }
}

function scriptedLine(script: LogScript): ScriptedLine {
  const { line: text, to: stream = 'stdout' } = script;
  if (text.includes('\n')) throw new ScenarioFailure('logs: a line has no line breaks; give several lines');
  if ('after' in script) {
    const after = duration('logs.after', script.after);
    if (after < 0) throw new ScenarioFailure(`logs.after must not be negative, not ${script.after}`);
    return { kind: 'once', after, stream, text };
  }
  const every = duration('logs.every', script.every);
  if (every <= 0) throw new ScenarioFailure(`logs.every must be more than nothing, not ${script.every}`);
  return { kind: 'every', every, stream, text };
}
