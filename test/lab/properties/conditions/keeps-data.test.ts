// `lab expect` and a property agree about lost data.

import { expect, test } from 'vitest';
import { runWith } from '../../shell/run.ts';

const named = 'docker service create -q --name db --mount src=db,dst=/data example/db';
const anonymous = 'docker service create -q --name db --mount dst=/data example/db';
const force = 'docker service update -q --force db';
const withMount = (mount: string) => named.replace('--mount', `--mount ${mount} --mount`);
const twoVolumes = withMount('src=more,dst=/more');
const inMemory = 'src=more,dst=/more,volume-opt=type=tmpfs,volume-opt=device=tmpfs';
const described = 'lab program db --data /more';

test.each([
  [false, twoVolumes, `${force} --mount-rm /more`],
  [true, `${described}; ${twoVolumes}`, `${force} --mount-rm /data`],
  [false, `${described}; ${named}`, force],
  [false, `${described}; ${withMount(inMemory)}`, force],
  [true, named, force],
  [true, named, 'systemctl restart docker'],
  [true, named, `docker service rm db; sleep 20; ${named}`],
  [false, anonymous, force],
  [false, anonymous, 'systemctl restart docker'],
  [false, anonymous, `docker swarm update --task-history-limit 0; ${force}`],
  [false, anonymous, `docker service rm db; ${anonymous}`],
  [false, named, 'docker service scale db=0; sleep 20; docker volume rm db; docker service scale db=1'],
])('kept is %s after `%s; %s`', async (isKept, create, change) => {
  const start = `lab cluster --managers 1 --workers 0; ${create}`;
  const asserted = await runWith(`${start}; sleep 1; ${change}; sleep 40; lab expect 'db keeps its data'`);
  const watched = await runWith(`${start}; lab property 'db keeps its data'; sleep 1; ${change}; sleep 40`);
  expect([asserted.passed, watched.passed]).toEqual([isKept, isKept]);
  if (!isKept) expect(asserted.all).toContain('does not have the data');
});
