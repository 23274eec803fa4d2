// Finds the gaps of a sweep (a series of runs with one verdict) from the outcomes of its runs. A gap is something that
// the sweep has not shown, such as a kind of fault that was never injected. Reports list gaps as caveats.

import { groupsOf } from '../../lab/base/groups.ts';
import type { PropertyEvidence } from './evidence.ts';
import { rounded } from './evidence-text.ts';
import { hasFailed, type RunOutcome } from './outcome.ts';
import { readRunName } from './run-name.ts';
import { unusedSettingIds } from './unused-settings.ts';

/** Something that a sweep has not shown. */
export interface Gap {
  /** The ID of the gap's caveat, if it is reported as one. Default: `not-exposed`. */
  readonly id?: string;
  /** The properties that it affects. Default: the one that `subject` names, if any. */
  readonly properties?: readonly string[];
  /** What it concerns, such as a property or `shard 2/4`: the name of its JUnit test case. */
  readonly subject: string;
  readonly message: string;
  readonly remedy?: string;
  /** Set if the gap's caveat fails the test, unless the user accepts the caveat. */
  readonly fails?: true;
}

/**
 * The caveats of the properties that held and of the runs that passed, each once.
 * @param isPart these runs are only a part of the sweep, so other runs may test what these have not
 */
export function ownCaveats(
  properties: readonly PropertyEvidence[],
  outcomes: readonly RunOutcome[],
  isPart = false,
): readonly Gap[] {
  const ofProperties = properties
    .filter(({ verdict }) => verdict === 'held')
    .flatMap(({ property, caveats = [] }) =>
      caveats.map((caveat) => ({ subject: property, ...caveat, affects: [property] })),
    );
  const ofWorkload = outcomes
    .flatMap((each) => (hasFailed(each) ? [] : (each.workloadCaveats ?? [])))
    .map((caveat) => ({ subject: 'the workload', ...caveat, affects: [] }));
  // Ignore the runs that lost the machine on which the script runs, because they record no caveats.
  const complete = outcomes.filter(({ lostOwnMachine }) => lostOwnMachine === undefined);
  return groupsOf([...ofProperties, ...ofWorkload], ({ id, subject }) => [id, subject]).flatMap((alike) => {
    const failing = alike.find((each) => each.fails);
    const { id, subject, text, remedy } = failing ?? alike[0];
    const fails = failing !== undefined && !isPart && failsEveryRun(id, complete);
    if (!fails && unusedSettingIds.includes(id) && alike.length < complete.length) return [];
    const affected = alike.flatMap(({ affects }) => affects);
    const more = { ...(affected.length > 0 && { properties: affected }), ...(fails && { fails }) };
    return { id, subject, message: text, remedy, ...more };
  });
}

/** Whether all runs of one scenario have a failing caveat with this ID. Its subject may differ from seed to seed. */
function failsEveryRun(id: string, outcomes: readonly RunOutcome[]): boolean {
  const hasCaveat = ({ properties, workloadCaveats = [] }: RunOutcome): boolean =>
    [...workloadCaveats, ...properties.flatMap(({ caveats = [] }) => caveats)].some(
      (each) => each.id === id && each.fails,
    );
  return groupsOf(outcomes, ({ scenario }) => scenario).some((runs) => runs.every(hasCaveat));
}

/** A recovery that takes more than this share of its limit gets a caveat, and all further seeds of a search. */
export const nearLimitShare = 0.9;

/** The caveat of a property that has held, if its slowest recovery came very close to the limit. */
export function nearLimitGaps(property: string, within: number, slowest = 0): readonly Gap[] {
  if (within === 0 || slowest <= nearLimitShare * within) return [];
  const percent = Math.floor((100 * slowest) / within);
  const message = `rare timings may violate "${property}": a recovery took ${percent} % of the limit`;
  const remedy = 'shorten the recovery, or allow more time';
  return [{ id: 'near-limit', subject: property, properties: [property], message, remedy }];
}

/** A gap for each service that an assertion checks, if no run had hit it with a fault before the assertion. */
export function unexposedAssertions(outcomes: readonly RunOutcome[]): readonly Gap[] {
  if (outcomes.some(hasFailed)) return [];
  const services = new Set(outcomes.flatMap(({ asserted = {} }) => Object.keys(asserted)));
  return [...services]
    .filter((service) => !outcomes.some(({ asserted }) => asserted?.[service] === true))
    .map((service) => ({
      id: 'not-exposed',
      subject: service,
      message: `no fault hit a machine of ${service} before an assertion about it`,
      remedy: 'let a fault hit one, or state a property',
    }));
}

/** The kinds of fault that the user has listed, and that no run has had. */
export function missedKinds(outcomes: readonly RunOutcome[]): readonly Gap[] {
  if (outcomes.some(hasFailed)) return [];
  const kinds = new Set(outcomes.flatMap(({ listedKinds = {} }) => Object.keys(listedKinds)));
  const missed = [...kinds].filter(
    (kind) => !outcomes.some(({ listedKinds }) => listedKinds?.[kind] === true),
  );
  if (missed.length === 0) return [];
  return [
    {
      id: 'never-injected',
      subject: missed.join(','),
      message: `no run had a fault of the kind ${missed.join(' or ')}`,
      remedy: 'try more runs, or check that the workload gives it something to hit',
    },
  ];
}

export function staleCounterexamples(outcomes: readonly RunOutcome[]): readonly Gap[] {
  return outcomes.filter(({ isStale }) => isStale).map(staleGap);
}

function staleGap({ run, unmatched }: RunOutcome): Gap {
  const { seed, faults } = readRunName(run);
  const reason =
    unmatched === undefined
      ? 'it no longer touches its property: remove it from the file'
      : `no machine matches ${unmatched.join(' or ')}: correct it in the file, or remove it`;
  return {
    id: 'stale-counterexample',
    subject: run,
    message: `the saved counterexample "${faults}" (seed ${seed}) is stale, because ${reason}`,
  };
}

/** A gap for the first run in which the user's script passed only because a lost machine came back. */
export function waitsForRepair(outcomes: readonly RunOutcome[]): readonly Gap[] {
  const waits = outcomes.flatMap(({ run, workload, waitedForRepair }) =>
    waitedForRepair !== undefined && workload.verdict === 'held' ? { run, ...waitedForRepair } : [],
  );
  return waits.slice(0, 1).map(({ run, took, usual }) => ({
    id: 'waits-for-repair',
    subject: 'the workload',
    message: `the workload may wait for ever for a lost machine: in run ${run} it ended only after the repair, and took ${rounded(took)} instead of ${rounded(usual)} (\`swarmlab tolerance\` repairs nothing)`,
  }));
}
