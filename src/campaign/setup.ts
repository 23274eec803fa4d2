// Prepares a campaign: reads the user's file, and checks that it passes without faults.

import { createHash } from 'node:crypto';
import { inFile } from '../base/failure.ts';
import { release } from '../base/release.ts';

import { filesBeside, readWorkload, type WorkloadSpec, workloadOf } from '../run/workload-file.ts';
import { WorkloadFiles } from '../run/workload-files.ts';
import { runBaseline } from './baseline.ts';
import type { Inventory } from './gaps.ts';
import type { CampaignSpec } from './spec.ts';

export interface PreparedCampaign {
  readonly spec: CampaignSpec;
  readonly files: WorkloadFiles;
  /** A hash of the release, the files and the options: the same for all shards. */
  readonly id: string;
  /** Absent if whole swarms are generated. */
  readonly inventory?: Inventory;
}

/**
 * @param file if absent, whole swarms are generated
 * @throws ScenarioFailure for a file or an option with which the campaign would test nothing
 */
export async function prepareCampaign(
  file: string | undefined,
  given: Omit<CampaignSpec, 'workload'>,
): Promise<PreparedCampaign> {
  if (file === undefined)
    return {
      spec: given,
      files: new WorkloadFiles({ listings: [], texts: [] }),
      id: hashOf([release, given]),
    };
  const workload = readWorkload(file);
  const files = filesBeside(file);
  const baseline = await runBaseline(workloadOf(workload, files, true), given).catch((error: unknown) => {
    throw inFile(file, error);
  });
  const options = { ...given, properties: baseline.properties };
  const id = hashOf([release, options, sourceOf(workload), files.data.texts]);
  return { spec: { ...options, workload }, files, id, inventory: baseline.inventory };
}

/** A hash of a workload that does not depend on where its file is. */
export function sourceOf({ file: _, ...content }: WorkloadSpec): string {
  return hashOf(content);
}

export function hashOf(data: unknown): string {
  return createHash('sha256').update(JSON.stringify(data)).digest('hex').slice(0, 12);
}
