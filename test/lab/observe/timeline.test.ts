import { expect, test } from 'vitest';
import { plain } from '../../../src/lab/base/sentence.ts';
import { eventSentence } from '../../../src/lab/observe/catalogue/en/timeline.ts';
import { SwarmTimeline } from '../../../src/lab/observe/timeline/swarm-timeline.ts';
import type { Session } from '../../../src/lab/session/session.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import { runWith } from '../shell/run.ts';

async function timelineOf(script: string) {
  let timeline: SwarmTimeline | undefined;
  const onSession = (session: Session): void =>
    session.onWorldReplaced(() => {
      timeline = new SwarmTimeline(session.swarm);
      session.swarm.watch(timeline);
    });
  await runWith(script, {}, { onSession });
  return timeline;
}

test('a service without replicas is not taken for a global one', async () => {
  const timeline = await timelineOf(`lab cluster --managers 1 --workers 0
    docker service create -d --name idle --replicas 0 app; docker service create -d --name agent --mode global app`);
  const created = timeline?.marks.timelineEvents.filter((event) => event.what === 'created');
  expect(created?.map((event) => plain(eventSentence(event)))).toEqual([
    'You created idle with no replicas.',
    'You created the global service agent.',
  ]);
});

test('a downtime lasts while the only machine is frozen, and jobs and stopped services have none', async () => {
  const script = `lab cluster --managers 1 --workers 1
    create() { docker service create -d --constraint node.role==worker --name "$@" app; }
    create web; create scaled; create removed; create job --mode replicated-job; sleep 10
    docker service scale -d scaled=0; docker service rm removed; sleep 15
    lab pause worker1; sleep 4; lab resume worker1
    docker service scale -d scaled=1; create removed; sleep 15`;
  const timeline = await timelineOf(script);
  const lengths = timeline?.marks.downtimes?.map(({ service, from, to }) => [service, (to - from) / second]);
  expect(lengths).toEqual([['web', expect.closeTo(4, 1)]]);
});
