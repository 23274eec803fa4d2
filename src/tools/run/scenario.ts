// Runs a scenario in a new world and returns its outcome. Prints nothing.

import type { Background } from '../../lab/api/background.ts';
import { clusterShape } from '../../lab/api/cluster.ts';
import { formSwarm } from '../../lab/api/form-swarm.ts';
import { Lab } from '../../lab/api/lab.ts';
import type { LabListener } from '../../lab/api/listener.ts';
import type { Outcome, Scenario } from '../../lab/api/scenario.ts';
import { Rejection, ScenarioFailure } from '../../lab/base/failure.ts';
import type { Limits } from '../../lab/base/fibers.ts';
import { formatTime } from '../../lab/base/time.ts';
import {
  boolean,
  callback,
  seed as checkSeed,
  duration,
  number,
  options,
  rejectMisspelt,
  type Seed,
  time,
} from '../../lab/base/validate.ts';
import { NotSimulatedList } from '../../lab/observe/not-simulated.ts';
import { Story, type StoryKind, type StoryLine } from '../../lab/observe/story/story.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import { ScenarioRecorder } from '../../lab/session/plan/scenario-recorder.ts';
import { Swarm } from '../../simulation/cluster/swarm.ts';
import type { SwarmTypes, SwarmWorld } from '../../simulation/cluster/types.ts';
import { BrokenInvariant } from '../../simulation/invariants/harness/invariant.ts';
import { watchInvariants, withUnchecked } from '../../simulation/invariants/harness/watch.ts';
import { createTrace } from '../../simulation/sim/trace.ts';
import { WorldError } from '../../simulation/sim/world.ts';

export interface RunOptions {
  readonly seed: Seed;
  /** Checks all invariants after every event. Default: false. */
  readonly invariants?: boolean;
  /** Called with each line of the story as it happens. */
  readonly onLine?: (line: StoryLine) => void;
  /** Called with each line of the event trace. */
  readonly trace?: (line: string) => void;
  /** Called with the new world, before the swarm is formed and the script starts. */
  readonly onStart?: (world: SwarmWorld) => void;
  /** Called after the run with a plan that replays it. */
  readonly onPlan?: (plan: Plan) => void;
  /** The plan also has the waits for convergence. Default: false. */
  readonly recordsWaits?: boolean;
  /** Called with the world after the run, whether it passed or failed. Not called if no world was created. */
  readonly onEnd?: (world: SwarmWorld) => void;
  /** @deprecated Use `onLine`. */
  readonly tell?: (line: StoryLine) => void;
  /** @deprecated Use `onStart`. */
  readonly started?: (world: SwarmWorld) => void;
  /** @deprecated Use `onPlan`. */
  readonly taken?: (plan: Plan) => void;
  /** @deprecated Use `onEnd`. */
  readonly over?: (world: SwarmWorld) => void;
}

const checkRun = options<RunOptions>({
  seed: checkSeed,
  invariants: boolean,
  onLine: callback,
  trace: callback,
  onStart: callback,
  onPlan: callback,
  recordsWaits: boolean,
  onEnd: callback,
  tell: callback,
  started: callback,
  taken: callback,
  over: callback,
});
const checkLimits = options<NonNullable<Scenario['limits']>>({ time, events: number });

const defaultTimeLimit = '24h';
const defaultEventLimit = 20_000_000;

/** Runs a scenario to its end. Failures are returned in the outcome, not thrown. */
export function runScenario(scenario: Scenario, given: RunOptions): Outcome {
  const { onLine = given.tell, onStart = given.started, onPlan = given.taken, onEnd = given.over } = given;
  const seed = String(given.seed);
  let swarm: Swarm | undefined;
  let emitPlan = (): void => {};
  let promises = 0;
  let unchecked: string | undefined;
  const notSimulated = new NotSimulatedList();
  const story = onLine && new Story(onLine);
  const ended = (failure?: unknown): Outcome => ({
    passed: failure === undefined,
    failure: failure === undefined ? undefined : failureText(failure, swarm),
    stack: failure instanceof Error && !isSimulatorBug(failure) ? failure.stack : undefined,
    seed,
    time: swarm?.world.now ?? 0,
    events: swarm?.world.handled ?? 0,
    digest: swarm?.world.digest ?? '',
    promises,
    ...(unchecked !== undefined && { unchecked }),
    ...notSimulated.member,
  });
  try {
    checkRun('runScenario', given);
    const limits = limitsOf(scenario);
    const watchers = [
      ...(story ? [story] : []),
      ...(given.trace ? [createTrace<SwarmTypes>(given.trace)] : []),
    ];
    swarm = Swarm.create(seed, clusterShape(scenario.cluster), watchers);
    const { world } = swarm;
    story?.follow(world);
    notSimulated.watch(swarm);
    onStart?.(world);
    if (given.invariants === true) {
      watchInvariants(swarm, undefined, (text) => {
        unchecked = withUnchecked(unchecked, text);
      });
    }
    formSwarm(swarm, scenario.cluster);
    const recorder = onPlan && new ScenarioRecorder(world);
    emitPlan = () => {
      const { cluster } = scenario;
      if (recorder) onPlan?.(recorder.history.plan({ seed, cluster, fresh: false }, world.now));
    };
    const addLine: ScenarioContext['addLine'] = (kind, who, text) => {
      if (kind === 'kept') promises += 1;
      story?.addLine(world.now, kind, who, text);
    };
    const recordsWaits = given.recordsWaits === true;
    playScenario(scenario, { swarm, limits, addLine, notSimulated, recorder, recordsWaits });
    return ended();
  } catch (error) {
    return ended(error);
  } finally {
    emitPlan();
    if (swarm !== undefined) onEnd?.(swarm.world);
  }
}

