// A worker that leaves and rejoins the swarm becomes a new node.
//
// Leaving marks the node down but does not remove it. Joining creates a node with the same name, a new ID and no
// labels. The database stays pending, because the label that it needs is on the old node.

import type { Scenario } from 'swarmlab';

const env = ['POSTGRES_PASSWORD=secret'];

export default {
  title: 'Leave and rejoin: the node gets a new ID and no labels, and the old entry remains',
  cluster: { managers: 1, workers: 2, nodes: { worker1: { labels: { disk: 'ssd' } } } },

  script(lab) {
    const entries = () => lab.node.ls().filter(({ name }) => name === 'worker1');
    lab.say('db needs the label disk=ssd, which only worker1 has.');
    lab.service.create('db', { image: 'postgres:17', env, constraints: ['node.labels.disk==ssd'] });
    lab.untilConverged('db');
    const [before] = entries();
    lab.expect('tasks db 1 worker1');

    lab.say('worker1 leaves the swarm. It stays in the node list as down.');
    lab.at('worker1').swarm.leave();
    lab.untilNode('worker1', 'down');
    lab.expectEqual(
      'the entries of worker1 in docker node ls',
      entries().map(({ status }) => status),
      ['down'],
    );

    lab.say('It joins again, which adds a second entry with the same name, a new ID and no labels.');
    lab.at('worker1').swarm.join('manager1', lab.swarm.joinToken('worker'));
    lab.until('worker1 to be ready', () =>
      lab.nodes().some(({ name, status }) => name === 'worker1' && status === 'ready'),
    );
    const now = entries();
    lab.expectEqual('the states of worker1', now.map(({ status }) => status).toSorted(), ['down', 'ready']);
    const fresh = now.find(({ status }) => status === 'ready');
    const ghost = now.find(({ status }) => status === 'down');
    lab.expectEqual('the ID of the down node', ghost?.id, before?.id);
    lab.expect(`the ready node has a new ID, ${fresh?.id}`, fresh?.id !== before?.id);
    lab.expectEqual('the number of labels of the ready node', fresh?.labels.size, 0);

    lab.say(
      'db stays pending, because only the old node has the label. The name worker1 is now ambiguous, so it cannot be used to add the label.',
    );
    const noNode =
      'no suitable node (scheduling constraints not satisfied on 3 nodes; 1 node not available for new tasks)';
    lab.until('a scheduling error', () => lab.tasks('db')[0]?.error === noNode);
    lab.wait('10m');
    lab.expectEqual('running tasks', lab.running('db').length, 0);
    lab.expect(
      'the ambiguous name is rejected',
      lab
        .rejection(() => lab.node.update('worker1', { addLabels: { disk: 'ssd' } }))
        ?.endsWith('node worker1 is ambiguous (2 matches found)') === true,
    );

    lab.say('The old node is removed by ID, and the label is added to the new one. db starts there.');
    lab.node.remove(ghost?.id ?? '');
    lab.node.update('worker1', { addLabels: { disk: 'ssd' } });
    lab.untilConverged('db');
    lab.expectEqual('the node of db', lab.running('db')[0]?.node, 'worker1');
  },
} satisfies Scenario;
