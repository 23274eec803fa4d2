// A start-first update deadlocks when no node has room for the new task.
//
// Start-first keeps the old task until the new one runs. No task fails, so nothing rolls back and the update stays
// in progress indefinitely. Look for Pending tasks, not Failed ones.
//
// - Scenario 1: the new task needs host port 80, which the old tasks hold on every node. Switching to stop-first
//   unblocks the update, but the task that has waited longest stays pending.
// - Scenario 2: a per-node replica limit causes the same deadlock, until a spare node joins.

import type { Lab, Scenario } from 'swarmlab';

/** Checks that the update is still blocked after 30 minutes, with no failure or rollback. Returns the pending task. */
function expectBlockedUpdate(lab: Lab, error: string): string {
  lab.service.update('edge', { image: 'edge:2' });
  lab.until('a pending task', () =>
    lab.tasks('edge').some((task) => task.state === 'pending' && task.error !== ''),
  );
  lab.wait('30m');
  const fresh = lab.tasks('edge').filter(({ image }) => image === 'edge:2');
  lab.expectEqual(
    'the states of the new tasks',
    fresh.map(({ state }) => state),
    ['pending'],
  );
  lab.expectEqual('the error of the pending task', fresh[0]?.error, error);
  lab.expectEqual('the state of the update', lab.updateStatus('edge')?.state, 'updating');
  lab.expectEqual(
    'running images',
    lab.running('edge').map(({ image }) => image),
    ['edge:1', 'edge:1', 'edge:1'],
  );
  lab.explain('edge');
  return fresh[0]?.name ?? '';
}

const update = { order: 'start-first', failureAction: 'rollback' } as const;

export default [
  {
    title: 'Start-first deadlock: the old tasks hold the host port, and nothing rolls back',
    cluster: { managers: 1, workers: 3 },

    script(lab) {
      lab.say(
        'Each task of edge holds port 80 of a worker. Updates are start-first: an old task stops only when its replacement runs.',
      );
      const constraints = ['node.role==worker'];
      lab.service.create('edge', {
        image: 'edge:1',
        replicas: 3,
        constraints,
        publish: ['80:80/tcp/host'],
        update,
      });
      lab.untilConverged('edge');
      lab.expectEqual(
        'the number of nodes that run edge',
        new Set(lab.running('edge').map(({ node }) => node)).size,
        3,
      );

      lab.say(
        'The first new task needs port 80, which the three old tasks hold. It waits, and nothing fails or rolls back.',
      );
      const first = expectBlockedUpdate(
        lab,
        'no suitable node (host-mode port already in use on 3 nodes; scheduling constraints not satisfied on 1 node)',
      );

      lab.say(
        'With stop-first, all three old tasks stop, but only two new ones run. The task that waited stays pending, although a port is free.',
      );
      lab.service.update('edge', { update: { order: 'stop-first' } });
      lab.untilUpdate('edge', 'completed');
      lab.wait('1m');
      const waiting = lab.tasks('edge').filter(({ state }) => state === 'pending');
      lab.expectEqual('running tasks', lab.running('edge').length, 2);
      lab.expectEqual(
        'tasks still pending although a port is free',
        waiting.map(({ name }) => name),
        [first],
      );
      lab.say(
        `The scheduler does not try ${first} again, because it belongs to an older spec. A forced update replaces it.`,
      );
      lab.explain(first);
      lab.service.update('edge', { force: true });
      lab.untilConverged('edge');
      lab.expectEqual(
        'running images',
        lab.running('edge').map(({ image }) => image),
        ['edge:2', 'edge:2', 'edge:2'],
      );
    },
  },
  {
    title: 'Start-first deadlock: a per-node replica limit blocks the update until a node is added',
    cluster: { managers: 1, workers: 3 },

    script(lab) {
      lab.say(
        'edge allows one task per node, and has one on each of the three workers. Updates are start-first.',
      );
      lab.node.update('manager1', { availability: 'drain' });
      lab.service.create('edge', { image: 'edge:1', replicas: 3, maxReplicasPerNode: 1, update });
      lab.untilConverged('edge');
      lab.expectEqual(
        'the number of nodes that run edge',
        new Set(lab.running('edge').map(({ node }) => node)).size,
        3,
      );

      lab.say('The first new task finds no node below the limit. It waits, and nothing fails or rolls back.');
      expectBlockedUpdate(
        lab,
        'no suitable node (max replicas per node limit exceed; 1 node not available for new tasks)',
      );

      lab.say('A fourth worker adds room. Each replaced task frees a node for the next one.');
      lab.addMachine('worker4');
      lab.at('worker4').swarm.join('manager1', lab.swarm.joinToken('worker'));
      lab.untilUpdate('edge', 'completed');
      lab.expect(
        'all tasks run edge:2',
        lab.running('edge').every(({ image }) => image === 'edge:2'),
      );
    },
  },
] satisfies Scenario[];
