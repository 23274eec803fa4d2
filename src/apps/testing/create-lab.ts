// `createLab`: a scenario whose script is the caller's own code. The runner pauses until the caller finishes the lab.

import type { Lab } from '../../lab/api/lab.ts';
import type { Outcome, Scenario } from '../../lab/api/scenario.ts';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { boolean, callback, seed as checkSeed, options, type Seed } from '../../lab/base/validate.ts';
import { defaultCluster } from '../../lab/session/plan/read.ts';
import { type ClusterRequest, clusterChecks } from '../../lab/setup/cluster.ts';
import { assert } from '../../simulation/sim/assert.ts';
import { openLab } from '../../tools/run/open-lab.ts';
import { outcomeOfRun, type RunOptions } from '../../tools/run/scenario.ts';
import { checkLimits } from '../../tools/run/scenario-workload.ts';
import { startTest } from '../../tools/run/test.ts';
import type { Workload } from '../../tools/run/workload.ts';
import { caveatsMember, type WithCaveats } from '../../tools/sweep/caveats.ts';
import { reviewSession } from '../../tools/sweep/judge-session.ts';
import { withBoundary } from './created/boundary.ts';
import { LabErrors } from './created/errors.ts';
import { watchVerdicts } from './created/unfinished.ts';
import { printNewCaveats } from './review-text.ts';

/**
 * A scenario's `cluster`, and the settings of the run. Without `managers`, there are 3 managers and by
 * default 3 workers.
 */
export interface LabOptions
  extends Partial<ClusterRequest>,
    Pick<Scenario, 'limits'>,
    Pick<RunOptions, 'onLine'> {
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
  onLine: callback,
});

/**
 * Forms a simulated swarm, and returns its lab object. It is synchronous, and opens no port or timer.
 * A call during which a property or invariant is violated throws. If you state any, end with `finish`.
 * @throws ScenarioFailure if an option is invalid
 */
export function createLab(given: LabOptions = {}): CreatedLab {
  checkOptions('createLab', given);
  const { seed = 1, invariants = false, limits, onLine, managers, ...rest } = given;
  const cluster = managers === undefined ? { ...defaultCluster, ...rest } : { managers, ...rest };
  let started: Parameters<Workload['start']> | undefined;
  const workload: Workload = {
    setup: { cluster, fresh: false },
    start: (...args) => {
      started = args;
      return { location: () => undefined, run: () => undefined };
    },
  };
  const endRun = startTest(
    { workload, seed: String(seed) },
    { invariants, hasStory: onLine !== undefined, ...(onLine && { onLine }) },
  );
  assert(started !== undefined, 'the runner has started the workload');
  const [session, io] = started;
  const errors = new LabErrors(session);
  let isRunning = true;
  const lab = openLab(session, io, {
    folder: '.',
    locate: () => 'createLab',
    locations: new Map(),
    limits,
    isRunning: () => isRunning,
    stopError: () => errors.ofRun(),
    around: (action) => {
      if (!isRunning) throw new ScenarioFailure('the lab has finished, and can only be read: create another');
      const result = action();
      if (session.properties.hasFailed) throw errors.ofRun();
      return result;
    },
  });
  const finish: CreatedLab['finish'] = () => {
    isRunning = false;
    const outcome = outcomeOfRun(endRun());
    if (!outcome.passed) throw errors.ofRun(outcome.failure);
    const review = reviewSession(session, {});
    printNewCaveats('createLab', review);
    return { ...outcome, ...caveatsMember(review.caveats) };
  };
  const creation = new Error();
  Error.captureStackTrace?.(creation, createLab);
  const noteVerdicts = watchVerdicts(session.properties, creation);
  return withBoundary(Object.assign(lab, { finish }), {
    onError: (error) => errors.complete(error),
    onEnd: () => noteVerdicts(isRunning),
  });
}
