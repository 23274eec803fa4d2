// What a tolerance search is to try, as plain data.

import { compareNames } from '../../lab/base/name-order.ts';
import type { ReplayFlags } from '../run/command-line.ts';
import type { NamedSets } from '../search/cases/named-sets.ts';
import { verdictIn } from '../sweep/judge.ts';
import { type Failure, isFailure, type RunOutcome, type RunVerdict } from '../sweep/outcome.ts';
import type { RunIdentity } from '../sweep/run-name.ts';
import type { FailureSet, SearchScope } from './result.ts';

export interface SearchPlan
  extends Omit<NamedSets, 'fault'>,
    Pick<SearchScope, 'fault' | 'by' | 'staysUp' | 'hasDefaultProperties' | 'guesses' | 'addresses'> {
  /** For reports. */
  readonly name: string;
  /** Set if a part of the search exists only in the user's test, so that no command can repeat its runs. */
  readonly needsTypeScript?: true;
  /** For replay commands. Absent for a real swarm without a stack file. */
  readonly file?: string;
  /** Set if machines that the user has not spared never fail, for lack of the label `by`. */
  readonly hasUnlabelled?: true;
  /** The seeds for near misses. */
  readonly closerSeeds?: readonly string[];
  readonly properties: readonly PropertyPlan[];
  readonly notes: readonly string[];
}

export interface PropertyPlan {
  readonly text: string;
  readonly within: number;
  /** The flags of its replay commands, besides the seed and the faults. */
  readonly flags: Omit<ReplayFlags, 'seed' | 'faults'>;
  /** Set if it does not hold without faults. */
  readonly baseline?: Failure & RunIdentity;
}

/** The property of a workload that goes on after faults have begun. */
export const workloadProperty = 'the workload and its assertions succeed';

/** @param text a property of the plan */
export function verdictFor(outcome: RunOutcome, text: string): RunVerdict {
  return text === workloadProperty ? outcome.workload : verdictIn(outcome, text);
}

/** Why a property did not hold in a run, which includes not being judged; undefined if it held. */
export function failureIn(outcome: RunOutcome, text: string): Failure | undefined {
  const verdict = verdictFor(outcome, text);
  if (verdict.verdict === 'not judged') return { verdict: 'not tested', at: 0, cause: verdict.cause };
  return isFailure(verdict)
    ? {
        verdict: verdict.verdict,
        at: verdict.at,
        cause: verdict.cause,
        ...(verdict.hop && { hop: verdict.hop }),
      }
    : undefined;
}

/** The order of `setsIn`. */
export function compareSets(one: FailureSet, other: FailureSet): number {
  const orders = one.map((name, i) => compareNames(name, other[i] ?? ''));
  return one.length - other.length || (orders.find((order) => order !== 0) ?? 0);
}
