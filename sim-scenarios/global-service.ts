// A global service runs one task on every eligible node.
//
// A new constraint stops the task on a node that no longer matches and leaves the other tasks running. A node that
// is drained or down loses its task, which is not replaced elsewhere. A node that returns gets a new task at once.

import type { Scenario } from 'swarmlab';

export default {
  title: 'Global service: one task per node, through a constraint, a drain and a crash',
  cluster: { managers: 1, workers: 3 },

  script(lab) {
    const nodesOf = () =>
      lab
        .running('agent')
        .map(({ node }) => node)
        .toSorted();
    const idOn = (name: string) => lab.running('agent').find(({ node }) => node === name)?.id;
    const all = ['manager1', 'worker1', 'worker2', 'worker3'];
    const workers = ['worker1', 'worker2', 'worker3'];

    lab.say('A global service has no replica count. It runs one task on each node, including managers.');
    lab.service.create('agent', { image: 'monitor:3', mode: 'global' });
    lab.untilConverged('agent');
    lab.expectEqual('the nodes of agent', nodesOf(), all);
    const before = workers.map(idOn);

    lab.say(
      'A new constraint allows only workers. The task on manager1 stops, and the others do not restart.',
    );
    lab.service.update('agent', { constraints: ['node.role==worker'] });
    lab.until(
      'agent to leave manager1',
      () => !lab.containers('manager1').some((name) => name.startsWith('agent')),
    );
    lab.expectEqual('the nodes of agent', nodesOf(), workers);
    lab.expect('the workers keep their tasks', workers.map(idOn).join() === before.join());

    lab.say('worker1 is drained. Its task stops and is not replaced on another node.');
    lab.node.update('worker1', { availability: 'drain' });
    lab.until('worker1 to be empty', () => lab.containers('worker1').length === 0);
    lab.wait('1m');
    lab.expectEqual('the nodes of agent', nodesOf(), ['worker2', 'worker3']);

    lab.say('worker1 is active again and gets a new task at once.');
    lab.node.update('worker1', { availability: 'active' });
    lab.untilConverged('agent');
    lab.expectEqual('the nodes of agent', nodesOf(), workers);
    lab.expect('the task on worker1 is a new one', idOn('worker1') !== before[0]);

    lab.say(
      'worker2 loses power. It is marked down three periods after its last heartbeat, which may be 5.5 s old.',
    );
    lab.crash('worker2');
    const crashed = lab.seconds;
    lab.untilNode('worker2', 'down');
    const noticed = lab.seconds - crashed;
    lab.expect('worker2 is down 8 to 16.5 s after the crash', noticed >= 8 && noticed <= 16.6);
    lab.wait('1m');
    lab.expectEqual('the nodes of the desired tasks', wanted(), ['worker1', 'worker3']);

    lab.say('worker2 restarts, becomes ready and gets a new task.');
    lab.restart('worker2');
    lab.untilNode('worker2', 'ready');
    lab.untilConverged('agent');
    lab.expectEqual('the nodes of agent', nodesOf(), workers);
    lab.expect('the task on worker2 is a new one', idOn('worker2') !== before[1]);
    lab.expect('worker3 still has its first task', idOn('worker3') === before[2]);

    function wanted(): string[] {
      const tasks = lab.tasks('agent').filter(({ desired }) => desired === 'running');
      return tasks.map(({ node }) => node).toSorted();
    }
  },
} satisfies Scenario;
