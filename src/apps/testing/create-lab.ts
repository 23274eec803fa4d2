// `createLab`: a scenario whose script is the caller's own code. The runner pauses until the caller finishes the lab.

import type { Lab } from '../../lab/api/lab.ts';
import type { Outcome, Scenario } from '../../lab/api/scenario.ts';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import {
  boolean,
  callback,
  seed as checkSeed,
  options,
  type Seed,
  type Shape,
} from '../../lab/base/validate.ts';
import { defaultCluster } from '../../lab/session/plan/read.ts';
import type { Session } from '../../lab/session/session.ts';
import { type ClusterRequest, clusterChecks } from '../../lab/setup/cluster.ts';
import { isRecord } from '../../simulation/model/is-record.ts';
import { assert } from '../../simulation/sim/assert.ts';
import { separateValues } from '../../tools/io/hiding/masks.ts';
import { isResultOfPredicate } from '../../tools/io/predicate-result.ts';
import type { Assumption } from '../../tools/project/assumptions.ts';
import { openLab } from '../../tools/run/open-lab.ts';
import { outcomeOfRun, type RunOptions } from '../../tools/run/scenario.ts';
import { checkLimits } from '../../tools/run/scenario-workload.ts';
import { startTest } from '../../tools/run/test.ts';
import type { Workload } from '../../tools/run/workload.ts';
import { caveatsMember, type WithCaveats } from '../../tools/sweep/caveats.ts';
import { reviewSession } from '../../tools/sweep/judge-session.ts';
import type { CaveatOptions } from '../../tools/sweep/review.ts';
import { type CallHooks, withBoundary } from './created/boundary.ts';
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

/** @internal */
export const labChecks: Shape<LabOptions> = {
  ...clusterChecks,
  seed: checkSeed,
  invariants: boolean,
  limits: checkLimits,
  onLine: callback,
};

/**
 * A project with which a lab starts.
 * @internal
 */
interface LabProject {
  readonly cwd: string | undefined;
  readonly caveatOptions: CaveatOptions;
  /** Replaces the world of a session with the deployed project. Returns what was assumed about it. */
  readonly enter: (session: Session) => readonly Assumption[];
}

/**
 * Forms a simulated swarm, and returns its lab object. It is synchronous, and opens no port or timer.
 * A call during which a property or invariant is violated throws. If you state any, end with `finish`.
 * @throws ScenarioFailure if an option is invalid
 */
export function createLab(given: LabOptions = {}): CreatedLab {
  if (isRecord(given) && 'project' in given)
    throw new ScenarioFailure(
      "the option project reads files: import createLab from 'swarmlab/testing' for it",
    );
  options(labChecks)('createLab', given);
  return startLab(given, createLab);
}

/**
 * @internal
 * @param entry the function that the user has called
 */
export function startLab(
  given: LabOptions,
  entry: () => CreatedLab,
  readProject?: ProjectReader,
): CreatedLab {
  const creation = new Error();
  Error.captureStackTrace?.(creation, entry);
  // The passwords of one lab must not mask the text of another.
  const withOwnValues = separateValues();
  const { lab, ...hooks } = withOwnValues(() => assembleLab(given, creation, readProject));
  const created = withBoundary(lab, { ...hooks, around: withOwnValues });
  const { finish } = lab;
  lab.finish = () => {
    const outcome = finish();
    if (isResultOfPredicate(created.finish))
      throw new ScenarioFailure(
        'the lab has passed, but fast-check treats a returned outcome as a failure: write `lab.finish();` as a statement, without `return`',
      );
    return outcome;
  };
  return created;
}

type ProjectReader = (machines: Partial<ClusterRequest>, cluster: ClusterRequest) => LabProject;

function assembleLab(
  given: LabOptions,
  creation: Error,
  readProject: ProjectReader | undefined,
): Omit<CallHooks, 'around'> & { readonly lab: CreatedLab } {
  const { seed = 1, invariants = false, limits, onLine, ...machines } = given;
  const { managers, ...rest } = machines;
  const cluster = managers === undefined ? { ...defaultCluster, ...rest } : { managers, ...rest };
  const project = readProject?.(machines, cluster);
  let started: Parameters<Workload['start']> | undefined;
  const workload: Workload = {
    setup: { cluster, fresh: project !== undefined },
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
  const guesses = project?.enter(session);
  const errors = new LabErrors(session);
  let isRunning = true;
  const lab = openLab(
    session,
    { ...io, cwd: project?.cwd },
    {
      folder: '.',
      locate: () => 'createLab',
      locations: new Map(),
      limits,
      isRunning: () => isRunning,
      stopError: () => errors.ofRun(),
      around: (action) => {
        if (!isRunning)
          throw new ScenarioFailure('the lab has finished, and can only be read: create another');
        const result = action();
        if (session.properties.hasFailed) throw errors.ofRun();
        return result;
      },
    },
  );
  const finish: CreatedLab['finish'] = () => {
    isRunning = false;
    const outcome = outcomeOfRun(endRun());
    if (!outcome.passed) throw errors.ofRun(outcome.failure);
    const review = reviewSession(session, project?.caveatOptions ?? {}, guesses);
    printNewCaveats('createLab', review);
    return { ...outcome, ...caveatsMember(review.caveats) };
  };
  const noteVerdicts = watchVerdicts(session.properties, creation);
  noteVerdicts(isRunning);
  return {
    lab: Object.assign(lab, { finish }),
    onError: (error) => errors.complete(error),
    onEnd: () => noteVerdicts(isRunning),
  };
}
