// Runs one docker command over in-memory files and returns its output and exit code.

import { ConnectionLost, type Endpoint } from '../../../../src/simulation/engine/http.ts';
import { runProcess } from '../run-process.ts';

export interface RunOptions {
  /** File contents by name, relative to the working directory; `-` is stdin. */
  readonly files: Readonly<Record<string, string>>;
  readonly env?: Readonly<Record<string, string>> | undefined;
  /** If absent, the engine is unreachable. */
  readonly endpoint?: Endpoint;
  /** When Ctrl-C is pressed, in microseconds after the command began. */
  readonly interruptedAt?: number;
}

export interface RunResult {
  readonly out: string;
  readonly err: string;
  readonly code: number;
}

const unreachableEngine: Endpoint = {
  request: () => {
    throw new ConnectionLost();
  },
};

export function runDocker(
  args: readonly string[],
  { files, env, endpoint = unreachableEngine, interruptedAt = Number.POSITIVE_INFINITY }: RunOptions,
): RunResult {
  const { stdout, stderr, exitCode } = runProcess(args, {
    endpoint,
    env: { HOME: '/root', ...env },
    folder: '/home/user',
    files,
    stdin: files['-'],
    interrupted: (passed) => passed >= interruptedAt,
  });
  return { out: stdout, err: stderr, code: exitCode };
}
