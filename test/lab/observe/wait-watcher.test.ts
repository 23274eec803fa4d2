// A stuck swarm can wait for a day, so the waits are read less often while nothing changes.

import { expect, test } from 'vitest';
import { createLab } from '../../../src/index.ts';
import { createWaitLog } from '../../../src/lab/observe/outages/phases.ts';
import { WaitWatcher } from '../../../src/lab/observe/outages/wait-watcher.ts';
import { sessionAfter } from '../shell/run.ts';

test('the third hour of a silence costs few readings', async () => {
  const { swarm } = (await sessionAfter('lab cluster --managers 1 --workers 1')).session;
  const log = createWaitLog();
  let readings = 0;
  const watcher = new WaitWatcher(swarm, () => {
    readings++;
    return [];
  });
  swarm.watch({ handled: (event) => watcher.handled(log, event) });
  swarm.world.runUntil(2 * 3600e6);
  readings = 0;
  swarm.world.runUntil(3 * 3600e6);
  expect(readings).toBeGreaterThan(100);
  expect(readings).toBeLessThan(300);
});

test('the phases after a long silence are exact', () => {
  const lab = createLab({ managers: 1, workers: 1, nodes: { manager1: { labels: { disk: 'ssd' } } } });
  lab.image('web:1', { pull: '7s' });
  lab.service.create('web', { image: 'web:1', constraints: ['node.labels.disk==ssd'] });
  lab.untilConverged();
  lab.docker('node update --label-rm disk manager1');
  lab.wait('3h');
  lab.docker('node update --label-add disk=ssd worker1');
  lab.wait('1m');
  const phases = lab.explain('web').outage?.phases ?? [];
  const lengthOf = (kind: string) => phases.find((phase) => phase.kind === kind)?.seconds;
  expect(lengthOf('no node')).toBeCloseTo(3 * 3600, -1);
  expect(lengthOf('pull')).toBeCloseTo(7, 0);
});
