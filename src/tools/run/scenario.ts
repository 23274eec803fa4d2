// Runs a scenario in a new world and returns its outcome. Prints nothing.

import type { Outcome, Scenario } from '../../lab/api/scenario.ts';
import { isError } from '../../lab/base/is-error.ts';
import { boolean, callback, seed as checkSeed, options, type Seed } from '../../lab/base/validate.ts';
import type { StoryLine } from '../../lab/observe/story/story.ts';
import { positionOf } from '../../lab/properties/end-of-run.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import { isSimulatorError } from '../../lab/session/simulator-error.ts';
import type { SwarmWorld } from '../../simulation/cluster/types.ts';
import { withRefusal } from './refused-plan.ts';
import { failureText, scenarioWorkload } from './scenario-workload.ts';
import { problemLines, scriptOutcome } from './session-run.ts';
import type { TestRun } from './test.ts';
import { runTestSync } from './test.ts';

export interface RunOptions {
  /** Default: 1. */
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
});
/**
 * Runs a scenario to its end. Failures are returned in the outcome, not thrown: in a test, use
 * `assertScenario` of `swarmlab/testing`.
 */
export function runScenario(scenario: Scenario, given: Partial<RunOptions> = {}): Outcome {
  // An outcome needs the seed, so it cannot carry this error.
  if (given === null) checkRun('runScenario', given);
  const { onLine, onStart, onPlan, onEnd, invariants = false, trace, recordsWaits } = given;
  const seed = String(given.seed ?? 1);
  let world: SwarmWorld | undefined;
  let run: TestRun | undefined;
  try {
    checkRun('runScenario', given);
    const workload = scenarioWorkload(scenario, {
      locate: () => scenario.title,
      recordsWaits,
      staysOpen: true,
    });
    run = runTestSync(
      { workload, seed },
      {
        invariants,
        hasStory: onLine !== undefined,
        ...(onLine && { onLine }),
        ...(trace && { trace }),
        onStart: (started) => {
          world = started;
          onStart?.(started);
        },
      },
    );
    return outcomeOfRun(run);
  } catch (error) {
    const end = world === undefined ? { time: 0, events: 0, digest: '' } : positionOf(world);
    return {
      passed: false,
      failure: failureText(error, world),
      stack: stackOf(error),
      seed,
      ...end,
      assertions: 0,
    };
  } finally {
    const plan = onPlan && run?.plan();
    if (run !== undefined && plan !== undefined) onPlan?.(withRefusal(plan, run));
    if (world !== undefined) onEnd?.(world);
  }
}

export function outcomeOfRun(run: TestRun): Outcome {
  const { session, error, failure } = run;
  const { exitCode: _, ...outcome } = scriptOutcome(run);
  return {
    ...outcome,
    failure:
      error === undefined
        ? (failure?.message ?? problemLines(run)[0])
        : failureText(error, session.swarm.world),
    stack: stackOf(failure?.cause),
  };
}

function stackOf(error: unknown): string | undefined {
  return isError(error) && !isSimulatorError(error) ? error.stack : undefined;
}
