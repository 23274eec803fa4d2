// A container that outlives its task still runs, so `running <= n` must count it.

import { expect, test } from 'vitest';
import { runWith } from '../../shell/run.ts';

test.each([
  ['its daemon shuts down', 'ssh worker1 systemctl stop docker &'],
  ['its service is removed', 'docker service rm db > /dev/null'],
])('when %s', async (_, command) => {
  const { all } = await runWith(`
    lab cluster --managers 1 --workers 1
    docker service create -q --name db --constraint node.role==worker alpine sleep 1d > /dev/null
    holds() { if lab expect "$1" 2> /dev/null; then echo "$1"; fi; }
    ${command}
    sleep 3; holds 'db.running <= 0'; holds 'db.running <= 1'
    sleep 20; holds 'db.running <= 0'`);
  expect(all).toBe('db.running <= 1\ndb.running <= 0\n');
});
