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

    lab.say('web updates start-first: its old task stops only when the new task runs.');
    lab.image('web:2', { exits: { after: '0s', code: 1 } });
    lab.service.create('web', { image: 'web:1', update: { order: 'start-first' } });
    lab.untilConverged('web');
    lab.expectEqual('containers of web:1', oldContainers(), 1);

    lab.say('web:2 exits at once. It still counts as running for a moment, so the old task stops.');
    release();
    lab.expectEqual('containers of web:1', oldContainers(), 0);

    lab.say('Start over with a health check. A task now counts as running only once it is healthy.');
    lab.docker('service rm web');
    lab.docker(
      'service create --name web --update-order start-first --health-cmd "curl -f localhost" --health-interval 2s web:1',
    );
    lab.expectEqual('healthy containers of web:1', oldContainers(), 1);

    lab.say('web:2 crashes again, before its first health check. This time the old task keeps running.');
    release();
    lab.expectEqual('containers of web:1', oldContainers(), 1);
  },
} satisfies Scenario;
