// A rollback has its own settings and its own failure count.
//
// - Scenario 1: two of five tasks get a bad version and fail, so the update rolls back. The old version now fails
//   too. One failure pauses the rollback, although the allowed ratio is 0.2 and there are five replicas: only the
//   two changed slots count, and 1 of 2 is 0.50.
// - Scenario 2: two manual rollbacks cancel each other out, because each saves the spec that it replaces.

import type { Lab, Scenario } from 'swarmlab';

const workers = ['worker1', 'worker2', 'worker3', 'worker4', 'worker5'];

function images(lab: Lab): readonly string[] {
  return lab.running('web').map(({ image }) => image);
}

export default [
  {
    title: 'Rollback failure ratio: only the updated tasks count',
    cluster: { managers: 1, workers: 5 },

    script(lab) {
      lab.say(
        'web has five tasks. A failed update rolls back. Both the update and the rollback tolerate a failure ratio of 0.2.',
      );
      const limits = { parallelism: 2, monitor: '20s', maxFailureRatio: 0.2 };
      lab.service.create('web', {
        image: 'app:1',
        replicas: 5,
        constraints: ['node.role==worker'],
        maxReplicasPerNode: 1,
        update: { ...limits, delay: '15s', failureAction: 'rollback' },
        rollback: limits,
      });
      lab.untilConverged('web');
      lab.expect('web.running = 5');

      lab.say('app:2 exits 10 s after it starts. Two slots get it and fail, so the update rolls back.');
      lab.image('app:2', { exits: { after: '10s', code: 1 } });
      lab.service.update('web', { image: 'app:2' });
      lab.untilUpdate('web', 'rollback_started');
      lab.expect(
        'the update status reports a task failure',
        lab
          .updateStatus('web')
          ?.message.startsWith('update rolled back due to failure or early termination of task ') === true,
      );
      lab.expectEqual('the image in the service spec', lab.inspect('web').spec.task.container.image, 'app:1');

      lab.say(
        'Now new containers of app:1 exit too. The rollback counts only its two slots, so the first failure is a ratio of 0.5 and pauses it.',
      );
      for (const on of workers) lab.image('app:1', { exits: { after: '5s', code: 1 } }, { on });
      lab.untilUpdate('web', 'rollback_paused');
      const status = lab.updateStatus('web');
      const fallen = lab.tasks('web').find(({ id }) => status?.message.endsWith(id) === true);
      lab.expectEqual('the image of the task named in the status', fallen?.image, 'app:1');
      lab.expectEqual(
        'the status message',
        status?.message,
        `update paused due to failure or early termination of task ${fallen?.id}`,
      );
      lab.expect('the other three tasks still run app:1', images(lab).length >= 3);
      lab.explain('web');

      lab.say('The automatic rollback cleared the previous spec, so there is nothing to roll back to.');
      lab.expect(
        'another rollback is rejected',
        lab.rejection(() => lab.service.rollback('web'))?.endsWith('does not have a previous spec') === true,
      );
    },
  },
  {
    title: 'Manual rollback: a second rollback undoes the first',
    cluster: { managers: 1, workers: 2 },

    script(lab) {
      lab.say('web is updated from app:1 to app:2. The service keeps app:1 as its previous spec.');
      lab.service.create('web', { image: 'app:1', replicas: 2 });
      lab.untilConverged('web');
      lab.expect('a new service has no previous spec', lab.inspect('web').previousSpec === undefined);
      lab.service.update('web', { image: 'app:2' });
      lab.untilUpdate('web', 'completed');
      lab.expectEqual('the previous image', lab.inspect('web').previousSpec?.task.container.image, 'app:1');

      for (const image of ['app:1', 'app:2']) {
        lab.say(
          image === 'app:1'
            ? 'A rollback swaps the current spec and the previous one, so web returns to app:1.'
            : 'A second rollback swaps them again, which brings back app:2.',
        );
        lab.service.rollback('web');
        lab.expectEqual(
          'the status message',
          lab.updateStatus('web')?.message,
          'manually requested rollback',
        );
        lab.untilUpdate('web', 'rollback_completed');
        lab.expectEqual('running images', images(lab), [image, image]);
      }

      lab.say(
        'Every update replaces the previous spec. After a label change, a rollback reverts only the label.',
      );
      lab.service.update('web', { labels: { team: 'blue' } });
      lab.service.rollback('web');
      lab.untilUpdate('web', 'rollback_completed');
      lab.expectEqual('running images', images(lab), ['app:2', 'app:2']);
      lab.expectEqual('the labels', lab.inspect('web').spec.labels, []);
    },
  },
] satisfies Scenario[];
