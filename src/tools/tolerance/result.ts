// The answer of a tolerance search, as plain data. It is the JSON of `swarmlab tolerance`, so the keys are
// fixed. All times are microseconds of virtual time.
//
// The search makes every "set" of up to `upTo` machines, or zones, fail. A set is "survived" if the property
// holds. A "moment" is a time during the workload, just after a Raft commit or a container's start or stop.

import type { FailedVerdict } from '../../lab/properties/failure.ts';
import type { LostZone } from '../../lab/session/faults/zones.ts';
import {
  faultKindRecords,
  faultKinds,
  kindOf,
  type ToleranceKind,
  usualName,
} from '../../simulation/faults/kinds.ts';
import type { Odds } from '../diagnosis/diagnose.ts';
import type { OutageLength } from '../diagnosis/outage.ts';
import type { Assumption } from '../project/assumptions.ts';
import type { ProjectAddress } from '../project/routes/addresses.ts';
import type { ReportedCause } from '../run/cause.ts';
import type { WithNotSimulated } from '../run/not-simulated.ts';
import type { FailureSet } from '../search/cases/named-sets.ts';
import type { WithCaveats } from '../sweep/caveats.ts';

export type { FailureSet };

/** The faults that a search can try: those that several machines can have at the same moment. */
export type ToleranceFault = Exclude<ToleranceKind, 'cut'> | 'isolate';

export const toleranceFaults: readonly ToleranceFault[] = faultKinds
  .map(usualName)
  .filter((name): name is ToleranceFault => faultKindRecords[kindOf(name)].toleranceText !== undefined);

export interface Answer {
  /**
   * Every set of this size or less was tried and survived. -1 if not even a run without faults has shown the
   * property to hold.
   */
  readonly tolerates: number;
  /** The sets that break it while none of their subsets does, smallest first. */
  readonly minimalFailures: readonly FailureSet[];
  /** False if runs are missing, as after an interruption, or if a run could not test the property. */
  readonly complete: boolean;
}

/** The answer for several files is the worst of theirs. */
export interface ToleranceReport extends Answer {
  /** The properties of all files. */
  readonly properties: readonly PropertyTolerance[];
  readonly files: readonly FileTolerance[];
}

/** The answer for a file is the worst of those for its properties. */
export interface FileTolerance extends Answer, WithNotSimulated, WithCaveats {
  readonly file: string;
  /** Set for a scenario object or a condition in TypeScript, whose runs no command can repeat. */
  readonly needsTypeScript?: true;
  readonly search: SearchScope;
  readonly properties: readonly PropertyTolerance[];
  /** Sentences for the reader, such as which properties were left out or which runs are missing. */
  readonly notes: readonly string[];
}

/** Sets and moments are enumerated. Placement and message timing are sampled, by the seeds. */
export interface SearchScope {
  readonly fault: ToleranceFault;
  /** Set if a set's members fail one after the other. A fault that needs a repair then lasts `duration`. */
  readonly inTurn?: { readonly duration?: number };
  /** The managers that were tried as the leader. Absent if who leads was not varied. */
  readonly leaders?: readonly string[];
  /** The label whose values fail. Absent if machines do. */
  readonly by?: string;
  /** The spared machines that keep one value of `by` from failing as a whole. Absent if none. */
  readonly staysUp?: readonly string[];
  /** The machines or label values that can fail, sorted. */
  readonly candidates: readonly string[];
  /** The size of the largest sets. */
  readonly upTo: number;
  readonly seeds: readonly string[];
  /** How many sets exist, were tried, and were skipped as supersets of a failing set. The rest is missing. */
  readonly sets: { readonly total: number; readonly tried: number; readonly skipped: number };
  /** Set if `--bail` has stopped the search at a violation, in this file or an earlier one. */
  readonly hasBailed?: true;
  /** Only with `lab faults begin`: each candidate also fails alone at each of these moments. */
  readonly moments?: { readonly count: number; readonly seeds: readonly string[] };
  readonly runs: number;
  /** The extra seeds with which some sets were tried, because more tasks ran on them. Absent if none. */
  readonly placementSeeds?: readonly string[];
  /** How many sets recovered close to a time limit, and the most extra seeds one got. Absent if none. */
  readonly closerLook?: { readonly sets: number; readonly seeds: number };
  /** Whether the properties are the default ones, because neither the user nor the file has any. */
  readonly hasDefaultProperties: boolean;
  /** Only for a project: what was assumed because its files do not say it. */
  readonly guesses?: readonly Assumption[];
  readonly addresses?: readonly ProjectAddress[];
}

