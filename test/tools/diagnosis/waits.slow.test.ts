// What reports and explanations say about waits and stops, and the fixes that follow. Each script stages one cause,
// whose lengths follow from its own settings.

import { describe, expect, test } from 'vitest';
import { createLab } from '../../../src/index.ts';
import { inProcessWith } from '../../apps/cli/in-process.ts';
import { inBothTiers, tierItems } from '../../support/tiers.ts';
import { folderWith } from '../project/folders.ts';
import { unwrapped } from '../report/unwrapped.ts';

async function run(script: readonly string[], ...flags: readonly string[]): Promise<string> {
  const { out, err } = await inProcessWith('fix')(
    ['run', 'a.sh', ...flags],
    folderWith({ 'a.sh': script.join('\n') }),
  );
  return unwrapped(out + err);
}

const small = 'lab cluster --managers 1 --workers 2';
const create = 'docker service create -q --name web --constraint node.role==worker';
const crash = `lab crash "$(docker service ps web --format '{{.Node}}')"`;
const within = (limit: string) => `lab property 'web.running >= 1 within ${limit}'`;
const slow = '--restart-delay 20s --health-cmd true --health-interval 30s web:1';

describe('a report', () => {
  test.each(
    tierItems<readonly [string, readonly string[], RegExp]>(
      [
        [
          'leaves out a pull that ran beside the restart delay, and fixes both long phases',
          [small, 'lab image web:1 --pull 8s', `${create} ${slow}`, within('30s'), crash],
          /worker\d is off\..* 1\ds the managers wait for worker\d's heartbeats \(--dispatcher-heartbeat 5s\) 20s web.1 waits for its restart delay \(--restart-delay 20s\) 30s web.1 waits for its next health check \(--health-interval 30s\) (1s other steps )?fix .*--set web.health-interval=5s.*, and .*--set web.restart-delay=5s.* Tested/,
        ],
        [
          'leaves out a restart delay that ran beside a pull',
          [small, 'lab image web:1 --pull 40s', `${create} web:1`, within('30s'), crash],
          /heartbeat 5s\) 4[01]s web.1 waits for the pull of web:1 (?!.*restart.delay)/,
        ],
        [
          'shortens a long heartbeat period, and gives its price',
          [
            small,
            'docker swarm update --dispatcher-heartbeat 30s',
            `${create} web:1`,
            'sleep 70',
            within('40s'),
            crash,
          ],
          /\(--dispatcher-heartbeat 30s\).* fix .*--dispatcher-heartbeat 5s\), which replaces the tasks of a node that is silent for 15s\. Tested/,
        ],
        [
          'shortens the grace period of a program that ignores its stop signal',
          [
            small,
            'lab image web:1 --stop ignores',
            `${create} -p 80:80 --stop-grace-period 50s web:1`,
            "lab property 'web responds within 20s'",
            'docker service update -q --force web',
          ],
          /5\ds web.1 waits for its old task to stop \(--stop-grace-period 50s\).* fix .*--set web.stop-grace-period=10s\), which cuts off requests/,
        ],
        [
          'names the new leader that has stopped the old task of a start-first update (R-O79)',
          [
            'lab cluster --managers 3 --workers 1',
            'lab image web:2 --healthy-after 2m',
            `${create} --update-order start-first web:1`,
            within('30s'),
            'docker service update -d --image web:2 web; sleep 10; lab crash manager1',
          ],
          /the new leader manager[23] has stopped the old web\.1\./,
        ],
        [
          'names the fault and the ratio behind a rollback (R-O88)',
          [
            small,
            `${create} --replicas 2 --update-parallelism 2 --update-monitor 1m --update-failure-action rollback web:1`,
            "lab property 'eventually image web web:2 within 3m'",
            'docker service update -d --image web:2 web; sleep 6; lab crash worker1; sleep 30; lab restart worker1; sleep 60',
          ],
          /rolled back, because worker1 was marked down .* 1 of 2 tasks failed.*--update-max-failure-ratio 0\).* fix .*--set web.update-max-failure-ratio=0\.5\), which/,
        ],
        [
          'names the dependency of a crash loop',
          [
            small,
            'docker network create -d overlay back; lab image web:1 --needs db:5432',
            "lab property 'eventually web.running >= 1 within 1m'",
            'docker service create -d --name web --network back web:1',
          ],
          /web\.1 keeps exiting without db:5432/,
        ],
        [
          'names the constraint of a global service',
          [
            small,
            'docker service create -q --name web --mode global --constraint node.hostname==worker1 web:1',
            within('30s'),
            'lab crash worker1',
          ],
          /Its placement \(node.hostname==worker1\) allows only worker1/,
        ],
        [
          'offers no health check for an image without programs',
          [
            small,
            'lab image traefik/whoami --listens-after 10s',
            `${create} --replicas 2 -p 80:80 traefik/whoami; sleep 20`,
            "lab property 'web responds within 2s'",
            'docker service update -q --force web',
          ],
          /^(?!.*health-cmd).*FAILED/,
        ],
      ],
      { inGate: (_, i) => [0, 2, 4, 5].includes(i) },
    ),
  )('%s', inBothTiers, async (_, script, expected) => {
    expect(await run(script)).toMatch(expected);
  });

  test('names the number of replicas of a service that asks for too few', async () => {
    const report = await run(
      [small, `${create} web:1`, within('5s'), 'docker service scale -d web=0'],
      '--verbose',
    );
    expect(report).toContain('by itself then the service asks for too few tasks (--replicas 0)');
  });

  test('shows no phases of an update that was never sent, and calls untested words advice', async () => {
    const script = [
      'lab cluster --managers 3 --workers 1',
      `${create} web:1`,
      "lab property 'eventually image web web:2 within 1m'",
      'lab faults begin; sleep 2; docker service update -d --image web:2 web; true',
    ];
    const report = await run(script, '--faults', 'crash manager1 at 0s', '--no-repair');
    expect(report).toMatch(
      / outage it does not end, even if the faults are repaired cause .* advice Check its exit/,
    );
  });

  test('gives the time of a slow first start', async () => {
    const script = [small, 'lab image web:1 --pull 20m', `${create} web:1`];
    expect(await run(script, '--measure', 'web.running >= 1')).toMatch(
      /first true after 20m\S*, then no outage/,
    );
  });
});

