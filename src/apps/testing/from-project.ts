// Starts a test of `swarmlab/testing` from a project.

import type { CustomProperty } from '../../lab/properties/properties.ts';
import type { Assumption } from '../../tools/project/assumptions.ts';
import type { Source } from '../../tools/project/source.ts';
import { openSource, readSource, sourceOfWorkload } from '../../tools/project/source.ts';
import type { Subject } from '../../tools/run/check-test.ts';
import type { Workload } from '../../tools/run/workload.ts';

/** @param next a script or scenario file, or a workload that reads the files of the current folder */
export async function fromProject(
  project: string,
  next: string | Workload,
  properties: readonly (string | CustomProperty)[],
): Promise<
  Pick<Subject, 'workload' | 'properties'> & { readonly guesses?: readonly Assumption[] | undefined }
> {
  const { deployments, subject } =
    typeof next === 'string' ? sourceOfFile(next, project) : sourceOfWorkload(next, { project });
  return { ...subject(properties), guesses: await deployments?.guesses() };
}

function sourceOfFile(file: string, project: string): Source {
  const { spec, files } = readSource(file, { project });
  return openSource(spec, files, false);
}
