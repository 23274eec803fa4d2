// How to read a "no suitable node" error. Five nodes reject the same task for different reasons.
//
// The error counts each node once, under the first filter that it fails. lab.explain shows every filter for every
// node. The counts change as the causes are removed. A constraint with an unknown key, such as a typo, is accepted
// and matches no node.

import type { Scenario } from 'swarmlab';

export default {
  title: 'No suitable node: the error counts each node under the first filter that it fails',
  cluster: {
    managers: 1,
    workers: 4,
    nodes: {
      worker3: { labels: { rack: 'large' }, cpus: 1 },
      worker4: { labels: { rack: 'large' } },
    },
  },

  script(lab) {
    const error = () => lab.service.ps('api')[0]?.error;
    const refused = (reasons: string) => {
      const expected = `no suitable node (${reasons})`;
      lab.until('the scheduler to retry', () => lab.tasks('api')[0]?.error === expected);
      lab.expectEqual('the error of api.1', error(), expected);
    };
    lab.say('The manager is drained, and edge holds port 80 on worker4. worker3 has only one CPU.');
    lab.node.update('manager1', { availability: 'drain' });
    lab.service.create('edge', {
      image: 'edge:1',
      constraints: ['node.hostname==worker4'],
      publish: ['80:80/tcp/host'],
    });
    lab.untilConverged('edge');
    lab.expect('tasks edge 1 worker4');
    lab.expectEqual('the CPUs of worker3', Number(lab.at('worker3').docker('info -f {{.NCPU}}')), 1);

    lab.say(
      'api needs two CPUs, host port 80 and the label rack=large. No node has all three, and the error counts each node under one reason.',
    );
    lab.service.create('api', {
      image: 'api:1',
      reserveCpus: 2,
      publish: ['80:80/tcp/host'],
      constraints: ['node.labels.rack==large'],
    });
    refused(
      'scheduling constraints not satisfied on 2 nodes; 1 node not available for new tasks; insufficient resources on 1 node; host-mode port already in use on 1 node',
    );

    lab.say('lab explain names the nodes, and the reasons why each is rejected.');
    const { nodes = [] } = lab.explain('api.1');
    const reasons = (name: string) => {
      const row = nodes.find(({ node }) => node === name);
      return row?.reasons ?? row?.rejected;
    };
    lab.expectEqual('why worker3 is rejected', reasons('worker3'), ['1 CPU free (needs 2)']);
    lab.expectEqual('why worker4 is rejected', reasons('worker4'), ['host port in use']);
    lab.expectEqual('why manager1 is rejected', reasons('manager1'), [
      'drain',
      'constraint node.labels.rack==large',
    ]);

    lab.say('The manager is active again, so it is now counted under the constraint filter.');
    lab.node.update('manager1', { availability: 'active' });
    refused(
      'scheduling constraints not satisfied on 3 nodes; insufficient resources on 1 node; host-mode port already in use on 1 node',
    );

    lab.say('The label rack=larger on worker1 does not match rack==large.');
    lab.node.update('worker1', { addLabels: { rack: 'larger' } });
    lab.wait('10s');
    lab.expect('api.1 is still pending', lab.running('api').length === 0);

    lab.say('Port 80 on worker4 is released, and the task is scheduled there.');
    lab.service.remove('edge');
    lab.untilConverged('api');
    lab.expectEqual('the node of api.1', lab.running('api')[0]?.node, 'worker4');

    lab.say(
      'A common mistake: rack==large instead of node.labels.rack==large is accepted, but matches no node.',
    );
    lab.service.create('typo', { image: 'api:1', constraints: ['rack==large'] });
    lab.until('a scheduling error', () => lab.tasks('typo')[0]?.error.startsWith('no ') === true);
    lab.expectEqual(
      'its error',
      lab.service.ps('typo')[0]?.error,
      'no suitable node (scheduling constraints not satisfied on 5 nodes)',
    );
  },
} satisfies Scenario;
