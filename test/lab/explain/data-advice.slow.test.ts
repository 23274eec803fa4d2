// Advice never lets the next crash start a service empty, and never adds a database.

import { expect, test } from 'vitest';
import { english } from '../../../src/lab/explain/catalogue/english.ts';
import { msg, render } from '../../../src/lab/explain/catalogue/message.ts';
import { changeService } from '../../../src/lab/explain/future/advice.ts';
import { verifiedAdvice } from '../../../src/lab/explain/future/trial.ts';
import { RunRecord, stateOf } from '../../../src/lab/explain/record.ts';
import { edits } from '../../../src/lab/fixes/catalogue.ts';
import { sessionAfter } from '../shell/run.ts';
import { explainerAfter } from './explainer.ts';

const create = 'docker service create -d --constraint node.role==worker --name';
const files = '--mount source=files,target=/srv/files';
const activate = 'Activate the node. docker node update --availability active worker2';

test.each([
  [
    files,
    `Keep db on worker1, which has its data. docker service update --detach --constraint-add node.hostname==worker1 db ${activate}`,
  ],
  [
    `--replicas 2 ${files}`,
    'Each remedy found does harm: after a loss of worker1, db would start on worker2 without its data in files.',
  ],
  ['', activate],
  [`--constraint node.hostname==worker1 ${files}`, activate],
])('a node is activated only if a service with the flags "%s" keeps its data', async (flags, advice) => {
  const why = await explainerAfter(`docker node update --availability drain worker2
    ${create} db ${flags} app:1; sleep 30`);
  expect(why('worker2').split('You can: ')[1]?.replace(/\s+/g, ' ')).toBe(advice);
});

test('the repair of a release does not put at risk what was free to move before', async () => {
  const why = await explainerAfter(`lab image app:2 --missing; docker node update --availability pause worker2
    ${create} db ${files} app:1; sleep 9; docker service update -d --image app:2 db; sleep 30`);
  expect(why('db')).toMatch(/You can: Roll back/);
});

test('a database gets no further replica', async () => {
  const { session } = await sessionAfter(`lab cluster --managers 1 --workers 2
    ${create} cache --mount type=tmpfs,target=/data redis:7; sleep 9`);
  const record = RunRecord.of(session.swarm.world);
  const service = record.state()?.findByName('service', 'cache');
  const scale = service && changeService(record, msg('forceUpdate'), service, edits.replicas(2));
  const advice = verifiedAdvice(record, [scale], {
    isMet: (world) => stateOf(world)?.tasksOfService(service?.id ?? '').length === 2,
  });
  expect(advice?.map(({ text }) => render(text, english))).toEqual([
    'Each remedy found does harm: each further replica of cache is a separate database.',
  ]);
});
