import { expect, test } from 'vitest';
import { SwarmTimeline } from '../../../src/lab/observe/timeline/swarm-timeline.ts';
import type { Session } from '../../../src/lab/session/session.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import { runWith } from '../shell/run.ts';

test('a downtime lasts while the only machine is frozen, and jobs and stopped services have none', async () => {
  let timeline: SwarmTimeline | undefined;
  const onSession = (session: Session): void =>
    session.onWorldReplaced(() => {
      timeline = new SwarmTimeline(session.swarm);
      session.swarm.watch(timeline);
    });
  const script = `lab cluster --managers 1 --workers 1
    create() { docker service create -d --constraint node.role==worker --name "$@" app; }
    create web; create scaled; create removed; create job --mode replicated-job; sleep 10
    docker service scale -d scaled=0; docker service rm removed; sleep 15
    lab pause worker1; sleep 4; lab resume worker1
    docker service scale -d scaled=1; create removed; sleep 15`;
  await runWith(script, {}, { onSession });
  const lengths = timeline?.marks.downtimes?.map(({ service, from, to }) => [service, (to - from) / second]);
  expect(lengths).toEqual([['web', expect.closeTo(4, 1)]]);
});
