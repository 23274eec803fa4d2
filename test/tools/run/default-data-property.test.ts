// The default property `keeps its data` is added at the end of a workload, and covers all of it.

import { expect, test } from 'vitest';
import { inUserCode } from '../../../src/tools/io/source-location.ts';
import { checkTest } from '../../../src/tools/run/check-test.ts';
import { scenarioWorkload } from '../../../src/tools/run/scenario-workload.ts';

test.each([
  [[], undefined],
  [['new'], 'violated'],
  [['new', 'old'], 'violated'],
])('after updates to the volumes %j, the verdict is %s', async (volumes, verdict) => {
  const workload = scenarioWorkload(
    {
      title: 'a database that gets other volumes',
      cluster: { managers: 1, workers: 0 },
      script(lab) {
        lab.docker('service create --name db --mount src=old,dst=/data example/db');
        for (const name of volumes) lab.docker(`service update --mount-add src=${name},dst=/data db`);
      },
    },
    inUserCode,
  );
  const { broken, run } = await checkTest({ workload, seed: '1', properties: [] }, { needsProperty: true });
  expect(run.addedProperties).toContain('db keeps its data');
  expect(broken?.verdict).toBe(verdict);
  if (broken) expect(broken.found).toBe('db.1 on manager1 does not have the data that was written to /data');
});
