// Placement constraints on node labels, as labels are added and removed.
//
// The error of an unschedulable task counts the nodes by the filter that rejected them. The task has not failed: it
// stays pending until a node or the service changes. The scheduler checks constraints once, at placement. The
// constraint enforcer checks them continuously, but only on active nodes.

import type { Scenario } from 'swarmlab';

const env = ['POSTGRES_PASSWORD=secret'];

export default {
  title: 'Label constraints: a pending task, an added label and a removed label',
  cluster: {
    managers: 1,
    workers: 3,
    nodes: {
      worker1: { labels: { zone: 'a' } },
      worker2: { labels: { zone: 'a' } },
      worker3: { labels: { zone: 'b' } },
    },
  },

  script(lab) {
    const nodesOf = (service: string) => lab.running(service).map(({ node }) => node);
    const newest = (service: string) => lab.tasks(service)[0];
    const noNode = 'no suitable node (scheduling constraints not satisfied on 4 nodes)';

    lab.say('The constraint zone==a places the two tasks on the two nodes of zone a.');
    lab.service.create('cache', { image: 'redis:7', replicas: 2, constraints: ['node.labels.zone==a'] });
    lab.untilConverged('cache');
    lab.expectEqual('the nodes of cache', nodesOf('cache').toSorted(), ['worker1', 'worker2']);

    lab.say('A node without the label satisfies !=, so zone!=b allows the manager and excludes only zone b.');
    lab.service.create('api', { image: 'api:1', replicas: 6, constraints: ['node.labels.zone!=b'] });
    lab.untilConverged('api');
    lab.expect('no task of api runs on worker3', !nodesOf('api').includes('worker3'));
    lab.expect('a task of api runs on manager1', nodesOf('api').includes('manager1'));

    lab.say('No node has a disk label, so the task of db is pending.');
    lab.service.create('db', { image: 'postgres:17', env, constraints: ['node.labels.disk==ssd'] });
    lab.until('a scheduling error', () => newest('db')?.error.startsWith('no suitable') === true);
    lab.expectEqual('the error of db.1', newest('db')?.error, noNode);
    lab.say('A minute later it is still pending. This is not a failure, and there is no timeout.');
    lab.wait('1m');
    lab.expectEqual('the state of db.1', newest('db')?.state, 'pending');
    lab.expectEqual('the number of tasks created for db', lab.tasks('db').length, 1);

    lab.say('worker2 gets the label, and the task is scheduled there at once.');
    lab.node.update('worker2', { addLabels: { disk: 'ssd' } });
    lab.untilConverged('db');
    lab.expectEqual('the nodes of db', nodesOf('db'), ['worker2']);
    lab.expectEqual('the number of tasks created for db', lab.tasks('db').length, 1);

    lab.say(
      'The label is removed. The constraint enforcer rejects the task, and its replacement is pending.',
    );
    lab.node.update('worker2', { removeLabels: ['disk'] });
    lab.until('a pending task', () => newest('db')?.error === noNode);
    const rejected = lab.tasks('db').find(({ state }) => state === 'rejected');
    lab.expectEqual(
      'the error of the old task',
      rejected?.error,
      'assigned node no longer meets constraints',
    );
    lab.expectEqual('its message', rejected?.message, 'task rejected by constraint enforcer');
    lab.until('the container to stop', () => !lab.containers('worker2').includes('db.1'));

    lab.say('worker3 gets the label in uppercase. Values are compared case-insensitively.');
    lab.node.update('worker3', { addLabels: { disk: 'SSD' } });
    lab.untilConverged('db');
    lab.expectEqual('the nodes of db', nodesOf('db'), ['worker3']);

    lab.say('worker3 is paused before its label is removed. The enforcer checks only active nodes.');
    lab.node.update('worker3', { availability: 'pause' });
    lab.node.update('worker3', { removeLabels: ['disk'] });
    lab.wait('1m');
    lab.expectEqual('the nodes of db', nodesOf('db'), ['worker3']);
    lab.say('worker3 is active again, and the enforcer rejects the task.');
    lab.node.update('worker3', { availability: 'active' });
    lab.until('db to be off worker3', () => !nodesOf('db').includes('worker3'));
    lab.until('a pending task', () => newest('db')?.error === noNode);
  },
} satisfies Scenario;
