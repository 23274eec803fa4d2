// Runs a scenario in a world of its own, and says how it ended. Prints nothing.

import { Refusal, ScenarioFailure } from '../base/failure.ts';
import type { Limits } from '../base/fibers.ts';
import { formatTime } from '../base/time.ts';
import { callback, duration, number, options, refuseMisspelt, text, time, truth } from '../base/validate.ts';
import { Swarm } from '../cluster/swarm.ts';
import type { SwarmTypes, SwarmWorld } from '../cluster/types.ts';
import { BrokenInvariant } from '../invariants/harness/invariant.ts';
import { watchInvariants } from '../invariants/harness/watch.ts';
import { clusterShape } from '../lab/cluster.ts';
import { formSwarm } from '../lab/form-swarm.ts';
import { Lab } from '../lab/lab.ts';
import type { Outcome, Scenario } from '../lab/scenario.ts';
import { Story, type StoryLine } from '../observe/story.ts';
import type { Plan } from '../session/plan/plan.ts';
import { ScenarioRecorder } from '../session/plan/scenario-recorder.ts';
import { createTrace } from '../sim/trace.ts';
import { WorldError } from '../sim/world.ts';

export interface RunOptions {
  readonly seed: string;
  /** Told of every line of the story as it happens. */
  readonly tell?: (line: StoryLine) => void;
  /** Told of every line of the trace. */
  readonly trace?: (line: string) => void;
  /** Checks all invariants after every event. */
  readonly invariants?: boolean;
  /** Told of the world before the script begins. */
  readonly started?: (world: SwarmWorld) => void;
  /** Gets the plan of what was done. */
  readonly taken?: (plan: Plan) => void;
  /** Told of the world once the run is over, however it ended; not when there is none. */
  readonly over?: (world: SwarmWorld) => void;
}

const checkRun = options<RunOptions>({
  // JavaScript takes a number as well.
  seed: (what, value) => (typeof value === 'number' ? undefined : text(what, value)),
  tell: callback,
  trace: callback,
  invariants: truth,
  started: callback,
  taken: callback,
  over: callback,
});
const checkLimits = options<NonNullable<Scenario['limits']>>({ time, events: number });

const defaultTimeLimit = '24h';
const defaultEventLimit = 20_000_000;

/** Runs a scenario to its end. Whatever goes wrong is in the outcome. */
export function runScenario(scenario: Scenario, given: RunOptions): Outcome {
  let swarm: Swarm | undefined;
  let takePlan = (): void => {};
  let promises = 0;
  const story = given.tell && new Story(given.tell);
  const ended = (failure?: unknown): Outcome => ({
    passed: failure === undefined,
    failure: failure === undefined ? undefined : failureText(failure, swarm),
    stack: failure instanceof Error && !isOurDefect(failure) ? failure.stack : undefined,
    seed: given.seed,
    time: swarm?.world.now ?? 0,
    events: swarm?.world.handled ?? 0,
    digest: swarm?.world.digest ?? '',
    promises,
  });
  try {
    checkRun('runScenario', given);
    refuseMisspelt('the scenario', scenario, ['title', 'cluster', 'script', 'limits']);
    checkLimits('limits', scenario.limits ?? {});
    const limits: Limits = {
      time: duration('limits.time', scenario.limits?.time ?? defaultTimeLimit),
      events: scenario.limits?.events ?? defaultEventLimit,
    };
    const watchers = [
      ...(story ? [story] : []),
      ...(given.trace ? [createTrace<SwarmTypes>(given.trace)] : []),
    ];
    swarm = Swarm.create(given.seed, clusterShape(scenario.cluster), watchers);
    const { world } = swarm;
    given.started?.(world);
    if (given.invariants === true) watchInvariants(swarm);
    formSwarm(swarm, scenario.cluster);
    const recorder = given.taken && new ScenarioRecorder(world);
    takePlan = () => {
      const { cluster } = scenario;
      if (recorder)
        given.taken?.(recorder.typed.plan({ seed: given.seed, cluster, fresh: false }, world.now));
    };
    const lab = new Lab(swarm, limits, {
      say: (text) => story?.tell(world.now, 'say', '', text),
      told: (who, text) => story?.tell(world.now, 'raft', who, text),
      requested: (who, text) => story?.tell(world.now, 'request', who, text),
      kept: (promise) => {
        promises += 1;
        story?.tell(world.now, 'kept', '', promise);
      },
      typed: (host, command, stdin) => {
        story?.tell(world.now, 'command', 'operator', `on ${host}: ${command}`);
        recorder?.docker(host, command, stdin);
      },
      ...(recorder && { imaged: (name, script, on) => recorder.image(name, script, on) }),
      refused: (host, text) => story?.tell(world.now, 'trouble', host, text),
    });
    const result: unknown = scenario.script(lab);
    if (isThenable(result)) {
      // Its rejection would come after the run has ended, and be nobody's.
      result.then(undefined, () => {});
      throw new ScenarioFailure(
        'the script is async, but virtual time passes in the calls of the lab: write it without async and await',
      );
    }
    return ended();
  } catch (error) {
    return ended(error);
  } finally {
    takePlan();
    if (swarm !== undefined) given.over?.(swarm.world);
  }
}

function isThenable(
  value: unknown,
): value is { readonly then: (resolved: undefined, rejected: () => void) => unknown } {
  return typeof value === 'object' && value !== null && 'then' in value && typeof value.then === 'function';
}

/** Nothing a script can do breaks the simulation or an invariant. */
function isOurDefect(failure: Error): boolean {
  return failure instanceof WorldError || failure instanceof BrokenInvariant;
}

/** A ScenarioFailure says itself when it was, if that matters. */
function failureText(failure: unknown, swarm: Swarm | undefined): string {
  if (failure instanceof ScenarioFailure) return failure.message;
  if (failure instanceof WorldError) {
    return `the simulation broke, which is a defect of swarmlab: ${failure.message}`;
  }
  const time = formatTime(swarm?.world.now ?? 0);
  if (failure instanceof BrokenInvariant) {
    const causes = swarm?.world.lastCauses.map((cause) => `\n  ${cause}`).join('') ?? '';
    return `at ${time}: an invariant is broken, which is a defect of swarmlab: ${failure.invariant}: ${failure.details}${causes}`;
  }
  if (failure instanceof Refusal) return `at ${time}: a command was refused: ${failure.message}`;
  if (failure instanceof Error) return `at ${time}: the script threw ${failure.name}: ${failure.message}`;
  return `at ${time}: the script threw ${String(failure)}`;
}
