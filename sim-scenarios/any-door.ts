// A port published in ingress mode is open on every node. In host mode it is open only where a task runs.
//
// In ingress mode, the responding task may be on another node, and it sees the address of the node that accepted
// the request. In host mode it sees the client's address. Changing the mode replaces every task. In host mode, an
// update needs stop-first unless there is a spare node.

import type { Lab, Scenario } from 'swarmlab';

const nodes = ['manager1', 'worker1', 'worker2', 'worker3'];

/** The nodes that respond on the published port. */
function open(lab: Lab): readonly string[] {
  return nodes.filter((node) => lab.request(`${node}:8080`).error === '');
}

export default {
  title: 'Published ports: ingress mode and host mode',
  cluster: { managers: 1, workers: 3 },

  script(lab) {
    lab.say('web publishes port 8080 in ingress mode. Two nodes run a task, and all four accept requests.');
    lab.service.create('web', {
      image: 'nginx:1.27',
      replicas: 2,
      publish: ['8080:80'],
      constraints: ['node.role==worker'],
    });
    lab.untilConverged('web');
    lab.wait('1s');
    const homes = () =>
      [...new Set(lab.running('web').map(({ node }) => node))].sort((a, b) => (a < b ? -1 : 1));

    lab.expectEqual('nodes that run web', homes().length, 2);
    lab.expectEqual('nodes that accept requests', open(lab), nodes);

    lab.say(
      'Of ten requests to one node, five go to each task. The container sees an address on the ingress network, not the client address.',
    );
    const asked = nodes.find((node) => !homes().includes(node)) ?? '';
    const replies = Array.from({ length: 10 }, () => lab.request(`${asked}:8080`));
    const first = replies.filter(({ task }) => task === 'web.1').length;
    lab.expectEqual('responses from web.1', first, 5);
    lab.expectEqual(
      'distinct source addresses seen by web',
      new Set(replies.map(({ client }) => client)).size,
      1,
    );
    lab.expect(
      `web sees ${replies[0]?.client}, an address on the ingress network`,
      replies.every(({ client }) => client.startsWith('10.0.0.')),
    );

    lab.say('A drained node runs no task, but still accepts requests.');
    const [home = ''] = homes();
    lab.node.update(home, { availability: 'drain' });
    lab.untilConverged('web');
    lab.wait('3s');
    lab.expectEqual(`containers on ${home}`, lab.containers(home), []);
    lab.expectEqual('nodes that accept requests', open(lab), nodes);

    lab.say('The workers also accept requests while the manager is down.');
    lab.crash('manager1');
    lab.wait('1m');
    const workers = nodes.slice(1);
    lab.expectEqual('workers that accept requests without a manager', open(lab), workers);

    lab.say(
      'The manager returns. Before a change to host mode, the ingress port is removed. That replaces every task, and no node accepts requests.',
    );
    lab.restart('manager1');
    lab.untilStableLeader();
    lab.node.update(home, { availability: 'active' });
    const inMesh = lab.running('web').map(({ id }) => id);
    lab.service.update('web', { publish: [] });
    lab.untilUpdate('web', 'completed');
    lab.expect(
      'both tasks were replaced',
      lab.running('web').every(({ id }) => !inMesh.includes(id)),
    );
    lab.expectEqual('nodes that accept requests', open(lab), []);

    lab.say(
      'Publishing it in host mode replaces the tasks again. Now only their nodes accept requests, and a task sees the client address.',
    );
    const before = lab.running('web').map(({ id }) => id);
    lab.service.update('web', { publish: ['8080:80/tcp/host'] });
    lab.untilUpdate('web', 'completed');
    lab.expect(
      'both tasks were replaced',
      lab.running('web').every(({ id }) => !before.includes(id)),
    );
    lab.wait('3s');
    lab.expectEqual('nodes that accept requests', open(lab), homes());
    const reply = lab.request(`${homes()[0]}:8080`);
    lab.expect(`web sees ${reply.client}, the address of the client`, reply.client.startsWith('192.168.'));

    lab.say('A host port allows one task per node, so a fourth task does not fit on three workers.');
    lab.service.scale('web', 4);
    lab.until('three running tasks', () => lab.running('web').length === 3);
    lab.wait('1m');
    lab.expectEqual('running tasks', lab.running('web').length, 3);
    lab.expectEqual(
      'the error of the task that does not fit',
      lab.tasks('web').find(({ state }) => state === 'pending')?.error,
      'no suitable node (host-mode port already in use on 3 nodes; scheduling constraints not satisfied on 1 node)',
    );
  },
} satisfies Scenario;
