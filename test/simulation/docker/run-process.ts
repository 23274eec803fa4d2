// Runs swarmlab's docker client to completion in a test environment. Time is virtual: it advances during
// sleeps and while the command waits.

import { docker } from '../../../src/simulation/docker/docker.ts';
import {
  type DockerConfig,
  type DockerHost,
  emptyConfig,
  FileError,
} from '../../../src/simulation/docker/process.ts';
import type { Fiber } from '../../../src/simulation/engine/fiber.ts';
import type { Endpoint } from '../../../src/simulation/engine/http.ts';

export interface ProcessOptions {
  /** Makes standard output a terminal of this width. */
  readonly columns?: () => number;
  readonly endpoint: Endpoint;
  /** Resolves an address to an engine. Default: `endpoint` for every address. */
  readonly connect?: (address: string) => Endpoint | undefined;
  /** Includes HOME. */
  readonly env: Readonly<Record<string, string>>;
  /** The working directory, as an absolute path. */
  readonly folder: string;
  /** The only files that exist, by name within the working directory. */
  readonly files?: Readonly<Record<string, string>> | undefined;
  readonly stdin?: string | undefined;
  /** The start time, in microseconds since 1970. */
  readonly now?: number | undefined;
  readonly config?: DockerConfig | undefined;
  readonly folders?: Pick<DockerHost, 'listFolder' | 'trees'>;
  /**
   * Whether Ctrl-C was pressed.
   * @param passed microseconds since the command started
   */
  readonly interrupted?: ((passed: number) => boolean) | undefined;
}

export interface ProcessOutput {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

const second = 1_000_000;
const maxDuration = 3_600 * second;

/** Runs one command line, given as an argument list. */
export function runProcess(args: readonly string[], options: ProcessOptions): ProcessOutput {
  const { endpoint, connect, env, folder, files = {}, stdin = '', interrupted, columns } = options;
  const { now: start = 0, config = emptyConfig() } = options;
  let now = start;
  let stdout = '';
  let stderr = '';
  const fiber = docker(args, {
    endpoint,
    connect: connect ?? (() => endpoint),
    now: () => now,
    *sleep(microseconds) {
      now += microseconds;
      yield* yieldOnce();
    },
    stdin: () => stdin,
    ...(columns && { columns }),
    readFile: (path) => {
      const name = path.replace(`${folder}/`, '');
      if (name === '.') throw new FileError(`read ${path}: is a directory`);
      const text = new Map(Object.entries(files)).get(name);
      if (text === undefined) throw new FileError(`open ${path}: no such file or directory`);
      return text;
    },
    env: new Map(Object.entries(env)),
    cwd: folder,
    out: (text) => {
      stdout += text;
    },
    err: (text) => {
      stderr += text;
    },
    interrupted: () => interrupted?.(now - start) ?? false,
    config,
    ...options.folders,
  });
  const exitCode = finish(fiber, () => {
    now += second;
    return now - start < maxDuration;
  });
  return { stdout, stderr, exitCode };
}

/** Yields once and resumes immediately, to stand in for an asynchronous operation. */
export function* yieldOnce(): Fiber<void> {
  yield { until: () => true, deadline: Number.POSITIVE_INFINITY };
}

/**
 * Runs a fiber to completion, advancing time while it waits.
 * @param advanceTime returns false once the time limit is exceeded
 */
function finish<R>(fiber: Fiber<R>, advanceTime: () => boolean): R {
  for (;;) {
    const step = fiber.next();
    if (step.done === true) return step.value;
    while (!step.value.until()) {
      if (!advanceTime()) throw new Error('the command is still waiting at the time limit');
    }
  }
}