export interface PropertyTolerance extends Answer {
  readonly file: string;
  readonly property: string;
  /** The limit of an outage. */
  readonly within: number;
  /** One for each of `minimalFailures`. The empty set stands for a failure without any fault. */
  readonly counterexamples: readonly Counterexample[];
  /** The slowest recovery among the sets that are survived. Absent if none of them causes an outage. */
  readonly slowestRecovery?: SlowestRecovery;
  /** How many runs count for this property. */
  readonly runs: number;
  /** In how many of those runs a fault hit a machine that the property depends on. Absent if not recorded. */
  readonly exposed?: number;
  /** What its answer takes for granted, such as an ideal load balancer. */
  readonly assumes?: string;
  /** An outage has lasted through a reboot whose length is assumed. */
  readonly assumesBoot?: true;
  /** Every set that was tried for this property, smallest first. Supersets of failing sets are absent. */
  readonly sets: readonly SetResult[];
  /** The moments at which a single failure breaks it, earliest first. Absent without `lab faults begin`. */
  readonly moments?: readonly FailingMoment[];
}

export interface SlowestRecovery extends Pick<Counterexample, 'set' | 'seed' | 'faults' | 'replay'> {
  readonly time: number;
  /** How many runs its set had. */
  readonly runs: number;
}

export interface SetResult {
  readonly set: FailureSet;
  /** `violated` with any seed; else `not tested` if a run is missing or says nothing; else `held`. */
  readonly verdict: 'held' | FailedVerdict;
  /** The longest outage of each run in which the property held; 0 if there was none. */
  readonly recoveries: readonly number[];
  /** The seeds with which it was violated. */
  readonly failingSeeds: readonly string[];
}

export interface Counterexample extends Omit<ReportedCause, 'waitsFor'> {
  readonly set: FailureSet;
  /** `not tested` only for the empty set. */
  readonly verdict: FailedVerdict;
  /** With some of the seeds, the same set is survived. */
  readonly dependsOnPlacement: boolean;
  /** The set breaks the property only if one of its machines leads, or only if none does. */
  readonly dependsOnLeader: boolean;
  /** The set is survived when faults begin, and breaks the property only at some later moments. */
  readonly dependsOnMoment: boolean;
  /** The script's own machine, if the workload failed only while that was unreachable. */
  readonly ownMachine?: string;
  readonly seed: string;
  /** The fault schedule, as `swarmlab run --faults` takes it. */
  readonly faults: string;
  /** The zones, or values of `by`, that the faults hit, with their machines. Absent if none. */
  readonly zones?: readonly LostZone[];
  /** When the property was violated in that run. */
  readonly at: number;
  /** How long the outage of that run lasts. Like `odds`, it is set for one counterexample of each of the first three causes. */
  readonly outage?: OutageLength;
  readonly odds?: Odds;
  /** The command that repeats the run, or with `needsTypeScript` the option of `tolerance()`. */
  readonly replay: string;
}

export interface FailingMoment {
  readonly set: FailureSet;
  readonly seed: string;
  /** Counted from `lab faults begin`. */
  readonly start: number;
  /** What has just happened, such as `web.2 starts on worker1`. */
  readonly after: string;
  readonly cause: string;
  readonly replay: string;
}
