// A local volume has the same name on every node, but separate contents.
//
// - Scenario 1: when the database moves, docker silently creates an empty volume on the new node. The data stays on
//   the old node.
// - Scenario 2: with a bind mount, a missing directory rejects the task, so the problem is visible.
// - Scenario 3: a database that is constrained to one node waits for that node and keeps its data.

import type { Lab, Scenario } from 'swarmlab';

const env = ['POSTGRES_PASSWORD=secret'];

function node(lab: Lab): string {
  return lab.container('db.1').node;
}

/** Crashes the node of the database and waits for the replacement. Returns the crashed node. */
function loseNode(lab: Lab): string {
  const lost = node(lab);
  lab.crash(lost);
  lab.untilNode(lost, 'down');
  lab.untilConverged('db');
  return lost;
}

const mounts = ['pg:/data'];

export default [
  {
    title: 'Local volumes: a volume does not follow its container',
    cluster: { managers: 1, workers: 3 },

    script(lab) {
      const rows = () => lab.volume(node(lab), 'pg').read('rows');
      lab.say('db stores 42 rows in the local volume pg.');
      lab.service.create('db', { image: 'postgres:17', env, mounts, constraints: ['node.role==worker'] });
      lab.untilConverged('db');
      lab.volume(node(lab), 'pg').write('rows', '42');
      lab.wait('1s');
      lab.expectEqual('the rows', rows(), '42');

      lab.say(
        'Its node loses power. The database starts on another one, with an empty volume of the same name, and stores 7 rows there.',
      );
      const first = loseNode(lab);
      lab.expectEqual('running tasks', lab.running('db').length, 1);
      lab.expect(`the volume pg on ${node(lab)} is empty`, rows() === undefined);
      lab.volume(node(lab), 'pg').write('rows', '7');
      lab.wait('1s');
      lab.expectEqual('the rows', rows(), '7');

      lab.say('The second node fails too, and the database gets a third empty volume.');
      const second = loseNode(lab);
      lab.expect(`the volume pg on ${node(lab)} is empty`, rows() === undefined);

      lab.say('The data is still there, in a separate volume on each node.');
      lab.restart(first, second);
      lab.untilNode(first, 'ready');
      lab.untilNode(second, 'ready');
      lab.expectEqual(
        `the rows on ${first} and ${second}`,
        [first, second].map((name) => lab.volume(name, 'pg').read('rows')),
        ['42', '7'],
      );
    },
  },
  {
    title: 'Local volumes: a bind mount of a missing directory rejects the task',
    cluster: { managers: 1, workers: 2 },

    script(lab) {
      lab.say('db runs on worker1, and mounts its directory /srv/pg.');
      lab.volume('worker1', '/srv/pg').write('rows', '42');
      lab.wait('1s');
      lab.node.update('manager1', { availability: 'drain' });
      lab.node.update('worker2', { availability: 'pause' });
      lab.service.create('db', { image: 'postgres:17', env, mounts: ['/srv/pg:/data'] });
      lab.untilConverged('db');
      lab.node.update('worker2', { availability: 'active' });
      lab.expect('tasks db 1 worker1');

      lab.say('worker1 is drained. worker2 has no such directory, so it rejects the task.');
      lab.node.update('worker1', { availability: 'drain' });
      lab.until('a task to be rejected', () => lab.tasks('db').some(({ state }) => state === 'rejected'));
      lab.expectEqual(
        'its error',
        lab.tasks('db').find(({ state }) => state === 'rejected')?.error,
        'invalid mount config for type "bind": bind source path does not exist: /srv/pg',
      );
    },
  },
  {
    title: 'Local volumes: a database that is constrained to one node waits for it',
    cluster: { managers: 1, workers: 3, nodes: { worker2: { labels: { pg: 'here' } } } },

    script(lab) {
      lab.say('A constraint keeps db on worker2, where its volume has 42 rows.');
      lab.service.create('db', { image: 'postgres:17', env, mounts, constraints: ['node.labels.pg==here'] });
      lab.untilConverged('db');
      lab.volume('worker2', 'pg').write('rows', '42');
      lab.wait('1s');
      lab.expect('tasks db 1 worker2');
      lab.expectEqual('the rows', lab.volume('worker2', 'pg').read('rows'), '42');

      lab.say('worker2 loses power. No other node meets the constraint, so db waits.');
      lab.crash('worker2');
      lab.untilNode('worker2', 'down');
      lab.wait('10m');
      lab.expectEqual('running tasks while the node is down', lab.running('db').length, 0);

      lab.say(
        'worker2 returns and reports the old task as failed. A new task starts there, and finds the rows.',
      );
      lab.restart('worker2');
      lab.untilNode('worker2', 'ready');
      lab.untilConverged('db');
      lab.expectEqual('the rows', lab.volume(node(lab), 'pg').read('rows'), '42');
    },
  },
] satisfies Scenario[];
