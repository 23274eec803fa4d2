// What the checks of a workload leave out, apart from its properties.

import type { PropertyCaveat } from '../../lab/properties/result.ts';
import type { TestRun } from '../run/test.ts';
import { needsIgnoredByRequests } from './ignored.ts';

export function workloadCaveats({
  session,
  hasUnfinishedJobs,
  failedDeploy,
}: TestRun): readonly PropertyCaveat[] {
  const caveats = [...needsIgnoredByRequests(session)];
  const { uncheckedFaults } = session.faults;
  if (uncheckedFaults !== undefined)
    caveats.push({
      id: 'unchecked-fault',
      text: `no assertion came after the fault "${uncheckedFaults}"`,
      remedy: 'wait for the fault before the last assertion, or state a property',
    });
  if (hasUnfinishedJobs && (session.hasAssertions || session.properties.results.length > 0))
    caveats.push({
      id: 'unfinished-job',
      text: 'the script ended before a background job, whose further commands and faults never came',
      remedy: 'add `wait`, or `kill` the job',
    });
  if (failedDeploy !== undefined)
    caveats.push({
      id: 'failed-deploy',
      text: `${failedDeploy}: \`docker stack deploy\` failed, and the script went on without its stack`,
      remedy: 'correct that error, and add `set -e`',
    });
  return caveats;
}
