// A rolling update can lose requests. Four scenarios update the same service under load.
//
// - Scenario 1: a task counts as running when its process starts, but this program listens only 8 s later. Many
//   requests are refused, while docker reports no problem.
// - Scenario 2: with a health check, a task is running and receives requests only once the check has passed.
// - Scenario 3: with one replica, stop-first causes an outage even with a health check.
// - Scenario 4: requests in flight are lost unless the old container finishes them within the grace period.

import type { Lab, Scenario, Traffic } from 'swarmlab';

/** Runs an update to completion under load and returns the traffic statistics. */
function update(lab: Lab, image: string, order: 'stop-first' | 'start-first'): Traffic {
  const traffic = lab.traffic({ to: 'manager1:8080', perSecond: 50, timeout: '10s' });
  lab.wait('1s');
  lab.service.update('web', { image, update: { order } });
  lab.untilUpdate('web', 'completed');
  lab.wait('1s');
  return traffic.stop();
}

function deploy(lab: Lab, replicas: number): void {
  lab.service.create('web', {
    image: 'web:1',
    replicas,
    publish: ['8080:80'],
    constraints: ['node.role==worker'],
    stopGracePeriod: '5s',
  });
  lab.untilConverged('web');
  lab.wait('1s');
  lab.expect(`web.running = ${replicas}`);
}

function expectExitCodes(lab: Lab, tasks: readonly { readonly id: string }[], code: number): void {
  const ids = tasks.map(({ id }) => id).join(' ');
  const codes = lab.docker(`inspect -f {{.Status.ContainerStatus.ExitCode}} ${ids}`).trim().split('\n');
  lab.expectEqual('the exit codes of the old tasks', codes.map(Number), [code, code]);
}

const cluster = { managers: 1, workers: 2 };
const twoReplicas = 'web has two replicas behind port 8080.';
/** A program that starts listening after 8 s. */
const slow = { serves: { after: '8s' } };
const slowWithCheck = { ...slow, health: { after: '8s' } };

export default [
  {
    title: 'Update under load: without a health check, requests are refused but the update completes',
    cluster,

    script(lab) {
      lab.say(twoReplicas);
      deploy(lab, 2);
      lab.say(
        'web:2 is slow to start listening, and has no health check. Its tasks count as running at once, so many requests are refused, while the update completes without an error.',
      );
      lab.image('web:2', slow);
      const traffic = update(lab, 'web:2', 'stop-first');
      lab.expectEqual('the update', lab.updateStatus('web')?.state, 'completed');
      lab.expectEqual('failed tasks', lab.tasks('web').filter(({ state }) => state === 'failed').length, 0);
      lab.expect(
        `more than a quarter of the requests were refused (${traffic.refused} of ${traffic.sent})`,
        traffic.refused > traffic.sent / 4,
      );
    },
  },
  {
    title: 'Update under load: with a health check, no request is lost',
    cluster,

    script(lab) {
      lab.say(twoReplicas);
      deploy(lab, 2);
      lab.say(
        'The slow web:2 now has a health check. A new task counts as running only once it is healthy, about 10 s after its start. The update waits for that, and no request fails.',
      );
      lab.image('web:2', slowWithCheck);
      const traffic = update(lab, 'web:2', 'stop-first');
      lab.expectEqual('failed requests', traffic.failed, 0);
      lab.expect(
        'both tasks responded',
        traffic.byTask.get('web.1') !== undefined && traffic.byTask.get('web.2') !== undefined,
      );
    },
  },
  {
    title: 'Update under load: a single replica also needs start-first',
    cluster,

    script(lab) {
      lab.say('web has one replica behind port 8080.');
      deploy(lab, 1);
      lab.say(
        'Stop-first: the only task stops before the new one starts. Requests are refused until it is healthy.',
      );
      lab.image('web:2', slowWithCheck);
      const gap = update(lab, 'web:2', 'stop-first');
      const seconds = gap.refused / 50;
      lab.expect(`requests were refused for ${seconds.toFixed(1)} s`, seconds > 8 && seconds < 25);
      lab.say('Start-first: the old task stops once the new one is healthy, so no request fails.');
      lab.image('web:3', slowWithCheck);
      const none = update(lab, 'web:3', 'start-first');
      lab.expectEqual('failed requests', none.failed, 0);
    },
  },
  {
    title: 'Update under load: the grace period must cover the longest request',
    cluster,

    script(lab) {
      lab.say(
        'Like most programs, web:1 does not finish its requests when it is told to stop. So an update refuses no request, but closes those in flight.',
      );
      lab.image('web:1', { serves: { in: '4s' }, stop: '100ms' });
      lab.image('web:2', { serves: { in: '4s' }, stop: '4s' });
      deploy(lab, 2);
      const hasty = update(lab, 'web:2', 'start-first');
      lab.expect(
        `${hasty.closed} requests in flight were lost, and none was refused`,
        hasty.closed > 50 && hasty.failed === hasty.closed,
      );
      lab.say(
        'web:2 finishes its requests and exits with 0, so the next update loses none. That takes 4 s of the grace period of 5 s. Docker itself adds about 3 s to each shutdown.',
      );
      lab.image('web:3', { serves: { in: '4s' }, stop: '4s' });
      const finishing = lab.running('web');
      const patient = update(lab, 'web:3', 'start-first');
      expectExitCodes(lab, finishing, 0);
      lab.expectEqual('failed requests', patient.failed, 0);
      lab.say(
        'One update lowers the grace period to 1 s. In the next, the old tasks are killed (exit 137) before they have finished their requests.',
      );
      lab.service.update('web', { stopGracePeriod: '1s' });
      lab.untilUpdate('web', 'completed');
      lab.untilConverged('web');
      const interrupted = lab.running('web');
      const killed = update(lab, 'web:1', 'start-first');
      expectExitCodes(lab, interrupted, 137);
      lab.expect(`${killed.closed} requests in flight were lost`, killed.closed > 20);
    },
  },
] satisfies Scenario[];
