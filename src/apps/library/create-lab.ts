// `createLab`: runs a scenario whose script is the caller's own code. The run ends when the caller calls `finish`.

import { Lab } from '../../lab/api/lab.ts';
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
import { cloneSession } from '../../lab/operations/clone.ts';
import type { Session } from '../../lab/session/session.ts';
import { type ClusterRequest, clusterChecks, defaultCluster } from '../../lab/setup/cluster.ts';
import { isRecord } from '../../simulation/model/is-record.ts';
import { assert } from '../../simulation/sim/assert.ts';
import { separateValues } from '../../tools/io/hiding/masks.ts';
import { OwedVerdict } from '../../tools/io/owed-verdicts.ts';
import type { Assumption } from '../../tools/project/assumptions.ts';
import { checkAccept, ownAcceptances } from '../../tools/project/load/caveat-acceptance.ts';
import { openLab } from '../../tools/run/open-lab.ts';
import { outcomeOfRun, type RunOptions } from '../../tools/run/scenario.ts';
import { checkLimits } from '../../tools/run/scenario-workload.ts';
import { startTest } from '../../tools/run/test.ts';
import type { Workload } from '../../tools/run/workload.ts';
import { caveatsMember, type WithCaveats } from '../../tools/sweep/caveats.ts';
import { reviewSession } from '../../tools/sweep/judge-session.ts';
import type { CaveatOptions } from '../../tools/sweep/review.ts';
import { type CallHooks, withBoundary } from './boundary.ts';
import { LabErrors } from './errors.ts';
import { printNewCaveats } from './review-text.ts';

/**
 * A scenario's `cluster`, and the settings of the run. Without `managers`, there are 3 managers and by
 * default 3 workers.
 */
export interface LabOptions
  extends Partial<ClusterRequest>,
    Pick<Scenario, 'limits'>,
    Pick<RunOptions, 'onLine'>,
    Pick<CaveatOptions, 'accept'> {
  /** The machines as one object, as `plans` and a scenario take them, in place of `managers`, `workers` and the like. */
  readonly cluster?: ClusterRequest;
  /** The same seed and the same calls give the same run. Default: 1. */
  readonly seed?: Seed;
  /** Also checks the simulator's own invariants after every event, such as Raft's safety. Default: false. */
  readonly invariants?: boolean;
}

/** The lab object of a scenario, with methods that copy and end the run. */
export interface CreatedLab extends Lab {
  /**
   * Returns an independent lab at the same moment. Properties that are strings carry over with their state.
   * @param options `seed` decides the later timing and races. Without it, the clone continues as the original would
   * @throws ScenarioFailure while an invariant, a property that is a function, a listener or traffic is in force:
   * start those in the clone
   */
  clone(options?: { readonly seed?: Seed }): CreatedLab;
  /**
   * Ends the run as a scenario ends: virtual time passes until each property has its verdict. It prints the caveats of
   * a pass. Afterwards, the lab can only be read.
   * @throws ScenarioFailure if a property or invariant is violated or not tested
   */
  finish(): Outcome & WithCaveats;
  /**
   * Ends the run without a verdict, as before `fc.pre`. Afterwards, the lab can only be read. It does nothing if the
   * lab has ended.
   */
  discard(): void;
}

/** @internal */
export const labChecks: Shape<LabOptions> = {
  ...clusterChecks,
  cluster: options<ClusterRequest>(clusterChecks),
  seed: checkSeed,
  invariants: boolean,
  limits: checkLimits,
  onLine: callback,
  accept: checkAccept,
};

type CloneOptions = Pick<LabOptions, 'seed'>;

const checkClone = options<CloneOptions>({ seed: checkSeed });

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
 * A call during which a property or invariant is violated throws. If you state any, end with `finish` or `discard`.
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
  original?: OriginalLab,
): CreatedLab {
  const verdict = new OwedVerdict(
    entry,
    'there was no verdict on the properties of this lab: end it with lab.finish(), or with lab.discard() if you need none',
  );
  // The passwords of one lab must not mask the text of another.
  const withOwnValues = separateValues(/* isClone */ original !== undefined);
  const { lab, clone, onError, owesVerdict } = withOwnValues(() => assembleLab(given, readProject, original));
  const onEnd = (): void => verdict.set(owesVerdict());
  onEnd();
  const whole: CreatedLab = Object.assign(lab, {
    clone: (cloneOptions: CloneOptions = {}) => clone(cloneOptions, created.clone),
  });
  const created: CreatedLab = withBoundary(whole, { onError, onEnd, around: withOwnValues, onInnerCall });
  return created;
}

/** Rejects `clone` during another call of the lab, because the world may then be in the middle of an event. */
function onInnerCall(method: PropertyKey): void {
  if (method === 'clone')
    throw new ScenarioFailure(
      'lab.clone cannot run during another call of the lab: call it afterwards, for example after lab.next',
    );
}

