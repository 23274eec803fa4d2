// Prepares a campaign: reads the user's file, and checks that it passes without faults.

import { createHash } from 'node:crypto';
import { inFile } from '../../lab/base/failure.ts';
import { release } from '../../lab/base/release.ts';
import { masked } from '../io/hiding/masks.ts';
import { withShownValues } from '../project/hide-values.ts';
import type { SourceOptions } from '../project/load/files.ts';
import { openSource, optionsOf, readSource, type SourceSpec } from '../project/source.ts';
import type { TestDefinition } from '../run/check-test.ts';
import type { WorkloadFiles } from '../run/workload-files.ts';
import { areDefaults } from '../search/fault-options.ts';
import type { Windows } from '../search/plan.ts';
import { runBaseline } from './baseline.ts';
import type { RunRecord } from './record.ts';
import { type CampaignOptions, type CampaignSpec, subjectOf } from './spec.ts';

export interface PreparedCampaign {
  readonly spec: CampaignSpec;
  readonly files: WorkloadFiles;
  /** The test to run. It reuses the deployments of a project from the baseline, the run without faults. */
  readonly subject: TestDefinition;
  readonly windows: Windows;
  /** The fields of the `--json` summary that all shards share. `campaign` hashes the release, files and options. */
  readonly record: Pick<RunRecord, 'campaign' | 'file' | 'test' | 'guesses' | 'addresses'>;
}

/**
 * @param file undefined to test only the services of `stack.swarm`
 * @throws ScenarioFailure for a file or an option with which the campaign would test nothing
 */
export async function prepareCampaign(
  file: string | undefined,
  given: CampaignOptions,
  stack: SourceOptions = {},
): Promise<PreparedCampaign> {
  const name = file ?? stack.swarm ?? '';
  const { spec: source, files } = readSource(file, stack);
  // The workload of a stack file declares `given.properties` itself.
  const opened = openSource(source, files, /* watchdog */ true);
  const { subject, deployments } = opened;
  const test = { ...subject(given.properties), invariants: given.invariants };
  const baseline = await runBaseline(test, given).catch((error: unknown) => {
    throw inFile(name, error);
  });
  const options = { ...given, properties: baseline.properties };
  const { properties, invariants, faults } = options;
  const [guesses, addresses] = [deployments?.guesses(), deployments?.addresses()];
  const sourceOptions = optionsOf(source);
  const record = {
    campaign: hashOf([release, options, sourceHash(source), files.data.texts]),
    file: name,
    test: {
      properties,
      invariants,
      source: sourceHash(source),
      inventory: baseline.inventory,
      ...(faults.targets && { targets: faults.targets }),
      ...(!areDefaults(faults) && { faults }),
      ...(sourceOptions && { stack: sourceOptions }),
    },
    ...(guesses && { guesses }),
    ...(addresses && { addresses }),
  };
  const spec = { ...options, ...source };
  return { spec, files, subject: subjectOf(spec, files, opened), record, windows: baseline.windows };
}

/** Hashes a campaign's workload, project and `--set` values. The location of the file does not count. */
export function sourceHash(spec: SourceSpec): string {
  const { workload, project, set } = spec;
  const content = workload && { ...workload, file: undefined, engine: optionsOf(spec)?.engine };
  const source = project === undefined ? content : [withShownValues(project), content];
  return hashOf(set === undefined ? source : [source, set]);
}

/** Hashes data with a project's hidden values masked, so that nobody can test guesses of a secret against the hash. */
export function hashOf(data: unknown): string {
  return createHash('sha256')
    .update(masked(JSON.stringify(data), 'project'))
    .digest('hex')
    .slice(0, 12);
}
