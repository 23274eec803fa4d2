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

const cluster = { managers: 1, workers: 2 };
const twoReplicas = 'web has two replicas. During the update, a client sends it 50 requests per second.';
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
        'The new version starts at once and listens 8 s later. Without a health check it gets requests before it listens, and refuses them.',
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
        'The health check passes once the program listens. Only then is the task running and added to the routing mesh. An old task leaves the routing mesh before it stops, so no request fails.',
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
      lab.say('web has one replica. During each update, a client sends it 50 requests per second.');
      deploy(lab, 1);
      lab.say(
        'Stop-first: the only task stops before the new one starts. Requests are refused until it is healthy.',
      );
      lab.image('web:2', slowWithCheck);
      const gap = update(lab, 'web:2', 'stop-first');
      const seconds = gap.refused / 50;
      lab.expect(
        `the outage was longer than the startup time of the program (${seconds.toFixed(1)} s)`,
        seconds > 8 && seconds < 25,
      );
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
        'Each request takes 4 s. Like most programs by default, web:1 exits at once on SIGTERM, so an update loses the requests in flight.',
      );
      lab.image('web:1', { serves: { in: '4s' }, stop: '100ms' });
      lab.image('web:2', { serves: { in: '4s' }, stop: '4s' });
      deploy(lab, 2);
      const hasty = update(lab, 'web:2', 'start-first');
      lab.expect(
        `requests in flight were lost, although none was refused (${hasty.closed} requests)`,
        hasty.closed > 50 && hasty.failed === hasty.closed,
      );
      lab.say('web:2 finishes its requests within the grace period of 5 s, so the next update loses none.');
      lab.image('web:3', { serves: { in: '4s' }, stop: '4s' });
      const patient = update(lab, 'web:3', 'start-first');
      lab.expectEqual('failed requests', patient.failed, 0);
      lab.say('One update lowers the grace period to 1 s. In the next, SIGKILL interrupts the requests.');
      lab.service.update('web', { stopGracePeriod: '1s' });
      lab.untilUpdate('web', 'completed');
      lab.untilConverged('web');
      const killed = update(lab, 'web:1', 'start-first');
      lab.expect(`requests are lost again (${killed.closed})`, killed.closed > 20);
    },
  },
] satisfies Scenario[];
