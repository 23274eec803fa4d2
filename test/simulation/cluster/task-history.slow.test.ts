// The task history in a whole swarm, after an agent has registered again and repeated its reports (R-O137).

import { expect, test } from 'vitest';
import type { Swarm } from '../../../src/simulation/cluster/swarm.ts';
import { killContainer, restartInOrder } from '../../../src/simulation/faults/actions.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import type { ServiceMode } from '../../../src/simulation/model/spec.ts';
import { serviceSpec } from '../model/specs.ts';
import { Client } from './client.ts';
import { assembledSwarm, runningTasks } from './helpers.ts';

const names = Array.from({ length: 12 }, (_, i) => `s${i}`);
const seeds = ['a', 'b', 'c', 'd'];

function killAll(swarm: Swarm): void {
  for (const name of names) expect(killContainer(swarm, 'worker1', name)).toBe(true);
  swarm.advance(10 * second);
}

function restartManager(swarm: Swarm): void {
  restartInOrder(swarm, 'manager1', 'daemon');
  swarm.advance(25 * second);
}

/** Follows test/conformance/real-swarm/history/history-shuffled.sh, and counts the services that run at its end. */
function countRevived(seed: string, mode: ServiceMode): number {
  const swarm = assembledSwarm(1, 1, seed);
  const client = new Client(swarm, 'manager1');
  client.updateNode('manager1', (spec) => ({ ...spec, availability: 'drain' }));
  const specOf = (name: string, image: string) =>
    serviceSpec({ name, image, mode, restart: { delay: second, maxAttempts: 2 } });
  for (const name of names) client.createService(specOf(name, 'app:1'));
  swarm.advance(20 * second);
  for (const name of names) client.updateService(name, () => specOf(name, 'app:2'));
  swarm.advance(20 * second);
  killAll(swarm);
  restartManager(swarm);
  killAll(swarm);
  killAll(swarm);
  expect(runningTasks(swarm)).toBe(0);
  restartManager(swarm);
  return runningTasks(swarm);
}

// On real engines, 8 of 18 replicated services ran again. By the source, the reaper deletes either of two tasks.
test.each<ServiceMode>([{ kind: 'replicated', replicas: 1 }, { kind: 'global' }])(
  'about half of the $kind services that have used up their attempts start again under the next leader',
  (mode) => {
    const revived = seeds.reduce((sum, seed) => sum + countRevived(seed, mode), 0);
    const share = revived / (seeds.length * names.length);
    expect(share).toBeGreaterThanOrEqual(0.25);
    expect(share).toBeLessThanOrEqual(0.75);
  },
);
