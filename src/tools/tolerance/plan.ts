// The plan of a tolerance search, as plain data: the sets of machines that will fail, the seeds, and the
// properties to judge. Also reads the verdict of a planned property from the outcome of a run.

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
  /** The file or real swarm that is searched, as reports name it. */
  readonly name: string;
  /** Set if a part of the search exists only in the user's test, so that no command can repeat its runs. */
  readonly needsTypeScript?: true;
  /** The file that replay commands name. Absent for a real swarm without a stack file. */
  readonly file?: string;
  /** Set if machines that the user has not spared never fail, for lack of the label `by`. */
  readonly hasUnlabelled?: true;
  /** Without it, the seeds are read with the suffix `@1.1`. */
  readonly seedFormat?: number;
  /** Spare seeds for runs whose recovery came close to the time limit. Saved shards have this key. */
  readonly closerSeeds?: readonly string[];
  readonly properties: readonly PropertyPlan[];
  readonly notes: readonly string[];
}

export interface PropertyPlan {
  readonly text: string;
  readonly within: number;
  /** The flags of its replay commands, besides the seed and the faults. */
  readonly flags: Omit<ReplayFlags, 'seed' | 'faults'>;
  /** Set if the property does not hold even without faults: how it failed, and in which run. */
  readonly baseline?: Failure & RunIdentity;
}

/** If the workload goes on after faults have begun, its success is judged as a property with this text. */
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

/** Orders sets as the search tries them (`setsIn`): by size, and then by name. */
export function compareSets(one: FailureSet, other: FailureSet): number {
  const orders = one.map((name, i) => compareNames(name, other[i] ?? ''));
  return one.length - other.length || (orders.find((order) => order !== 0) ?? 0);
}
