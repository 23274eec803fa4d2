// `createLab`: a scenario whose script is the caller's own code. The runner pauses until the caller finishes the lab.

import type { Lab } from '../../lab/api/lab.ts';
import type { Outcome, Scenario } from '../../lab/api/scenario.ts';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { boolean, seed as checkSeed, options, type Seed } from '../../lab/base/validate.ts';
import { propertyFailureText } from '../../lab/properties/failure.ts';
import { defaultCluster } from '../../lab/session/plan/read.ts';
import type { Session } from '../../lab/session/session.ts';
import { type ClusterRequest, clusterChecks } from '../../lab/setup/cluster.ts';
import { assert } from '../../simulation/sim/assert.ts';
import { masked } from '../../tools/io/hiding/masks.ts';
import { openLab } from '../../tools/run/open-lab.ts';
import { outcomeOfRun } from '../../tools/run/scenario.ts';
import { checkLimits } from '../../tools/run/scenario-workload.ts';
import { startTest, type TestRun } from '../../tools/run/test.ts';
import type { Workload } from '../../tools/run/workload.ts';
import { caveatsMember, type WithCaveats } from '../../tools/sweep/caveats.ts';
import { reviewSession } from '../../tools/sweep/judge-session.ts';
import { printCaveats } from './review-text.ts';

/**
 * A scenario's `cluster`, and the settings of the run. Without `managers`, there are 3 managers and by
 * default 3 workers.
 */
export interface LabOptions extends Partial<ClusterRequest>, Pick<Scenario, 'limits'> {
  /** The same seed and the same calls give the same run. Default: 1. */
  readonly seed?: Seed;
  /** Also checks the simulator's own invariants after every event, such as Raft's safety. Default: false. */
  readonly invariants?: boolean;
}

/** The lab object of a scenario, with a method that ends the run. */
export interface CreatedLab extends Lab {
  /**
   * Ends the run as a scenario ends: virtual time passes until each property has its verdict. It prints the caveats of
   * a pass. Afterwards, the lab can only be read.
   * @throws ScenarioFailure if a property or invariant is violated or not tested
   */
  finish(): Outcome & WithCaveats;
}

const checkOptions = options<LabOptions>({
  ...clusterChecks,
  seed: checkSeed,
  invariants: boolean,
  limits: checkLimits,
});

/**
 * Forms a simulated swarm, and returns its lab object. It is synchronous, opens no port or timer, and needs no cleanup.
 * A call during which a property or invariant is violated throws, and so does `finish`.
 * @throws ScenarioFailure if an option is invalid
 */
export function createLab(given: LabOptions = {}): CreatedLab {
  checkOptions('createLab', given);
  const { seed = 1, invariants = false, limits, managers, ...rest } = given;
  const cluster = managers === undefined ? { ...defaultCluster, ...rest } : { managers, ...rest };
  let isRunning = true;
  let lab: Lab | undefined;
  const workload: Workload = {
    setup: { cluster, fresh: false },
    start: (session, io) => {
      const stopError = (): Error =>
        errorOf(session, session.properties.failures.map(propertyFailureText).join('\n'));
      const around = <Result>(action: () => Result): Result => {
        if (!isRunning)
          throw new ScenarioFailure('the lab has finished, and can only be read: create another');
        const result = action();
        if (session.properties.hasFailed) throw stopError();
        return result;
      };
      const place = { folder: '.', locate: () => 'createLab', locations: new Map() };
      lab = openLab(session, io, { ...place, limits, around, stopError, isRunning: () => isRunning });
      return { location: () => undefined, run: () => undefined };
    },
  };
  const endRun = startTest({ workload, seed: String(seed) }, { invariants, hasStory: false });
  assert(lab !== undefined, 'the runner has started the workload');
  const finish: CreatedLab['finish'] = () => {
    isRunning = false;
    return passedOutcome(endRun());
  };
  return Object.assign(lab, { finish });
}

/** @throws ScenarioFailure unless the run has passed */
function passedOutcome(run: TestRun): Outcome & WithCaveats {
  const outcome = outcomeOfRun(run);
  if (!outcome.passed) throw errorOf(run.session, outcome.failure ?? 'the run has failed');
  const review = reviewSession(run.session, {});
  printCaveats('createLab', review);
  return { ...outcome, ...caveatsMember(review.caveats) };
}

function errorOf({ beginning, properties: { thrown } }: Session, text: string): Error {
  return new ScenarioFailure(
    masked(`${text} (seed ${beginning.seed})`),
    thrown === undefined ? {} : { cause: thrown },
  );
}
