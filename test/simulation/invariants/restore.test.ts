// After a restore from a backup the invariants are still checked, or the outcome says that they are not.

import { expect, test } from 'vitest';
import { assembleSwarm } from '../../../src/simulation/cluster/bootstrap.ts';
import { Swarm } from '../../../src/simulation/cluster/swarm.ts';
import { allInvariants } from '../../../src/simulation/invariants/all.ts';
import type { Invariant } from '../../../src/simulation/invariants/harness/invariant.ts';
import { watchInvariants } from '../../../src/simulation/invariants/harness/watch.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import { outcomeText } from '../../../src/tools/io/output.ts';
import { runWith } from '../../lab/shell/run.ts';
import { ordinaryCluster } from '../cluster/shape.ts';
import { write } from './tampering.ts';

test('a single manager is checked after its restore', () => {
  let ticks = 0;
  const counter: Invariant = {
    id: 'test/counter',
    name: 'counts',
    watch: () => ({ leaderTick: () => void ticks++ }),
  };
  const unchecked: string[] = [];
  const swarm = Swarm.create('1', ordinaryCluster(1, 1));
  watchInvariants(swarm, [...allInvariants, counter], (text) => unchecked.push(text));
  assembleSwarm(swarm);
  const files = swarm.world.diskOf('manager1');
  write(swarm);
  swarm.fault({ kind: 'crash', host: 'manager1' });
  swarm.world.inject({ kind: 'fault', fault: { kind: 'write-files', host: 'manager1', files } });
  swarm.fault({ kind: 'restart', host: 'manager1' });
  ticks = 0;
  swarm.advance(30 * second);
  expect(swarm.state()?.list('service')).toEqual([]);
  expect(ticks).toBeGreaterThan(20);
  expect(unchecked).toEqual([]);
});

test('the outcome says that several managers were not checked after a restore', async () => {
  const script = `
    lab cluster --managers 3 --workers 1
    systemctl stop docker; cp -r /var/lib/docker/swarm /root/backup; systemctl start docker; sleep 30
    docker service create -q --name web --replicas 4 nginx
    lab crash manager2 manager3
    systemctl stop docker; rm -rf /var/lib/docker/swarm; cp -r /root/backup /var/lib/docker/swarm
    systemctl start docker; docker swarm init --force-new-cluster; sleep 60`;
  const outcome = await runWith(script, {}, { invariants: true });
  expect(outcomeText('script', outcome, 0, (_, text) => text)).toMatch(
    /passed, .*; not checked: the invariants of managers after manager1 was restored from a backup/,
  );
});
