// The fault `closed-port` in a swarm that has its own data path port.

import { expect, test } from 'vitest';
import { causeOf } from '../../../../src/lab/observe/cause/cause-of.ts';
import { fromSchedule } from '../../../../src/lab/session/faults/injector.ts';
import { parseSchedule } from '../../../../src/lab/session/faults/schedule.ts';
import { checkTest } from '../../../../src/tools/run/check-test.ts';
import { script } from '../../../tools/campaign/harness.ts';

async function runWith(schedule: string, property: string) {
  const lines = [
    'lab cluster --managers 1 --workers 1 --fresh',
    'docker swarm init --data-path-port 7789',
    'docker --context worker1 swarm join --token "$(docker swarm join-token -q worker)" 192.168.99.100',
    'docker service create -q --name web -p 80:80 --constraint node.role==worker nginx',
    `lab property '${property}'`,
  ];
  const faults = fromSchedule(parseSchedule('schedule', schedule));
  return checkTest({ workload: script(lines.join('\n')), seed: '1', faults });
}

test('it closes that port, and the firewall is named as the cause', async () => {
  const { run, broken } = await runWith('closed-port worker1 at 30s', 'web.success = 100%');
  expect(broken?.verdict).toBe('violated');
  expect(causeOf(run.session.swarm, { service: 'web', about: 'requests' })).toMatchObject({
    how: 'firewall',
  });
});

test('its repair opens that port', async () => {
  const { run } = await runWith('closed-port worker1 at 30s for 10s', 'web.running >= 1');
  const { journal } = run.session.swarm.world;
  const faults = journal.flatMap(({ input }) => (input.kind === 'fault' ? input.fault : []));
  expect(faults.filter((fault) => 'port' in fault)).toEqual([
    { kind: 'close', host: 'worker1', port: '7789/udp' },
    { kind: 'open', host: 'worker1', port: '7789/udp' },
  ]);
});
