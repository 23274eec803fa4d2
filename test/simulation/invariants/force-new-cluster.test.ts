// `--force-new-cluster` intentionally breaks Raft's guarantees, so the new and the old cluster are checked
// separately.

import { expect, test } from 'vitest';
import { assembleSwarm } from '../../../src/simulation/cluster/bootstrap.ts';
import { Swarm } from '../../../src/simulation/cluster/swarm.ts';
import { allInvariants } from '../../../src/simulation/invariants/all.ts';
import type { Invariant } from '../../../src/simulation/invariants/harness/invariant.ts';
import { watchInvariants } from '../../../src/simulation/invariants/harness/watch.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import { Client, forceNewCluster } from '../cluster/client.ts';
import { serviceSpec } from '../model/specs.ts';

const machines = ['m1', 'm2', 'm3'].map((name) => ({ name, role: 'manager' as const }));

test('a forced cluster may replace uncommitted entries, and each cluster is checked separately', () => {
  const heard: string[] = [];
  let clusters = 0;
  const listener: Invariant = {
    id: 'test/listener',
    name: 'hears of everything',
    watch: () => {
      clusters += 1;
      const cluster = clusters;
      return {
        manager: ({ host, manager }) => void heard.push(`${cluster} ${host} ${manager.raft.id}`),
        committed: ({ events }) => {
          for (const event of events) if (event.kind === 'service') heard.push(`${cluster} ${event.id}`);
        },
      };
    },
  };
  const swarm = Swarm.create('1', { machines });
  watchInvariants(swarm, [...allInvariants, listener]);
  assembleSwarm(swarm);
  const client = new Client(swarm, 'm1');

  const [m1 = '', m2 = '', m3 = ''] = ['m1', 'm2', 'm3'].map(
    (host) => `${host} ${swarm.managerOf(host)?.raft.id}`,
  );

  // m1 has entries that no other manager has, because it tried to mark nodes down.
  for (const host of ['m2', 'm3']) swarm.fault({ kind: 'crash', host });
  swarm.advance(60 * second);
  const { log } = swarm.managerOf('m1')?.raft ?? {};
  expect(log?.entries.at(-1)?.index).toBeGreaterThan(log?.committed ?? 0);

  forceNewCluster(swarm, 'm1');
  swarm.advance(second);
  expect(swarm.leader()).toBe('m1');
  heard.length = 0;
  const id = client.createService(serviceSpec({ name: 'web', image: 'nginx' }));
  expect(heard).toContain(`2 ${m1}`);
  expect(heard).toContain(`2 ${id}`);
  expect(heard.some((each) => each.startsWith('1 '))).toBe(false);

  // The others form the old cluster until they learn that they were removed (R-R151). They then join the new
  // one as new members.
  heard.length = 0;
  for (const host of ['m2', 'm3']) swarm.fault({ kind: 'restart', host });
  swarm.advance(120 * second);
  const told = new Set(heard);
  expect([...told].filter((each) => each.startsWith('1 ')).sort()).toEqual([`1 ${m2}`, `1 ${m3}`]);
  const inNew = [...told].filter((each) => each.startsWith('2 m')).map((each) => each.split(' ')[1]);
  expect(inNew.sort()).toEqual(['m1', 'm2', 'm3']);
  expect(told.has(`2 ${m1}`)).toBe(true);
});
