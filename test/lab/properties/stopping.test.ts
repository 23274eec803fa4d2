// A pass has a caveat exactly if it needs a container that is stopping.

import { expect, test } from 'vitest';
import { inProcess } from '../../apps/cli/in-process.ts';
import { folderWith } from '../../tools/project/folders.ts';

const update = 'docker service update -q --force api';

test.each([
  [1, `lab property 'api.running >= 1 within 3s'; ${update}; ${update}`],
  [1, `lab property 'never api.running < 1 within 3s'; ${update}`],
  [1, `${update} -d; sleep 5; lab expect 'api.running = 1'`],
  [0, `lab property 'api.running >= 1 within 30s'; ${update}; ${update}`],
  [0, `lab property 'api.running >= 1'; ${update} --update-order start-first`],
  [0, `lab property 'api.running <= 1'; ${update}`],
  [0, `lab property 'eventually api.running = 1'; ${update} -d`],
  [0, "lab property 'api.running >= 1'; docker service rm api; sleep 1"],
])('%i for `%s`', async (count, lines) => {
  const script = `lab cluster --managers 1 --workers 1
lab image app --stop ignores
docker service create -q --name api --stop-grace-period 20s -p 80:80 app
${lines}
`;
  const { out, code } = await inProcess(['run', 'a.sh', '--json'], folderWith({ 'a.sh': script }));
  const { caveats = [] }: { caveats?: { id: string }[] } = JSON.parse(out);
  expect([code, caveats.filter(({ id }) => id === 'stopping-container').length]).toEqual([0, count]);
});
