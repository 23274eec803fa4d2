// Runs a Docker client, the user's function or program, as the workload of a test. After the setup, the swarm is served
// on local ports, the faults begin, and the client runs.

import { setTimeout } from 'node:timers/promises';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { LimitExceeded } from '../../lab/bash/errors.ts';
import type { Session } from '../../lab/session/session.ts';
import { hour } from '../../simulation/model/duration.ts';
import { userLocation } from '../../tools/io/source-location.ts';
import {
  type Client,
  type ClientOptions,
  type ClientRequest,
  realTime,
  type ServedSwarm,
} from '../../tools/run/client.ts';
import {
  type Execution,
  errorLine,
  mustStop,
  type Workload,
  type WorkloadFailure,
  type WorkloadIo,
} from '../../tools/run/workload.ts';
import { requestLines } from './request-lines.ts';
import { type ServerOptions, SwarmServer } from './swarm-server.ts';

/** The virtual time after which a client is stopped. */
const timeLimit = 6 * hour;
const defaultTimeout = '1m';
/** How long a client may take to return once its run has ended, in wall-clock milliseconds. */
const gracePeriod = 1_000;
const unfinishedJob =
  'a background job of the setup had not ended by the end of the client, and ran no further command';

/** The error with which a client's pending and later calls reject, if the run ends before the client does. */
class RunEnded extends ScenarioFailure {
  /** Undefined if a property has ended the run. */
  readonly failure: WorkloadFailure | undefined;

  constructor(failure?: WorkloadFailure) {
    super(failure?.message ?? 'the run has ended, because a property is violated');
    this.failure = failure;
  }
}

/** One run of a client: a function in this process, or a program. */
export interface ClientRun extends Pick<Execution, 'output' | 'remarks' | 'verify'> {
  /** Such as `the client`. */
  readonly name: string;
  /** Called when the ports are open, before faults begin. */
  open?(server: SwarmServer): Promise<void>;
  /** Resolves when the client has ended. */
  run(server: SwarmServer): Promise<WorkloadFailure | undefined>;
  /**
   * Stops the client, however the run ends. It is called before the ports close, because another swarm might then get
   * those ports and receive the client's retries.
   */
  stop(): Promise<void>;
  /** Called when `run` has found no failure, and the ports are closed. */
  check?(): WorkloadFailure | undefined;
}

export function servedWorkload(
  setup: Workload,
  options: Pick<ServerOptions, 'speed' | 'backToBack'>,
  prepare: (session: Session) => ClientRun,
): Workload {
  return {
    ...setup,
    start: (session, io) => {
      const execution = setup.start(session, io);
      const { jobs } = execution;
      let requests: readonly ClientRequest[] = [];
      let client: ClientRun | undefined;
      return {
        location: () => execution.location(),
        requests: () => requestLines(requests, session.faults),
        output: () => client?.output?.(),
        remarks: () => [...(client?.remarks?.() ?? []), ...(jobs?.areRunning() ? [unfinishedJob] : [])],
        verify: () => client?.verify?.(),
        run: async () => {
          let failure = await execution.run();
          if (failure !== undefined || mustStop(session, io)) return failure;
          client = prepare(session);
          const server = new SwarmServer(session, {
            ...options,
            jobs,
            onStep: limitsOf(client, session, io),
          });
          try {
            await server.openMachinePorts();
            await client.open?.(server);
            session.faults.begin();
            failure = await runClient(client, server);
          } finally {
            await server.close();
            ({ requests } = server.swarm);
          }
          return failure ?? (mustStop(session, io) ? undefined : client.check?.());
        },
      };
    },
  };
}

function limitsOf({ name }: ClientRun, session: Session, io: WorkloadIo): () => void {
  const deadline = session.swarm.world.now + timeLimit;
  return () => {
    if (mustStop(session, io)) throw new RunEnded();
    if (session.swarm.world.now <= deadline) return;
    const message = `it is still running after ${timeLimit / hour} hours of virtual time`;
    throw new RunEnded({ exitCode: 1, message, location: name, wasStopped: true });
  };
}

/** @throws what the simulation has thrown */
async function runClient(client: ClientRun, server: SwarmServer): Promise<WorkloadFailure | undefined> {
  const first = await Promise.race([server.failure, client.run(server)]).finally(() => client.stop());
  if (first === undefined || !('error' in first)) return first;
  if (first.error instanceof RunEnded) return first.error.failure;
  if (first.error instanceof LimitExceeded)
    return {
      exitCode: 1,
      message: first.error.message,
      location: 'a background job of the setup',
      wasStopped: true,
    };
  throw first.error;
}

export function clientWorkload(setup: Workload, client: Client, options: ClientOptions): Workload {
  const { speed = 0, timeout = defaultTimeout } = options;
  const remedy = speed === 0 ? ' Time is manual: let it wait with swarm.sleep(), or give a `speed`.' : '';
  return servedWorkload(setup, options, () => {
    const name = 'the client';
    const timers = new AbortController();
    const { signal } = timers;
    let ended: Promise<WorkloadFailure | undefined> | undefined;
    const message = `it has not returned after ${timeout} of real time.${remedy} If it needs longer, raise \`timeout\``;
    const late = { exitCode: 1, message, location: name, wasStopped: true, hasTimedOut: true } as const;
    return {
      name,
      run: ({ swarm }) => {
        ended = call(client, swarm);
        return Promise.race([ended, setTimeout(realTime('timeout', timeout), late, { signal })]);
      },
      stop: async () => {
        await Promise.race([ended, setTimeout(gracePeriod, undefined, { signal })]);
        timers.abort();
      },
    };
  });
}

async function call(client: Client, swarm: ServedSwarm): Promise<WorkloadFailure | undefined> {
  try {
    await client(swarm);
    return undefined;
  } catch (cause) {
    const message = errorLine(cause instanceof Error ? cause.message : String(cause)) || String(cause);
    return { exitCode: 1, message, location: placeOf(cause, swarm.requests.at(-1)), cause };
  }
}

/** The source line of an error, or else the last request: the stacks of HTTP clients often lack the user's code. */
function placeOf(error: unknown, last: ClientRequest | undefined): string {
  const location = userLocation(error instanceof Error ? error.stack : undefined);
  if (location !== undefined) return location;
  return last === undefined ? 'the client' : `the client, after ${last.method} ${last.path.split('?')[0]},`;
}
