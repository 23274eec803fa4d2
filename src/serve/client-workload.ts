// A client as a workload: after the setup, the swarm is served in held time, faults begin, and the user's function runs.

import { dirname, relative, sep } from 'node:path';
import process from 'node:process';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { ScenarioFailure } from '../base/failure.ts';
import { hour } from '../model/duration.ts';
import type { Client, ClientRequest } from '../run/client.ts';
import {
  errorLine,
  mustStop,
  type Workload,
  type WorkloadFailure,
  type WorkloadIo,
} from '../run/workload.ts';
import type { Session } from '../session/session.ts';
import { requestLines } from './request-lines.ts';
import { SwarmServer } from './swarm-server.ts';

/** The virtual time after which a client is stopped. */
const timeLimit = 6 * hour;
/** How long a client may take to return once its run has ended, in wall-clock milliseconds. */
const gracePeriod = 1_000;

/** What the pending and later calls of a client reject with, when the run ends before it. */
class RunEnded extends ScenarioFailure {
  /** Undefined if a property has ended the run. */
  readonly failure: WorkloadFailure | undefined;

  constructor(failure?: WorkloadFailure) {
    super(failure?.message ?? 'the run has ended, because a property is violated');
    this.failure = failure;
  }
}

export function clientWorkload(setup: Workload, client: Client): Workload {
  return {
    ...setup,
    start: (session, io) => {
      const execution = setup.start(session, io);
      let requests: readonly ClientRequest[] = [];
      return {
        location: () => execution.location(),
        requests: () => requestLines(requests, session.faults),
        run: async () => {
          const failure = await execution.run();
          if (failure !== undefined || mustStop(session, io)) return failure;
          const server = serverFor(session, io);
          try {
            await server.openMachinePorts();
            session.faults.begin();
            return await runClient(client, server);
          } finally {
            await server.close();
            ({ requests } = server.swarm);
          }
        },
      };
    },
  };
}

function serverFor(session: Session, io: WorkloadIo): SwarmServer {
  const deadline = session.swarm.world.now + timeLimit;
  const onStep = (): void => {
    if (mustStop(session, io)) throw new RunEnded();
    if (session.swarm.world.now <= deadline) return;
    const message = `it is still running after ${timeLimit / hour} hours of virtual time`;
    throw new RunEnded({ exitCode: 1, message, location: 'the client', wasStopped: true });
  };
  return new SwarmServer(session, { onStep });
}

/** @throws what the simulation has thrown */
async function runClient(client: Client, server: SwarmServer): Promise<WorkloadFailure | undefined> {
  const { swarm } = server;
  const call = async (): Promise<WorkloadFailure | undefined> => {
    try {
      await client(swarm);
      return undefined;
    } catch (cause) {
      const message = errorLine(cause instanceof Error ? cause.message : String(cause)) || String(cause);
      return { exitCode: 1, message, location: placeOf(cause, swarm.requests.at(-1)), cause };
    }
  };
  const ended = call();
  const first = await Promise.race([server.failure, ended]);
  if (first === undefined || !('error' in first)) return first;
  // The ports stay open meanwhile. Another swarm might get them, and with them the client's retries.
  const grace = new AbortController();
  await Promise.race([ended, setTimeout(gracePeriod, undefined, { signal: grace.signal })]);
  grace.abort();
  if (first.error instanceof RunEnded) return first.error.failure;
  throw first.error;
}

/** The folder of the package's code: this file is in `src/serve` of a checkout, and in `dist` once it is built. */
const ownFolder = dirname(fileURLToPath(import.meta.url)).replace(/[/\\]serve$/, '') + sep;

/** The innermost place of the stack in the user's code. The errors of HTTP clients often have none. */
function placeOf(error: unknown, last: ClientRequest | undefined): string {
  const stack = error instanceof Error ? (error.stack ?? '') : '';
  for (const [, file = '', line] of stack.matchAll(/^\s+at (?:async )?(?:.*? \()?(.+?):(\d+):\d+\)?$/gm)) {
    const path = file.startsWith('file:') ? fileURLToPath(file) : file;
    if (!/^node:|[/\\]node_modules[/\\]/.test(path) && !path.startsWith(ownFolder))
      return `${relative(process.cwd(), path)}: line ${line}`;
  }
  return last === undefined ? 'the client' : `the client, after ${last.method} ${last.path.split('?')[0]},`;
}
