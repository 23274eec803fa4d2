// Prepares a campaign: reads the user's file, and checks that it passes without faults.

import { createHash } from 'node:crypto';
import { inFile } from '../../lab/base/failure.ts';
import { release } from '../../lab/base/release.ts';
import { masked } from '../io/masks.ts';
import type { Assumption } from '../project/assumptions.ts';
import { withShownValues } from '../project/hide-values.ts';
import type { StackOptions } from '../project/load/files.ts';
import type { ProjectAddress } from '../project/routes/addresses.ts';
import { openSource, optionsOf, readSource, type SourceSpec } from '../project/source.ts';
import { WorkloadFiles } from '../run/workload-files.ts';
import { runBaseline } from './baseline.ts';
import type { Inventory } from './gaps.ts';
import type { CampaignOptions, CampaignSpec } from './spec.ts';

export interface PreparedCampaign {
  readonly spec: CampaignSpec;
  readonly files: WorkloadFiles;
  /** A hash of the release, the files and the options: the same for all shards. */
  readonly id: string;
  /** Absent if whole swarms are generated. */
  readonly inventory?: Inventory;
  readonly guesses?: readonly Assumption[] | undefined;
  readonly addresses?: readonly ProjectAddress[] | undefined;
}

/**
 * @param file without it and without `stack.swarm`, whole swarms are generated
 * @throws ScenarioFailure for a file or an option with which the campaign would test nothing
 */
export async function prepareCampaign(
  file: string | undefined,
  given: CampaignOptions,
  stack: StackOptions = {},
): Promise<PreparedCampaign> {
  const name = file ?? stack.swarm;
  if (name === undefined)
    return {
      spec: given,
      files: new WorkloadFiles({ listings: [], texts: [] }),
      id: hashOf([release, given]),
    };
  const { spec: source, files } = readSource(file, stack);
  // The workload of a stack states the given properties itself.
  const { subject, deployments } = openSource(source, files, true);
  const { workload } = subject(given.properties);
  const baseline = await runBaseline(workload, given).catch((error: unknown) => {
    throw inFile(name, error);
  });
  const options = { ...given, properties: baseline.properties };
  const id = hashOf([release, options, sourceHash(source), files.data.texts]);
  return {
    spec: { ...options, ...source },
    files,
    id,
    inventory: baseline.inventory,
    guesses: await deployments?.guesses(),
    addresses: await deployments?.addresses(),
  };
}

/** A hash of a source that does not depend on where its file is. */
export function sourceHash(spec: SourceSpec): string {
  const { workload, project } = spec;
  const content = workload && { ...workload, file: undefined, engine: optionsOf(spec)?.engine };
  return hashOf(project === undefined ? content : [withShownValues(project), content]);
}

/** Hashes the data as it is printed, so that a reader can check it and cannot test guesses of a secret against it. */
export function hashOf(data: unknown): string {
  return createHash('sha256')
    .update(masked(JSON.stringify(data)))
    .digest('hex')
    .slice(0, 12);
}
