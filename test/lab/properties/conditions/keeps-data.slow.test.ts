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
const onShare = 'volume-opt=type=nfs,volume-opt=o=addr=10.0.0.9,volume-opt=device=:/db';
const shared = named.replace('/data', `/data,${onShare}`);
const remount = `${force} --mount-rm /data --mount-add dst=/new`;

test.each([
  [true, named, `${remount},src=db`],
  [true, shared, `${remount},src=db,${onShare}`],
  [false, named, `${remount},src=other`],
  [false, anonymous, remount],
  [false, `lab program db --data /data; ${named}`, `${remount},src=db`],
  [false, twoVolumes, `${force} --mount-add src=db,dst=/more --mount-add src=more,dst=/data`],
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
  [true, anonymous, `docker service rm db; ${anonymous}`],
  [false, named, 'docker service scale db=0; sleep 20; docker volume rm db; docker service scale db=1'],
])('kept is %s after `%s; %s`', async (isKept, create, change) => {
  const start = `lab cluster --managers 1 --workers 0; ${create}`;
  const asserted = await runWith(`${start}; sleep 1; ${change}; sleep 40; lab expect 'db keeps its data'`);
  const watched = await runWith(`${start}; lab property 'db keeps its data'; sleep 1; ${change}; sleep 40`);
  expect([asserted.passed, watched.passed]).toEqual([isKept, isKept]);
  if (!isKept) expect(asserted.all).toContain('does not have the data');
});

const onWorker1 = 'node.hostname==worker1';
const move = `--constraint-rm ${onWorker1} --constraint-add node.hostname==worker2`;

test.each([
  [false, named, onWorker1, move],
  [false, `lab program db --data /data; ${named}`, onWorker1, move],
  [true, shared, onWorker1, move],
  [true, named, onWorker1, `--constraint-rm ${onWorker1}`],
  [true, named, 'node.role==worker', `--constraint-add ${onWorker1}`],
  [true, named, 'node.role==worker', '--constraint-add node.hostname==worker2'],
])('kept is %s for a global `%s` on %s after %s', async (isKept, create, constraint, flags) => {
  const start = `lab cluster --managers 1 --workers 2; ${create.replace('-q', `-q --mode global --constraint ${constraint}`)}`;
  const change = `sleep 1; docker service update -d ${flags} db; sleep 60`;
  const asserted = await runWith(`${start}; ${change}; lab expect 'db keeps its data'`);
  const watched = await runWith(`${start}; lab property 'db keeps its data'; ${change}`);
  expect([asserted.passed, watched.passed]).toEqual([isKept, isKept]);
  if (!isKept) expect(watched.all).toContain('the data that it had on worker1');
});

test.each([
  [false, named, 'docker volume rm db'],
  [true, named, 'true'],
  [true, shared, 'docker volume rm db'],
  [true, named, 'docker service rm db; docker volume rm db'],
])('kept is %s without replicas after `%s; %s`', async (isKept, create, change) => {
  const { passed, all } = await runWith(
    `set -e; lab cluster --managers 1 --workers 0; ${create}; lab property 'db keeps its data'; sleep 1
    docker service scale db=0; sleep 20; ${change}`,
  );
  expect(passed, all).toBe(isKept);
  if (!isKept) expect(all).toContain('no longer exists');
});
