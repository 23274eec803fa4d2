// A rollback restores the previous spec, and every update replaces that spec, even a change of the replica count.
//
// - Scenario 1: the service is scaled while a bad version rolls out with --update-failure-action rollback. The
//   rollback restores the spec from before the scaling: three replicas of the bad version.
// - Scenario 2: the same update is sent twice, which clears the update status. The update fails and stops halfway,
//   and no status reports it.

import type { Lab, Scenario } from 'swarmlab';

function begin(lab: Lab): void {
  lab.say(
    'An update to app:2, a bad version, has replaced the first task. A failed update is set to roll back.',
  );
  lab.image('app:2', { exits: { after: '8s', code: 1 } });
  lab.service.create('app', {
    image: 'app:1',
    replicas: 3,
    constraints: ['node.role==worker'],
    update: { delay: '10s', monitor: '10s', failureAction: 'rollback' },
  });
  lab.untilConverged('app');
  lab.service.update('app', { image: 'app:2' });
  lab.until('the first task of app:2', () => lab.running('app').some(({ image }) => image === 'app:2'));
  lab.expect('update app updating');
}

/** The replica count and image in the service spec. */
function asked(lab: Lab): string {
  const { task, mode } = lab.inspect('app').spec;
  return `${mode.kind === 'replicated' ? mode.replicas : 0} of ${task.container.image}`;
}

export default [
  {
    title: 'Superseded update: a service that is scaled during an update rolls back to the bad version',
    cluster: { managers: 1, workers: 3 },

    script(lab) {
      begin(lab);
      lab.say(
        'The service is scaled to five. That adds two tasks of the new version and restarts the update. The rollback starts only when a task fails that the restarted update has replaced.',
      );
      lab.service.scale('app', 5);
      lab.expectEqual('the service spec', asked(lab), '5 of app:2');
      lab.expectEqual(
        'the image in the previous spec',
        lab.inspect('app').previousSpec?.task.container.image,
        'app:2',
      );

      lab.untilUpdate('app', 'rollback_started');
      lab.say(
        'The rollback undoes only the scaling. It completes with three replicas of the bad version, app:2.',
      );
      lab.expectEqual('the service spec', asked(lab), '3 of app:2');
      lab.untilUpdate('app', 'rollback_completed');
      lab.expectEqual(
        'the images of the tasks that should run',
        [
          ...new Set(
            lab
              .tasks('app')
              .filter(({ desired }) => desired !== 'shutdown')
              .map(({ image }) => image),
          ),
        ],
        ['app:2'],
      );

      lab.say('No rollback leads back to app:1, because the previous spec is used up.');
      lab.expect(
        'another rollback is rejected',
        lab.rejection(() => lab.service.rollback('app'))?.endsWith('does not have a previous spec') === true,
      );
    },
  },
  {
    title: 'Superseded update: an update that is sent twice continues and stops without a status',
    cluster: { managers: 1, workers: 3 },

    script(lab) {
      begin(lab);
      lab.say(
        'The same update is sent again. That clears its status, so the failure of the new task starts no rollback. The update goes no further, and two tasks keep app:1.',
      );
      lab.service.update('app', { image: 'app:2' });
      lab.expect('app has no update status', lab.updateStatus('app') === undefined);
      lab.until('the task to fail', () => lab.tasks('app').some(({ state }) => state === 'failed'));
      lab.wait('1m');
      lab.expect(
        'a minute after the failure, app still has no update status',
        lab.updateStatus('app') === undefined,
      );
      lab.expectEqual('the service spec', asked(lab), '3 of app:2');
      lab.expectEqual(
        'running tasks of app:1',
        lab.running('app').filter(({ image }) => image === 'app:1').length,
        2,
      );
    },
  },
] satisfies Scenario[];
