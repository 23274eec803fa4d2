// What each shard of a campaign says about the campaign, in the last line of its `--json` output.
// `swarmlab campaign merge` builds its report from these fields, without the user's files.

import { isRecord } from '../../simulation/model/is-record.ts';
import type { Assumption } from '../project/assumptions.ts';
import type { SourceOptions } from '../project/load/files.ts';
import type { ProjectAddress } from '../project/routes/addresses.ts';
import type { Bound } from '../search/bound.ts';
import type { FaultOptions } from '../search/fault-options.ts';
import { isShardRecord, type SeedSet, type ShardRecord } from '../sweep/shard.ts';
import type { Inventory } from './gaps.ts';
import type { SeedOutcome } from './outcome.ts';

/** One invocation of `swarmlab campaign`. */
export interface RunRecord extends ShardRecord {
  /** The workload's file or, for `--swarm FILE` alone, that file. Absent if whole swarms are generated. */
  readonly file?: string;
  /** The properties, workload and fault options of the campaign. A stored shard may lack them. */
  readonly test?: TestRecord;
  /** Only for a project: the assumptions that were made where the project's files say nothing. */
  readonly guesses?: readonly Assumption[];
  readonly addresses?: readonly ProjectAddress[];
  /** What the fault search of all shards covers. Absent without a search. A stored shard may lack it. */
  readonly search?: Bound;
  /** Only with `hasBailed`. */
  readonly notTried?: NotTried;
  /** The outcomes of this shard's cases, except the failed cases that are printed in place of their seeds. */
  readonly cases?: readonly SeedOutcome[];
}

/** The runs that would have followed the one at which `--bail` has stopped a campaign. */
export interface NotTried {
  /** How many saved counterexamples. */
  readonly saved: number;
  /** Whether the search for chosen faults had not ended. Its later cases may not have been planned. */
  readonly cases: boolean;
  /** The seeds without a random run. Absent with `--for`, which has no last seed. */
  readonly seeds?: SeedSet;
}

/** What was tested. */
export interface TestRecord {
  readonly properties: readonly string[];
  readonly invariants: boolean;
  /** A hash of the workload. Absent if whole swarms are generated. */
  readonly source?: string;
  /** The machines and zones of the workload's swarm. Absent if whole swarms are generated. */
  readonly inventory?: Inventory;
  /** The value of `--targets`. */
  readonly targets?: readonly string[];
  /** The options of its faults. Absent if all have their defaults. A stored shard may lack them. */
  readonly faults?: FaultOptions;
  /** The flags with which a stack file, or the file of `--swarm`, was read. Absent for other workloads. */
  readonly stack?: SourceOptions;
}

/** The file argument of the command. Undefined if it had only `--swarm FILE`. */
export function namedFile({ file, test }: Pick<RunRecord, 'file' | 'test'>): string | undefined {
  const isSwarmFile = file === test?.stack?.swarm;
  return isSwarmFile ? undefined : file;
}

export function isRunRecord(data: unknown): data is RunRecord {
  return isRecord(data) && (data.test === undefined || isTestRecord(data.test)) && isShardRecord(data);
}

function isTestRecord(data: unknown): boolean {
  if (!isRecord(data) || !Array.isArray(data.properties)) return false;
  const { inventory, faults = {} } = data;
  if (!isRecord(faults)) return false;
  return (
    inventory === undefined ||
    (isRecord(inventory) && [inventory.machines, inventory.managers, inventory.domains].every(Array.isArray))
  );
}