/** @throws ScenarioFailure if the scenario is malformed */
export function limitsOf(scenario: Scenario): Limits {
  rejectMisspelt('the scenario', scenario, ['title', 'cluster', 'script', 'limits']);
  checkLimits('limits', scenario.limits ?? {});
  return {
    time: duration('limits.time', scenario.limits?.time ?? defaultTimeLimit),
    events: scenario.limits?.events ?? defaultEventLimit,
  };
}

interface ScenarioContext {
  readonly swarm: Swarm;
  readonly limits: Limits;
  /** Adds a line to the story. */
  readonly addLine: (kind: StoryKind, who: string, text: string) => void;
  readonly notSimulated: NotSimulatedList;
  readonly recorder: ScenarioRecorder | undefined;
  readonly recordsWaits?: boolean;
  readonly background?: Background;
}

/** Calls the script of a scenario in a swarm that has been formed. */
export function playScenario(scenario: Scenario, context: ScenarioContext): void {
  const { swarm, limits, addLine, notSimulated, recorder, recordsWaits = false, background } = context;
  const listener: LabListener = {
    onSay: (text) => addLine('say', '', text),
    onRaft: (who, text) => addLine('raft', who, text),
    onRequest: (who, text) => addLine('request', who, text),
    onAssertion: (description) => addLine('kept', '', description),
    onCommand: (host, command, stdin) => {
      addLine('command', 'operator', `on ${host}: ${command}`);
      recorder?.docker(host, command, stdin);
    },
    ...(recorder && { onImage: (name, script, on) => recorder.image(name, script, on) }),
    ...(recordsWaits && { onConverged: (service, limit) => recorder?.converged(service, limit) }),
    onStderr: (host, text) => {
      addLine('trouble', host, text);
      notSimulated.addMessage(text);
    },
  };
  const result: unknown = scenario.script(new Lab(swarm, limits, listener, background));
  if (!isThenable(result)) return;
  // The promise may reject after the run has ended, which would be an unhandled rejection.
  result.then(undefined, () => {});
  throw new ScenarioFailure(
    'the script is async, but virtual time passes in the calls of the lab: write it without async and await',
  );
}

function isThenable(
  value: unknown,
): value is { readonly then: (resolved: undefined, rejected: () => void) => unknown } {
  return typeof value === 'object' && value !== null && 'then' in value && typeof value.then === 'function';
}

/** A script cannot break the simulation or an invariant, so these errors are bugs in swarmlab. */
function isSimulatorBug(failure: Error): boolean {
  return failure instanceof WorldError || failure instanceof BrokenInvariant;
}

/** Prefixes the virtual time, except for a `ScenarioFailure`, which includes it where it matters. */
export function failureText(failure: unknown, swarm: Swarm | undefined): string {
  if (failure instanceof ScenarioFailure) return failure.message;
  if (failure instanceof WorldError) {
    return `the simulation broke, which is a bug in swarmlab: ${failure.message}`;
  }
  const time = formatTime(swarm?.world.now ?? 0);
  if (failure instanceof BrokenInvariant) {
    const causes = swarm?.world.lastCauses.map((cause) => `\n  ${cause}`).join('') ?? '';
    return `at ${time}: an invariant is violated, which is a bug in swarmlab: ${failure.invariant} (${failure.id}): ${failure.details}${causes}`;
  }
  if (failure instanceof Rejection) return `at ${time}: a command failed: ${failure.message}`;
  if (failure instanceof Error) return `at ${time}: the script threw ${failure.name}: ${failure.message}`;
  return `at ${time}: the script threw ${String(failure)}`;
}