describe('an explanation', () => {
  test('says that a new task of an update waits for the old one, and for no delay (R-O82)', () => {
    const lab = createLab({ managers: 1 });
    lab.image('web:1', { stop: 'ignores' });
    lab.service.create('web', { image: 'web:1', stopGracePeriod: '2m' });
    lab.untilConverged();
    lab.service.update('web', { image: 'web:2' });
    lab.wait('30s');
    expect(lab.explain('web.1').line).toBe('web.1 waits for the old task on manager1 to stop.');
    expect(lab.explain('web').outage?.phases.at(-1)).toMatchObject({
      setting: '--stop-grace-period',
      value: 120,
    });
  });

  test('says that a ready program waits for its next probe', () => {
    const lab = createLab({ managers: 1 });
    lab.image('web:1', { serves: { after: '15s' } });
    lab.service.create('web', { image: 'web:1', health: { interval: '20m', startPeriod: '10s' } });
    lab.wait('3m');
    expect(lab.explain('web').line).toContain('web.1 is ready, but its health check interval is 20m');
  });
});

test('the error of a created lab has the phases so far', () => {
  const lab = createLab({ managers: 1, workers: 1 });
  lab.service.create('web', { image: 'web:1', constraints: ['node.role==worker'], restart: { delay: '1m' } });
  lab.untilConverged();
  lab.property('web.running >= 1 within 30s');
  lab.kill('web', 'worker1');
  expect(() => lab.wait('1m')).toThrow(
    /30s so far\s+30s\s+web.1 waits for its restart delay \(--restart-delay 1m\)/,
  );
});

test('a drain during a start-first update is blamed for the task that it has stopped', () => {
  const lab = createLab({ managers: 1, workers: 3 });
  lab.service.create('web', { image: 'web:1', update: { order: 'start-first' } });
  lab.untilConverged();
  const [{ node } = expect.unreachable()] = lab.alive('web');
  lab.property('web.running >= 1');
  lab.service.update('web', { image: 'web:2' });
  lab.node.update(node, { availability: 'drain' });
  expect(lab.updateStatus('web')?.state).toBe('updating');
  expect(() => lab.finish()).toThrow(`${node} is drained`);
});
