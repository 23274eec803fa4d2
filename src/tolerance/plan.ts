// What a search is to try, as plain data, and the runs that follow from it.

import { countSets, setsOf } from '../base/subsets.ts';
import { compareStrings } from '../base/wording.ts';
import { kindOf } from '../faults/kinds.ts';
import type { ReplayFlags } from '../run/command-line.ts';
import { scheduleText } from '../session/faults/schedule.ts';
import { verdictIn } from '../sweep/judge.ts';
import { type Failure, isFailure, type Outcome, type RunVerdict } from '../sweep/outcome.ts';
import type { Moment } from './moments.ts';
import type { FailureSet, SearchScope } from './result.ts';

export interface SearchPlan
  extends Pick<SearchScope, 'fault' | 'by' | 'candidates' | 'upTo' | 'hasDefaultProperties'> {
  /** For reports. */
  readonly name: string;
  /** For replay commands. Absent for a real swarm without a stack file. */
  readonly file?: string;
  readonly seeds: readonly SeedPlan[];
  readonly properties: readonly PropertyPlan[];
  readonly notes: readonly string[];
}

export interface SeedPlan {
  readonly seed: string;
  /** When a set fails, in microseconds since faults began. */
  readonly start: number;
  /** The machines of each candidate, in their order. */
  readonly machines: readonly (readonly string[])[];
  /** Absent unless moments are tried with this seed. */
  readonly moments?: readonly Moment[];
}

export interface PropertyPlan {
  readonly text: string;
  readonly within: number;
  /** What its replay commands have besides the seed and the faults. */
  readonly flags: Omit<ReplayFlags, 'seed' | 'faults'>;
  /** Set if it does not hold without faults. */
  readonly baseline?: Failure & RunIdentity;
}

/** The property of a workload that goes on after faults have begun. */
export const workloadProperty = 'the workload and its assertions succeed';

/** @param text a property of the plan */
export function verdictFor(outcome: Outcome, text: string): RunVerdict {
  return text === workloadProperty ? outcome.workload : verdictIn(outcome, text);
}

/** Why a run is not in favour of a property; undefined if it is. */
export function failureIn(outcome: Outcome, text: string): Failure | undefined {
  const verdict = verdictFor(outcome, text);
  if (verdict.verdict === 'not judged') return { verdict: 'not tested', at: 0, cause: verdict.cause };
  return isFailure(verdict) ? { verdict: verdict.verdict, at: verdict.at, cause: verdict.cause } : undefined;
}

export interface RunIdentity {
  readonly seed: string;
  /** A fault schedule. */
  readonly faults: string;
}

export interface PlannedRun extends RunIdentity {
  readonly name: string;
  /** Absent for the run in which the set fails as soon as faults begin. */
  readonly moment?: Moment;
}

/** A seed may contain any character, and a schedule has no `@`. */
function runName({ seed, faults }: RunIdentity): string {
  return `${seed} @ ${faults}`;
}

export function readRunName(name: string): RunIdentity {
  const at = name.lastIndexOf(' @ ');
  return { seed: name.slice(0, at), faults: name.slice(at + ' @ '.length) };
}

/** Puts `worker2` before `worker10`. */
export function compareNames(one: string, other: string): number {
  const padded = (name: string): string => name.replace(/\d+/g, (digits) => digits.padStart(12, '0'));
  return compareStrings(padded(one), padded(other)) || compareStrings(one, other);
}

/** The order of `setsIn`. */
export function compareSets(one: FailureSet, other: FailureSet): number {
  const orders = one.map((name, i) => compareNames(name, other[i] ?? ''));
  return one.length - other.length || (orders.find((order) => order !== 0) ?? 0);
}

/** Smallest first. */
export function* setsIn({ candidates, upTo }: SearchPlan): Generator<FailureSet> {
  for (let size = 1; size <= upTo; size++) yield* setsOf(candidates, size);
}

/** One for each seed, and for a single failure also one for each moment. */
export function runsOf({ seeds, candidates, fault }: SearchPlan, set: FailureSet): readonly PlannedRun[] {
  const runOf = ({ seed, machines }: SeedPlan, start: number): PlannedRun => {
    const targets = set.flatMap((member) => machines[candidates.indexOf(member)] ?? []);
    const faults = scheduleText(
      targets.length === 0
        ? { faults: [], until: start }
        : { faults: [{ kind: kindOf(fault), targets, start }] },
    );
    return { seed, faults, name: runName({ seed, faults }) };
  };
  return [
    ...seeds.map((each) => runOf(each, each.start)),
    ...(set.length > 1 ? [] : seeds).flatMap((each) =>
      (each.moments ?? []).map((moment) => ({ ...runOf(each, moment.start), moment })),
    ),
  ];
}

export function countAllSets({ candidates, upTo }: Pick<SearchPlan, 'candidates' | 'upTo'>): number {
  let count = 0;
  for (let size = 1; size <= upTo; size++) count += countSets(candidates.length, size);
  return count;
}

export function countMoments({ seeds }: SearchPlan): number {
  return seeds.reduce((count, { moments = [] }) => count + moments.length, 0);
}

/** How many runs there are if no set is skipped. */
export function countRuns(plan: SearchPlan): number {
  return countAllSets(plan) * plan.seeds.length + countMoments(plan) * plan.candidates.length;
}
