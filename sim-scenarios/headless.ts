// When the quorum is lost, the control plane stops but containers keep running.
//
// Two of three managers fail, and then a container dies. A leader would replace it after 5 s. Without a leader, the
// failure is not even recorded. There are three outcomes:
//
// - Scenario 1: the managers return, and the task is replaced.
// - Scenario 2: --force-new-cluster on the last manager keeps all services, tasks and workers.
// - Scenario 3: nothing is done, and the other containers still run 12 hours later.

import type { Lab, Scenario } from 'swarmlab';

const workers = ['worker1', 'worker2', 'worker3'];

function containers(lab: Lab): number {
  return workers.flatMap((host) => lab.containers(host)).length;
}

/** Crashes two of the three managers, then kills a container. */
function loseQuorum(lab: Lab): void {
  lab.say('The swarm has three managers, and web runs six containers on the workers.');
  lab.service.create('web', { image: 'nginx:1.27', replicas: 6, constraints: ['node.role==worker'] });
  lab.untilConverged('web');
  lab.expectEqual('running containers', containers(lab), 6);

  lab.say('manager2 and manager3 lose power. Within 20 s, manager1 detects that it has lost the quorum.');
  lab.crash('manager2', 'manager3');
  lab.until('the leader to step down', () => lab.leader() === undefined, '20s');
  lab.expect('there is no leader', lab.leader() === undefined);

  lab.say('A container dies. Without a leader it is not replaced. The others keep running.');
  const [victim] = lab.containers('worker1');
  lab.at('worker1').kill(victim ?? '');
  lab.wait('10m');
  lab.expectEqual('running containers', containers(lab), 5);
  lab.expectEqual('running tasks according to the managers', lab.running('web').length, 6);
}

/** Checks that the new leader detects and replaces the dead task. */
function expectHealed(lab: Lab): void {
  const whole = () => lab.converged('web') && containers(lab) === 6;
  lab.until('the dead task to be replaced', whole, '15m');
  lab.expectEqual('running containers', containers(lab), 6);
  lab.expect(
    'the dead task was replaced, not restarted',
    lab.tasks('web').some(({ state }) => state === 'failed'),
  );
}

export default [
  {
    title: 'No quorum: the managers return',
    cluster: { managers: 3, workers: 3 },

    script(lab) {
      loseQuorum(lab);
      lab.say(
        'The managers restart and elect a leader, which can take several elections. The leader learns of the dead container and replaces it.',
      );
      lab.restart('manager2', 'manager3');
      lab.untilLeader('5m');
      expectHealed(lab);
    },
  },
  {
    title: 'No quorum: recovery with --force-new-cluster',
    cluster: { managers: 3, workers: 3 },

    script(lab) {
      loseQuorum(lab);
      lab.say(
        'The two managers are lost for good. manager1 forces a new cluster in which it is the only voter.',
      );
      const forced = lab.seconds;
      lab.swarm.init({ forceNewCluster: true });
      lab.untilLeader('2s');
      lab.expectEqual('the leader', lab.leader(), 'manager1');
      lab.say(
        'The service and the nodes are preserved. A node that does not report within about 30 s is marked down: the two lost managers, and any worker that is slow to find manager1.',
      );
      lab.expectEqual('the number of nodes', lab.nodes().length, 6);
      lab.expectEqual(
        'the services',
        lab.service.ls().map(({ name }) => name),
        ['web'],
      );
      for (const name of ['manager2', 'manager3']) {
        lab.untilNode(name, 'down');
        const down = lab.seconds - forced;
        lab.expect(
          `${name} was marked down ${down.toFixed(1)} s after the new cluster began`,
          down >= 27 && down <= 33.2,
        );
      }

      lab.say(
        'The lost managers can be removed without being demoted. Once the workers have reconnected, web has six containers again.',
      );
      for (const name of ['manager2', 'manager3']) lab.node.remove(name);
      expectHealed(lab);
      lab.expectEqual(
        'the nodes',
        lab.node.ls().map(({ name, manager }) => `${name} ${manager}`.trim()),
        ['manager1 Leader', ...workers],
      );
    },
  },
  {
    title: 'No quorum: the swarm is left as it is',
    cluster: { managers: 3, workers: 3 },

    script(lab) {
      loseQuorum(lab);
      lab.say('Nothing is done. Twelve hours later, the five containers still run.');
      lab.wait('12h');
      lab.expectEqual('running containers', containers(lab), 5);

      lab.say(
        'worker2 loses power and restarts. Its containers are not started again, so fewer than five are left.',
      );
      const kept = containers(lab) - lab.containers('worker2').length;
      lab.crash('worker2');
      lab.restart('worker2');
      lab.wait('10m');
      lab.expectEqual('containers on worker2', lab.containers('worker2'), []);
      lab.expectEqual('running containers', containers(lab), kept);
    },
  },
] satisfies Scenario[];
