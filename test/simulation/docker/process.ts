// Runs swarmlab's docker client against the default engine.

import { defaultEngine, type Variant } from './default-engine.ts';
import { formatRequest } from './fake-engine.ts';
import { type ProcessOptions, type ProcessOutput, runProcess } from './run-process.ts';

export interface Options
  extends Partial<
    Pick<ProcessOptions, 'env' | 'files' | 'stdin' | 'now' | 'config' | 'interrupted' | 'columns'>
  > {
  readonly engine?: Variant;
}

export interface DockerResult extends ProcessOutput {
  /** `GET /v1.50/nodes`, with the body of a request after it; pings are left out. */
  readonly requests: readonly string[];
  readonly pings: readonly string[];
}

/** The address of the default engine. Nothing listens on any other. */
export const engineAddress = 'tcp://127.0.0.1:23751';

/** Runs one command line, given as an argument list. */
export function runDocker(args: readonly string[], options: Options = {}): DockerResult {
  const endpoint = defaultEngine(options.engine);
  const printed = runProcess(args, {
    env: { HOME: '/root' },
    folder: '/',
    ...options,
    endpoint,
    connect: (address) => (address === engineAddress ? endpoint : undefined),
  });
  return { ...printed, requests: endpoint.requests.map(formatRequest), pings: endpoint.pings };
}
