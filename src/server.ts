// `swarmlab/server`: a simulated swarm on real ports, as a test double for tools that use the Docker Engine API
// (docs/guides/test-double.md).

/// <reference lib="esnext.disposable" preserve="true" />

import { SwarmServer } from './apps/serve/swarm-server.ts';
import { type StartRequest, swarmStart } from './apps/serve/swarm-start.ts';
import { ScenarioFailure } from './lab/base/failure.ts';
import {
  boolean,
  seed as checkSeed,
  list,
  options,
  rejectMisspelt,
  type Seed,
  text,
} from './lab/base/validate.ts';
import { propertyFailureText } from './lab/properties/failure.ts';
import { openSession } from './lab/session/saved-session.ts';
import { Session } from './lab/session/session.ts';
import type { ClusterRequest } from './lab/setup/cluster.ts';
import { OwedVerdict } from './tools/io/owed-verdicts.ts';
import { anObject, type SystemOptions, systemChecks } from './tools/project/system.ts';
import type { ServedSwarm } from './tools/run/client.ts';
import { checkSpeed } from './tools/run/client.ts';
import { caveatChecks, withSettings } from './tools/sweep/caveat-options.ts';
import type { Caveat } from './tools/sweep/caveats.ts';
import { judgeSession, type PropertyVerdict as Verdict } from './tools/sweep/judge-session.ts';
import type { CaveatOptions } from './tools/sweep/review.ts';

export type {
  ClientRequest,
  EngineAddress,
  LineOptions,
  LineResult,
  ServedSwarm,
} from './tools/run/client.ts';
export type { PropertyVerdict as Verdict } from './tools/sweep/judge-session.ts';

interface Settings extends CaveatOptions {
  /** Default: `1`. */
  readonly seed?: Seed;
  /** The machines have not joined a swarm. Default: false. */
  readonly fresh?: boolean;
  /**
   * Virtual seconds per real second, or `max`. Default: 0, manual time: it passes only for requests, `run`
   * and `sleep`.
   */
  readonly speed?: number | 'max';
  /**
   * In manual time, a request does not wait for the leader's follow-up writes, so conflicts are common.
   * Default: false.
   */
  readonly backToBack?: boolean;
  /** Properties such as `web.running >= 2 within 30s`. They apply from the start, and again after each reset. */
  readonly properties?: readonly string[];
  /** What `save` has returned, or the text of a saved session. It takes the place of the machines and the seed. */
  readonly state?: string;
}

/** Default: 3 managers and 3 workers. */
export interface SwarmOptions extends Settings, Omit<SystemOptions, 'engine'>, Partial<ClusterRequest> {}

export interface Swarm extends ServedSwarm, AsyncDisposable {
  /** The state of the world, for `reset` and the option `state`. */
  readonly save: () => string;
  /**
   * Ends what is pending, gives the verdicts as `close` does, and goes back to a saved state, by default the first one.
   * The machines keep their ports.
   */
  readonly reset: (state?: string) => Promise<readonly Verdict[]>;
  /**
   * Closes the ports, and gives each property its verdict. It rejects if one did not hold. A second call does nothing.
   */
  readonly close: () => Promise<readonly Verdict[]>;
  /** What the verdicts of the last `reset` or `close` rest on, and the run has not shown. */
  readonly caveats: () => readonly Caveat[];
}

const checkSettings = options<Settings & SystemOptions>({
  ...systemChecks,
  seed: checkSeed,
  fresh: boolean,
  speed: checkSpeed,
  backToBack: boolean,
  properties: list(text),
  state: text,
  ...caveatChecks,
});

/** @throws ScenarioFailure for an unknown option or an invalid value */
function requestOf(given: SwarmOptions): StartRequest {
  anObject('the argument of startSwarm', given);
  const { seed = '1', fresh = false, speed, backToBack, properties = [], state, ...rest } = given;
  const { strict, failOn, accept, project, name, envFile, swarm, cluster, engine, ...machines } = rest;
  const stack = { project, name, envFile, swarm, engine: engine?.toString() };
  const settings = {
    seed,
    fresh,
    speed,
    backToBack,
    properties,
    state,
    strict,
    failOn,
    accept,
    cluster,
    ...stack,
  };
  rejectMisspelt('startSwarm', machines, [...Object.keys(settings), 'names', 'nodes']);
  checkSettings('startSwarm', settings);
  return {
    seed: String(seed),
    fresh,
    state,
    properties,
    machines,
    system: { ...stack, ...(cluster && { cluster }) },
  };
}

/** Starts a swarm in this process, with a free port of the loopback interface for each machine. */
export async function startSwarm(given: SwarmOptions = {}): Promise<Swarm> {
  const owed = new OwedVerdict(
    startSwarm,
    'there was no verdict on the properties of this swarm: end it with await swarm.close()',
  );
  const { setup, state: first, properties, described = [], guesses } = await swarmStart(requestOf(given));
  const { speed, backToBack } = given;
  const caveatOptions = withSettings(given, given.project);
  const session = new Session({ ...setup, fresh: setup.fresh || first !== undefined });
  if (first !== undefined) session.load(first);
  const stateProperties = (): void => {
    for (const service of described) session.subjects.state.described.add(service);
    for (const property of properties) session.properties.add(property, true);
  };
  stateProperties();
  const server = new SwarmServer(session, {
    speed,
    backToBack,
    stallRemedy: 'Let it pass with swarm.sleep(), or give startSwarm a speed.',
  });
  let failure: { readonly error: unknown } | undefined;
  void server.failure.then((found) => {
    failure = found;
  });
  let caveats: readonly Caveat[] = [];
  /** Gives the verdicts now. The returned function returns them, or throws unless they pass. */
  const judge = (): (() => readonly Verdict[]) => {
    const result = judgeSession(session, caveatOptions, guesses);
    const failures = session.properties.failures.map(propertyFailureText);
    caveats = result.caveats;
    return () => {
      if (result.passed) return result.verdicts;
      throw new ScenarioFailure([...failures, ...result.problems.map(({ message }) => message)].join('\n'));
    };
  };
  let isClosed = false;
  const close = async (): Promise<readonly Verdict[]> => {
    if (isClosed) return [];
    isClosed = true;
    owed.set(false);
    await server.close();
    if (failure !== undefined) throw failure.error;
    return judge()();
  };
  const reset = async (state = first): Promise<readonly Verdict[]> => {
    if (isClosed) throw new ScenarioFailure('the swarm is closed');
    // The verdicts change the world, so a bad state is refused before them.
    if (state !== undefined) {
      text('reset: the state', state);
      if (!session.properties.isEmpty) openSession(state);
    }
    server.abort(new ScenarioFailure('the swarm was reset'));
    const outcome = judge();
    session.properties.clear();
    if (state === undefined) session.reset(setup);
    else session.load(state);
    stateProperties();
    await server.openMachinePorts();
    return outcome();
  };
  try {
    await server.openMachinePorts();
  } catch (error) {
    await server.close();
    throw error;
  }
  owed.set(!session.properties.isEmpty);
  session.properties.onStated = () => owed.set(!isClosed);
  return Object.assign(server.swarm, {
    save: () => session.save(),
    reset,
    close,
    caveats: () => caveats,
    [Symbol.asyncDispose]: async () => void (await close()),
  });
}