type ProjectReader = (machines: Partial<ClusterRequest>, cluster: ClusterRequest) => LabProject;

/** The lab of which a new lab is a clone. */
interface OriginalLab {
  readonly errors: LabErrors;
  readonly copyInto: (session: Session, lab: Lab) => void;
}

interface AssembledLab extends Pick<CallHooks, 'onError'> {
  readonly lab: Lab & Pick<CreatedLab, 'finish' | 'discard'>;
  readonly clone: (given: CloneOptions, entry: () => CreatedLab) => CreatedLab;
  readonly owesVerdict: () => boolean;
}

function assembleLab(
  given: LabOptions,
  readProject: ProjectReader | undefined,
  original: OriginalLab | undefined,
): AssembledLab {
  const { seed = 1, invariants = false, limits, onLine, accept, cluster: whole, ...parts } = given;
  const twice = Object.entries(parts).find(([key, value]) => value !== undefined && key in (whole ?? {}));
  if (twice !== undefined)
    throw new ScenarioFailure(`createLab has ${twice[0]} both in \`cluster\` and beside it: remove one`);
  const machines = { ...parts, ...whole };
  const { managers, ...rest } = machines;
  const cluster = managers === undefined ? { ...defaultCluster, ...rest } : { managers, ...rest };
  const project = readProject?.(machines, cluster);
  const accepted = [...ownAcceptances(accept), ...(project?.caveatOptions.accept ?? [])];
  let started: Parameters<Workload['start']> | undefined;
  const workload: Workload = {
    setup: { cluster, fresh: project !== undefined || original !== undefined },
    start: (...args) => {
      started = args;
      return { location: () => undefined, run: () => undefined };
    },
  };
  const endRun = startTest(
    { workload, seed: String(seed) },
    {
      invariants,
      isClone: original !== undefined,
      hasStory: onLine !== undefined,
      ...(onLine && { onLine }),
    },
  );
  assert(started !== undefined, 'the runner has started the workload');
  const [session, io] = started;
  const guesses = project?.enter(session);
  const errors = new LabErrors(session, original?.errors);
  let ending: 'has finished' | 'was discarded' | undefined;
  const requireRunning = (): void => {
    if (ending) throw new ScenarioFailure(`the lab ${ending}, and can only be read: create another`);
  };
  const lab = openLab(
    session,
    { ...io, cwd: project?.cwd },
    {
      folder: '.',
      locate: () => 'createLab',
      locations: new Map(),
      limits,
      isRunning: () => ending === undefined,
      stopError: () => errors.ofRun(),
      around: (action) => {
        requireRunning();
        const result = action();
        if (session.properties.hasFailed) throw errors.ofRun();
        return result;
      },
    },
  );
  // Copy after `openLab`, so that the watchers of the world have the same order as in the original.
  original?.copyInto(session, lab);
  const finish: CreatedLab['finish'] = () => {
    if (ending === 'was discarded') requireRunning();
    ending = 'has finished';
    const outcome = outcomeOfRun(endRun());
    if (!outcome.passed) throw errors.ofRun(outcome.failure);
    const review = reviewSession(session, { accept: accepted }, guesses);
    if (review.problems.length > 0)
      throw errors.ofRun(review.problems.map(({ message }) => message).join('\n'));
    printNewCaveats('createLab', review);
    return { ...outcome, seed: lab.seed, ...caveatsMember(review.caveats) };
  };
  const discard = (): void => {
    ending ??= 'was discarded';
  };
  // The original lab gives the verdicts of the properties that a clone has inherited.
  const inherited = original === undefined ? 0 : session.properties.results.length;
  const owesVerdict = (): boolean => {
    const { results, cannotPass } = session.properties;
    const isOpen = results.slice(inherited).some(({ isJudged }) => !isJudged || cannotPass);
    return isOpen && ending === undefined && !errors.hasThrown;
  };
  // The clone's initial world has only one machine, because the copy replaces it at once.
  const settings = { managers: 1, invariants, accept, ...(limits && { limits }) };
  const sameProject = project && (() => ({ ...project, enter: () => guesses ?? [] }));
  const clone: AssembledLab['clone'] = (cloneOptions, entry) => {
    checkClone('clone', cloneOptions);
    requireRunning();
    return startLab(settings, entry, sameProject, {
      errors,
      copyInto: (newSession, newLab) => {
        cloneSession(session, newSession, cloneOptions.seed?.toString());
        Lab.continueFrom(lab, newLab);
      },
    });
  };
  return {
    lab: Object.assign(lab, { finish, discard }),
    clone,
    owesVerdict,
    onError: (error) => errors.complete(error),
  };
}
