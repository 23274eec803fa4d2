// Runs swarmlab's docker client against the default engine.

import { lineOf } from './fake-engine.ts';
import { ordinaryEngine, type Variant } from './ordinary.ts';
import { type Printed, runProcess, type Surroundings } from './run-process.ts';

export interface Options
  extends Partial<Pick<Surroundings, 'env' | 'files' | 'stdin' | 'now' | 'config' | 'interrupted'>> {
  readonly engine?: Variant;
}

export interface Answered extends Printed {
  /** `GET /v1.50/nodes`, with the body of a request after it; pings are left out. */
  readonly requests: readonly string[];
  readonly pings: readonly string[];
}

/** The address of the default engine. Nothing listens on any other. */
export const engineAddress = 'tcp://127.0.0.1:23751';

/** Runs one command line, given as an argument list. */
export function runDocker(args: readonly string[], options: Options = {}): Answered {
  const endpoint = ordinaryEngine(options.engine);
  const printed = runProcess(args, {
    env: { HOME: '/root' },
    folder: '/',
    ...options,
    endpoint,
    connect: (address) => (address === engineAddress ? endpoint : undefined),
  });
  return { ...printed, requests: endpoint.requests.map(lineOf), pings: endpoint.pings };
}
