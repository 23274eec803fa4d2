// A task that stops slowly delays its replacement by at most one minute.
//
// The old task has a grace period of two minutes and takes 90 s to stop. Its replacement waits for a minute and
// then starts, so the slot has two containers for 30 s. The update completes while the old container still runs.

import type { Scenario } from 'swarmlab';

export default {
  title: 'Slow shutdown: the replacement waits for one minute, and then both containers run',
  cluster: { managers: 1, workers: 1 },

  script(lab) {
    lab.say('web has one task, with a grace period of two minutes for its shutdown.');
    lab.image('web:1', { stop: '90s' });
    lab.service.create('web', {
      image: 'web:1',
      constraints: ['node.role==worker'],
      stopGracePeriod: '2m',
    });
    lab.untilConverged('web');
    lab.expect('web.running = 1');

    lab.say(
      'An update shuts down the old task, which is slow to stop. The new task waits for it, but only for a minute. Then both run.',
    );
    lab.service.update('web', { image: 'web:2' });
    const begun = lab.seconds;
    lab.until('the new task to run', () => lab.running('web').some(({ image }) => image === 'web:2'));
    const waited = lab.seconds - begun;
    lab.expect(`the new task waited ${waited.toFixed(1)} s`, waited >= 60 && waited < 61.5);
    lab.expectEqual('the containers of web.1', lab.containers('worker1'), ['web.1', 'web.1']);
    lab.say('The update completes, and the old container stops only afterwards.');
    lab.untilUpdate('web', 'completed');
    lab.expectEqual('containers when the update is completed', lab.containers('worker1').length, 2);
    lab.until('the old container to stop', () => lab.containers('worker1').length === 1);
    const overlap = lab.seconds - begun - waited;
    lab.expect(
      `the old container stopped after both had run for ${overlap.toFixed(1)} s`,
      overlap > 28 && overlap < 32,
    );
  },
} satisfies Scenario;
