// The options of a tolerance search, with their defaults and checks.

import { asUsageError, ScenarioFailure, UsageError } from '../../lab/base/failure.ts';
import { invalidChoice, type Seed } from '../../lab/base/validate.ts';
import { checkProperty, parseProperty } from '../../lab/properties/conditions/parse.ts';
import type { CustomProperty } from '../../lab/properties/stated-property.ts';
import { type FaultName, isFaultName, kindOf } from '../../simulation/faults/kinds.ts';
import type { SourceOptions, StackOptions } from '../project/load/files.ts';
import { type ToleranceFault, toleranceFaults } from './result.ts';

export interface SearchOptions extends StackOptions, Pick<SourceOptions, 'set'> {
  /** Default: the file's own; without those, the quorum and one running task of each service. */
  readonly properties?: readonly string[] | undefined;
  /** The size of the largest sets. Default: 3. */
  readonly upTo?: number | undefined;
  /** A label, such as `zone`: all machines with one of its values fail together. */
  readonly by?: string | undefined;
  /** The machines that never fail: names, `managers`, `workers`, or labels as `KEY=VALUE`. */
  readonly spare?: readonly string[] | undefined;
  /** Default: `crash`. */
  readonly fault?: FaultName | undefined;
  /** The members of a set fail one after the other, in every order. Default: false. */
  readonly inTurn?: boolean | undefined;
  /** Each set is tried with each of them. Default: 1 to 5. */
  readonly seeds?: readonly Seed[] | undefined;
  /** With how many of the seeds the moments after `lab faults begin` are tried. Default: 1. */
  readonly momentSeeds?: number | undefined;
  /** A search that may need more runs is refused. Default: 10,000. */
  readonly maxRuns?: number | undefined;
}

export const defaultUpTo = 3;
export const defaultSeeds = ['1', '2', '3', '4', '5'];
const defaultMaxRuns = 10_000;

/** @throws UsageError for a property that is malformed, or that no failure can break */
export function checkProperties(lines: readonly string[], custom: readonly CustomProperty[]): void {
  for (const text of lines) asUsageError(() => checkProperty('--property', text));
  const unbreakable = [...lines.map((text) => parseProperty(text)), ...custom].find(
    ({ operator }) => operator === 'sometimes',
  );
  if (unbreakable !== undefined)
    throw new UsageError(
      `no failure can break ${JSON.stringify(unbreakable.text)}: remove "sometimes", or use swarmlab campaign`,
    );
}

/** @throws ScenarioFailure for a kind of fault that a search cannot try */
export function toleranceFaultOf(name: string): ToleranceFault {
  const fault = toleranceFaults.find((each) => isFaultName(name) && kindOf(each) === kindOf(name));
  if (fault === undefined) throw invalidChoice('the fault of a search', toleranceFaults, name);
  return fault;
}

/** @throws ScenarioFailure above the limit */
export function requireFewRuns(
  runs: number,
  { maxRuns = defaultMaxRuns }: SearchOptions,
  hasMoments: boolean,
): void {
  if (runs <= maxRuns) return;
  const moments = hasMoments ? ', lower --moment-seeds' : '';
  throw new ScenarioFailure(
    `this needs up to ${runs} runs, and the limit is ${maxRuns}: lower --up-to, give fewer --seeds${moments}, fail whole zones with --by, or raise --max-runs and use --shard or --queue`,
  );
}
