// A cached image hides a registry authentication failure.
//
// - Scenario 1: the image requires a login. The operator is logged in on manager1, but the nodes are not. Without
//   --with-registry-auth, a task runs only on a node that already has the image. With the flag, the service stores
//   the credentials and keeps them in later updates.
// - Scenario 2: the password has expired. A node with a cached copy still starts tasks, and any other node rejects
//   them. After five rejections the scheduler prefers the node with the copy, so the service looks healthy until
//   that node fails.

import type { Scenario } from 'swarmlab';

const image = 'registry.example/app:1';
/** The task error. The registry's denial appears only in the daemon log of the node. */
const missing = `No such image: ${image}`;

const privateImage = {
  title: 'Registry login: the operator is logged in, but the nodes are not',
  cluster: { managers: 1, workers: 2 },

  script(lab) {
    lab.say('The image requires a login, which the nodes lack. Both workers reject their task.');
    lab.image(image, { pull: 'private' });
    lab.node.update('manager1', { availability: 'drain' });
    lab.service.create('app', { image, mode: 'global', restart: { condition: 'none' } });
    lab.wait('10s');
    lab.expectEqual(
      'tasks rejected without credentials',
      lab.tasks('app').filter(({ state, error }) => state === 'rejected' && error.startsWith(missing)).length,
      2,
    );

    lab.say('--with-registry-auth sends the credentials to the nodes, and both tasks start.');
    lab.service.update('app', { withRegistryAuth: true, force: true });
    lab.untilConverged('app');
    lab.expectEqual('running tasks', lab.running('app').length, 2);

    lab.say(
      'The service stores the credentials, so the nodes pull the next private image without the flag. Only the client warns that it cannot look up the digest.',
    );
    lab.image('registry.example/app:2', { pull: 'private' });
    lab.service.update('app', { image: 'registry.example/app:2' });
    lab.untilUpdate('app', 'completed');
    lab.expectEqual('running tasks', lab.running('app').length, 2);

    lab.say(
      'A new service has no credentials, so the pull fails. It starts anyway, because worker1 already has the image.',
    );
    lab.node.update('worker2', { availability: 'pause' });
    lab.service.create('copy', { image, replicas: 1 });
    lab.untilConverged('copy');
    lab.expectEqual('the node that runs it without credentials', lab.running('copy')[0]?.node, 'worker1');
  },
} satisfies Scenario;

const expiredPassword = {
  title: 'Registry login: a cached image hides a denied pull',
  cluster: { managers: 1, workers: 2 },

  script(lab) {
    lab.say('Both tasks of app run on worker1, so only that node has pulled the image.');
    lab.node.update('manager1', { availability: 'drain' });
    lab.node.update('worker2', { availability: 'pause' });
    lab.service.create('app', { image, replicas: 2, restart: { delay: '1s' } });
    lab.untilConverged('app');
    lab.node.update('worker2', { availability: 'active' });
    lab.expect('tasks app 2 worker1');

    lab.say(
      'The registry now denies every pull. worker1 has the image, and worker2 does not. So worker2 rejects the replacement of a killed task.',
    );
    lab.image(image, { pull: 'denied' });
    let rejections = 0;
    lab.on('task', ({ task }) => {
      if (task.state === 'rejected') rejections++;
    });
    lab.at('worker1').kill('app.1');
    lab.until('a task to be rejected', () => lab.tasks('app').some(({ state }) => state === 'rejected'));
    const rejected = lab.tasks('app').find(({ state }) => state === 'rejected');
    lab.expectEqual('the node that rejected the task', rejected?.node, 'worker2');
    lab.expect(`its error: ${rejected?.error}`, rejected?.error.startsWith(missing) === true);

    lab.say(
      'After four more rejections, the scheduler turns to worker1, where the task starts from the cached image.',
    );
    lab.untilConverged('app');
    lab.expectEqual('rejected tasks in all', rejections, 5);
    lab.expectEqual(
      'the nodes of both tasks',
      lab.running('app').map(({ node }) => node),
      ['worker1', 'worker1'],
    );

    lab.say('The service looks healthy in docker service ls, until worker1 fails. Then no task can start.');
    lab.wait('1m');
    lab.expectEqual('replicas in docker service ls', lab.service.ls()[0]?.replicas, '2/2');
    lab.crash('worker1');
    lab.untilNode('worker1', 'down');
    lab.wait('1m');
    lab.expectEqual('running tasks', lab.running('app').length, 0);
  },
} satisfies Scenario;

export default [privateImage, expiredPassword];
