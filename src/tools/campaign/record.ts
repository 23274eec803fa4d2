// The keys of a campaign's summary line from which `merge` makes its report.

import { isRecord } from '../../simulation/model/is-record.ts';
import type { Assumption } from '../project/assumptions.ts';
import type { SourceOptions } from '../project/load/files.ts';
import type { ProjectAddress } from '../project/routes/addresses.ts';
import { isShardRecord, type ShardRecord } from '../sweep/shard.ts';
import type { Inventory } from './gaps.ts';

export interface RunRecord extends ShardRecord {
  /** The file that each run begins with. Absent if whole swarms are generated. */
  readonly file?: string;
  /** Absent in releases before 0.4.0. */
  readonly test?: TestRecord;
  /** Only for a project: what its files do not say. */
  readonly guesses?: readonly Assumption[];
  readonly addresses?: readonly ProjectAddress[];
}

export interface TestRecord {
  readonly properties: readonly string[];
  readonly invariants: boolean;
  /** Both only with a file: its hash, and its swarm. */
  readonly source?: string;
  readonly inventory?: Inventory;
  /** Only for a stack file or a real swarm: its flags. `file` is the swarm's if there is no stack file. */
  readonly stack?: SourceOptions;
}

/** The file that the command line has named. Undefined for the services of a real swarm. */
export function namedFile({ file, test }: Pick<RunRecord, 'file' | 'test'>): string | undefined {
  return file === test?.stack?.swarm ? undefined : file;
}

export function isRunRecord(data: unknown): data is RunRecord {
  return isRecord(data) && (data.test === undefined || isTestRecord(data.test)) && isShardRecord(data);
}

function isTestRecord(data: unknown): boolean {
  if (!isRecord(data) || !Array.isArray(data.properties)) return false;
  const { inventory } = data;
  return (
    inventory === undefined ||
    (isRecord(inventory) && [inventory.machines, inventory.managers, inventory.domains].every(Array.isArray))
  );
}
