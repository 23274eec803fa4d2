// The effects of a clock that runs too fast or too slow.
//
// - Scenario 1: a worker with a fast clock sends heartbeats ten times as often, which is harmless. With a slow
//   clock its heartbeats are late, and the healthy worker is repeatedly marked down.
// - Scenario 2: the leader sends a heartbeat every second, and a follower waits 10 to 19 s by its own clock. At 4
//   times the speed, that is still long enough. At 25 times, the follower times out first and becomes leader. Its
//   dispatcher then measures three heartbeat periods by the fast clock, and every node misses the deadline.

import type { Lab, Scenario } from 'swarmlab';

const workers = ['worker1', 'worker2'];

function begin(lab: Lab): void {
  lab.say('All clocks are right, and web has two tasks on each worker.');
  lab.service.create('web', { image: 'nginx:1.27', replicas: 4, constraints: ['node.role==worker'] });
  lab.untilConverged('web');
  for (const name of workers) lab.expect(`tasks web 2 ${name}`);
}

function status(lab: Lab, name: string): string | undefined {
  return lab.nodes().find((node) => node.name === name)?.status;
}

export default [
  {
    title: 'Clock drift on a worker: a fast clock is harmless, a slow one is not',
    cluster: { managers: 3, workers: 2 },

    script(lab) {
      begin(lab);
      const tasks = lab.tasks('web').map(({ id }) => id);
      lab.say(
        'The clock of worker1 runs ten times as fast. Early heartbeats are harmless: five minutes later it is still ready, and keeps its tasks.',
      );
      lab.clock('worker1', { percent: 1000 });
      lab.wait('5m');
      lab.expectEqual('the status of worker1', status(lab, 'worker1'), 'ready');
      lab.expect(
        'no task was replaced',
        lab.tasks('web').every(({ id }) => tasks.includes(id)),
      );

      lab.say(
        'The clock runs at a fifth of normal speed. The heartbeats of worker1 now come too late, so the leader marks the running worker down, again and again.',
      );
      lab.clock('worker1', { percent: 20 });
      for (const status of ['down', 'ready', 'down', 'ready', 'down'] as const)
        lab.untilNode('worker1', status, '1m');
      lab.expect(
        'its tasks have moved to worker2',
        lab.running('web').every(({ node }) => node === 'worker2'),
      );

      lab.say('The clock is corrected, and worker1 stays ready.');
      lab.clock('worker1', { percent: 100 });
      lab.untilNode('worker1', 'ready');
      lab.wait('30s');
      lab.untilNode('worker1', 'ready');
      lab.wait('5m');
      lab.expectEqual('the status of worker1', status(lab, 'worker1'), 'ready');
    },
  },
  {
    title: 'Clock drift on a manager: it becomes leader and marks healthy nodes down',
    cluster: { managers: 3, workers: 2 },

    script(lab) {
      begin(lab);
      const term = lab.term('manager1');
      lab.say(
        'The clock of manager2 runs four times as fast. The heartbeats of the leader still arrive in time, so the leader and the term stay the same.',
      );
      lab.clock('manager2', { percent: 400 });
      lab.wait('5m');
      lab.expectEqual('the leader', lab.leader(), 'manager1');
      lab.expectEqual('the term', lab.term('manager2'), term);

      lab.say(
        'At 25 times the speed, manager2 waits less than a second for the leader. It campaigns between two heartbeats, and becomes the leader.',
      );
      lab.clock('manager2', { percent: 2500 });
      lab.until('manager2 to lead', () => lab.leader() === 'manager2', '10s');
      lab.expect(`the term rose from ${term} to ${lab.term('manager2')}`, lab.term('manager2') > term);

      lab.say(
        'By the fast clock of the new leader, every heartbeat is late. It keeps marking healthy nodes down, and replaces their tasks.',
      );
      const called = () => workers.find((name) => status(lab, name) === 'down');
      lab.until('a worker to be marked down', () => called() !== undefined, '15s');
      const worker = called() ?? '';
      lab.expect(`${worker} is marked down while its containers run`, lab.containers(worker).length > 0);
      lab.wait('10s');
      const made = lab.tasks('web').length;
      lab.expect('healthy tasks were replaced', made > 4);

      lab.say(
        'The clock is corrected. Deadlines that were already set may still mark a node down. Then the nodes stay ready, and manager2 remains the leader.',
      );
      lab.clock('manager2', { percent: 100 });
      for (const name of workers) lab.untilNode(name, 'ready');
      lab.untilConverged('web');
      lab.wait('1m');
      for (const name of workers) lab.expectEqual(`the status of ${name}`, status(lab, name), 'ready');
      lab.expectEqual('the leader', lab.leader(), 'manager2');
    },
  },
] satisfies Scenario[];
