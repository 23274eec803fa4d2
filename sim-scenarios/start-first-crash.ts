// Start-first alone does not protect a service from a release that crashes.
//
// The updater stops the old task as soon as the new task counts as running. Without a health check, that is when
// its container starts, even if the program exits at once. With a health check, the new task never counts as running.

import type { Scenario } from 'swarmlab';

export default {
  title: 'A crashing release: start-first needs a health check',
  cluster: { managers: 1, workers: 1 },

  script(lab) {
    const oldContainers = (): number => lab.alive('web').filter(({ image }) => image === 'web:1').length;
    const release = (): void => {
      lab.service.update('web', { image: 'web:2' });
      lab.until('the update is paused', () => lab.updateStatus('web')?.state === 'paused');
      lab.wait('3s');
    };

    lab.say(
      'web runs web:1, and is set to update start-first: an old task is to stop only when the new one runs.',
    );
    lab.image('web:2', { exits: { after: '0s', code: 1 } });
    lab.service.create('web', { image: 'web:1', update: { order: 'start-first' } });
    lab.untilConverged('web');
    lab.expectEqual('running containers of the old image', oldContainers(), 1);

    lab.say('web:2 exits at once. It still counts as running for a moment, so the old task stops.');
    release();
    lab.expectEqual('running containers of the old image', oldContainers(), 0);

    lab.say(
      'Start over with a health check. The task starts, and counts as running after its first check, 2 s later.',
    );
    lab.docker('service rm web');
    lab.docker(
      'service create --name web --update-order start-first --health-cmd "curl -f localhost" --health-interval 2s web:1',
    );
    lab.expectEqual('healthy containers of the old image', oldContainers(), 1);

    lab.say('web:2 crashes again, and never counts as running. This time the old task is not shut down.');
    release();
    lab.expectEqual('running containers of the old image', oldContainers(), 1);
  },
} satisfies Scenario;
