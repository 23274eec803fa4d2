// The routing mesh needs no manager (R-N1), also on a node that has had neither a task nor a request.

import { expect, test } from 'vitest';
import { runWith } from './run.ts';

async function statusAtIdleWorker(faults: string): Promise<string | undefined> {
  const { out } = await runWith(`lab cluster --managers 1 --workers 3
docker service create -q --name web -p 80:80 --constraint node.hostname==worker1 nginx
${faults}
sleep 60
ssh worker2 curl -s -o /dev/null -w '%{http_code}' localhost`);
  return out.split('\n').at(-1);
}

test.each([
  ['lab crash manager1', '200'],
  ['lab partition worker1,worker2 manager1,worker3', '200'],
  ['lab partition worker2,worker3 manager1,worker1', '000'],
])('after `%s`, an idle worker answers %s', async (faults, status) => {
  expect(await statusAtIdleWorker(faults)).toBe(status);
});

test('a worker that has restarted without a manager knows no peer', async () => {
  expect(await statusAtIdleWorker('lab crash manager1; lab crash worker2; lab restart worker2')).toBe('000');
});

test('a worker learns nothing from another swarm', async () => {
  const other = `ssh worker3 docker swarm leave; ssh worker3 docker swarm init
ssh worker3 docker service create -q --name other -p 80:80 nginx`;
  expect(await statusAtIdleWorker(`${other}\nlab crash manager1; lab crash worker1`)).toBe('000');
});
