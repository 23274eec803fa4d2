// Three tasks that do not start, each stuck in a different state.
//
// - New: the allocator has no address for the task.
// - Pending: the scheduler has no node for it.
// - Preparing: its node is still pulling the image.
//
// When a network runs out of addresses, docker shows no error, because the allocator only logs it. The task starts
// as soon as another service is removed and releases its addresses.

import type { Scenario } from 'swarmlab';

export default {
  title: 'Stuck in New: a small network runs out of addresses, and the task shows no error',
  cluster: { managers: 1, workers: 1 },

  script(lab) {
    const constraints = ['node.role==worker'];
    const states = (service: string) =>
      lab.service
        .ps(service)
        .map(({ state }) => state)
        .toSorted();

    lab.say(
      'The service old starts on the network small, whose /29 subnet has room for only a few addresses.',
    );
    lab.network.create('small', { subnet: '10.9.0.0/29' });
    lab.service.create('old', { image: 'nginx:1.27', networks: ['small'], constraints });
    lab.untilConverged('old');
    lab.expect('old.running = 1');

    lab.say(
      'web needs more addresses than are left. One of its two tasks stays in the state New, and shows no error.',
    );
    lab.service.create('web', { image: 'nginx:1.27', replicas: 2, networks: ['small'], constraints });
    lab.wait('30m');
    lab.expect('a task of web is still New after 30 minutes', states('web').includes('new'));
    const stuck = lab.tasks('web').find(({ state }) => state === 'new');
    lab.expectEqual('its message and error', [stuck?.message, stuck?.error], ['created', '']);
    const why = lab.explain(stuck?.name ?? '');
    lab.expect(
      'the explanation names the allocator',
      why.line.includes('the allocator has no address for it'),
    );

    lab.say(
      'Other causes have other states. big is Preparing while its image is pulled, and db is Pending because it matches no node.',
    );
    lab.image('big:1', { pull: '2h' });
    lab.service.create('big', { image: 'big:1', constraints });
    lab.service.create('db', {
      image: 'postgres:17',
      env: ['POSTGRES_PASSWORD=example'],
      constraints: ['node.labels.disk==ssd'],
    });
    lab.wait('10s');
    lab.expectEqual('the state of big', states('big'), ['preparing']);
    lab.expectEqual('the state of db', states('db'), ['pending']);

    lab.say(
      'The service old is removed and releases its addresses. The task that was New for 30 minutes runs within seconds.',
    );
    lab.service.remove('old');
    lab.untilConverged('web', '15s');
    lab.expectEqual('the states of web', states('web'), ['running', 'running']);
  },
} satisfies Scenario;
