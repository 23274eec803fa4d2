// A placement preference spreads tasks evenly over the values of a label. It does not prefer labeled nodes.
//
// A missing label counts as one more value, so the only unlabeled worker acts as a third rack and gets a third of
// the tasks. A preference neither excludes nor weights nodes. To exclude a node, use a constraint.

import type { Scenario } from 'swarmlab';

const workers = ['worker1', 'worker2', 'worker3', 'worker4', 'worker5'];

export default {
  title: 'Placement preference: nodes without the label form a group of their own',
  cluster: {
    managers: 1,
    workers: 5,
    nodes: {
      worker1: { labels: { rack: 'a' } },
      worker2: { labels: { rack: 'a' } },
      worker3: { labels: { rack: 'b' } },
      worker4: { labels: { rack: 'b' } },
    },
  },

  script(lab) {
    const tasks = (service: string) =>
      workers.map((name) => lab.running(service).filter(({ node }) => node === name).length);

    lab.say(
      'Nine replicas, spread over racks. Rack a has two workers, rack b has two, and worker5 has no label. It counts as a third rack, and gets three tasks.',
    );
    lab.node.update('manager1', { availability: 'drain' });
    lab.service.create('api', { image: 'api:1', replicas: 9, spread: ['node.labels.rack'] });
    lab.untilConverged('api');
    const [one = 0, two = 0, three = 0, four = 0, five] = tasks('api');
    lab.expectEqual('the tasks of rack a, rack b and worker5', [one + two, three + four, five], [3, 3, 3]);

    lab.say('Without the preference, tasks are spread evenly over the workers.', {
      subject: 'service plain',
    });
    lab.service.create('plain', { image: 'api:1', replicas: 10 });
    lab.untilConverged('plain');
    lab.expectEqual('the tasks on worker1 to worker5', tasks('plain'), [2, 2, 2, 2, 2]);

    lab.say('A constraint excludes worker5, so the two racks share the tasks.', {
      subject: 'service strict',
    });
    lab.service.create('strict', {
      image: 'api:1',
      replicas: 8,
      spread: ['node.labels.rack'],
      constraints: ['node.hostname!=worker5'],
    });
    lab.untilConverged('strict');
    lab.expectEqual('the tasks on worker1 to worker5', tasks('strict'), [2, 2, 2, 2, 0]);

    lab.say('Rack b is drained. A preference is not a requirement, so all tasks of strict move to rack a.', {
      subject: 'service strict',
    });
    lab.node.update('worker3', { availability: 'drain' });
    lab.node.update('worker4', { availability: 'drain' });
    lab.untilConverged('strict');
    lab.expectEqual(
      'the tasks of strict on worker1 and worker2, which are rack a',
      tasks('strict').slice(0, 2),
      [4, 4],
    );
  },
} satisfies Scenario;
