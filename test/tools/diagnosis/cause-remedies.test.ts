import { expect, test } from 'vitest';
import { causeOf } from '../../../src/lab/observe/cause/cause-of.ts';
import { changesFor } from '../../../src/tools/diagnosis/cause-remedies.ts';
import { MachineRemedies } from '../../../src/tools/diagnosis/machine-remedies.ts';
import { partsOf } from '../../../src/tools/diagnosis/service-parts.ts';
import { sessionAfter } from '../../lab/shell/run.ts';

// Each attempt that cannot help may wait for a whole day of virtual time.
test.each([
  ['node.labels.disk==nvme', false],
  ['node.role==worker', true],
])('a further worker is a candidate for the unmet constraint %s: %s', async (constraint, expected) => {
  const { session } = await sessionAfter(`lab cluster --managers 1 --workers 0
    docker service create -d --name web --constraint ${constraint} web:1; sleep 5`);
  const cause = causeOf(session.swarm, { service: 'web' }) ?? expect.unreachable();
  const machines = new MachineRemedies(session, {});
  const { text } = machines.oneMoreWorker(session);
  const candidates = changesFor(cause, session, machines).flatMap((each) => partsOf(each, session));
  expect(candidates.some((each) => each.text === text)).toBe(expected);
});

test('a further worker is no candidate for a service that is pinned to a lost machine', async () => {
  const { session } = await sessionAfter(`lab cluster --managers 1 --workers 1
    docker service create -q --name web --constraint node.hostname==worker1 nginx
    lab crash worker1; sleep 30`);
  const cause = causeOf(session.swarm, { service: 'web' }) ?? expect.unreachable();
  const candidates = changesFor(cause, session, new MachineRemedies(session, {})).flatMap((each) =>
    partsOf(each, session),
  );
  const texts = candidates.map(({ text }) => text).join();
  expect(texts).toContain('let web run on other machines');
  expect(texts).not.toContain('2 workers');
});
