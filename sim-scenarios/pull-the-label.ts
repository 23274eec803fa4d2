// Constraints are enforced for the life of a task. Reservations are checked only at placement.
//
// Removing a label evicts the task of a global service at once. On a paused node, the task stays until the node is
// active again. If an update reserves more CPU than one node has, that node's task stays pending and blocks the
// update indefinitely. Nodes later in the update keep the old version.

import type { Scenario } from 'swarmlab';

export default {
  title: 'Global service: removing a label evicts a task, and one small node blocks an update',
  cluster: {
    managers: 1,
    workers: 3,
    nodes: {
      worker1: { labels: { agent: 'yes' } },
      worker2: { labels: { agent: 'yes' } },
      worker3: { labels: { agent: 'yes' }, cpus: 2 },
    },
  },

  script(lab) {
    const nodes = () =>
      lab
        .running('agent')
        .map(({ node }) => node)
        .toSorted();
    lab.say('The global service agent runs on the three nodes that have the label agent=yes.');
    lab.service.create('agent', {
      image: 'agent:1',
      mode: 'global',
      constraints: ['node.labels.agent==yes'],
      restart: { delay: '1s' },
    });
    lab.untilConverged('agent');
    lab.expectEqual('the nodes of agent', nodes(), ['worker1', 'worker2', 'worker3']);

    lab.say('The label is removed from worker1, and its task is evicted at once.');
    lab.node.update('worker1', { removeLabels: ['agent'] });
    lab.until('worker1 to be empty', () => lab.containers('worker1').length === 0, '10s');
    const evicted = lab.tasks('agent').find(({ node }) => node === 'worker1');
    lab.expectEqual('its state', evicted?.state, 'rejected');
    lab.expectEqual('its error', evicted?.error, 'assigned node no longer meets constraints');
    lab.expectEqual('the nodes of agent', nodes(), ['worker2', 'worker3']);
    lab.explain('why-not worker1 for agent');

    lab.say(
      'worker2 is paused before its label is removed. Ten minutes later its task still runs, because constraints are not enforced on paused nodes.',
    );
    lab.node.update('worker2', { availability: 'pause' });
    lab.node.update('worker2', { removeLabels: ['agent'] });
    lab.wait('10m');
    lab.expectEqual('the nodes of agent', nodes(), ['worker2', 'worker3']);

    lab.say('worker2 is active again, so its task is evicted too.');
    lab.node.update('worker2', { availability: 'active' });
    lab.until('worker2 to be empty', () => lab.containers('worker2').length === 0, '10s');
    lab.expectEqual('the nodes of agent', nodes(), ['worker3']);

    lab.say('Both nodes get the label back, and new tasks.');
    lab.node.update('worker1', { addLabels: { agent: 'yes' } });
    lab.node.update('worker2', { addLabels: { agent: 'yes' } });
    lab.until('three tasks', () => lab.running('agent').length === 3);
    lab.expectEqual('the nodes of agent', nodes(), ['worker1', 'worker2', 'worker3']);

    lab.say(
      'An update reserves 3 CPUs per task. worker3 has 2, and a global task cannot move to another node. After 30 minutes the update still waits there.',
    );
    lab.service.update('agent', { reserveCpus: 3 });
    lab.until('a pending task', () =>
      lab.tasks('agent').some(({ state, error }) => state === 'pending' && error !== ''),
    );
    lab.wait('30m');
    const stuck = lab.tasks('agent').find(({ state }) => state === 'pending');
    lab.expectEqual('the CPUs of worker3', Number(lab.at('worker3').docker('info -f {{.NCPU}}')), 2);
    lab.expectEqual('the node of the pending task', stuck?.node, 'worker3');
    lab.expectEqual('its error', stuck?.error, 'insufficient resources on 1 node');
    lab.expectEqual('the state of the update', lab.updateStatus('agent')?.state, 'updating');
    lab.expectEqual('the nodes of agent', nodes(), ['worker1', 'worker2']);
  },
} satisfies Scenario;
