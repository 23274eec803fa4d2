// The desired state and the current state of a task on a node that has lost power.
//
// The managers set the desired state to shutdown as soon as the node is marked down. The current state is the
// node's last report, so it stays running. It changes only when the node returns and reports (scenario 1), or when
// the dispatcher marks the task as orphaned after 24 hours (scenario 2).

import type { Lab, Scenario } from 'swarmlab';

function taskOn(lab: Lab, node: string) {
  return lab.service.ps('web').find((task) => task.node === node);
}

function expectStates(lab: Lab, desired: string, current: string): void {
  const task = taskOn(lab, 'worker1');
  lab.expectEqual(
    'the desired and the current state on worker1',
    [task?.desired, task?.state],
    [desired, current],
  );
}

/** Crashes worker1 and checks `docker service ps` at each step. */
function loseWorker(lab: Lab): void {
  lab.say(
    'web has a task on each worker. A task has a desired state, and a current state that its node reports.',
  );
  lab.image('web:1', { logs: [{ after: '0s', line: 'ready' }] });
  lab.service.create('web', { image: 'web:1', replicas: 2, constraints: ['node.role==worker'] });
  lab.untilConverged('web');
  lab.wait('1m');
  lab.expect('tasks web 1 worker1');
  expectStates(lab, 'running', 'running');

  lab.say('worker1 loses power. Until that is detected, both the desired and the current state are running.');
  lab.crash('worker1');
  lab.expectEqual('containers on worker1', lab.containers('worker1'), []);
  expectStates(lab, 'running', 'running');

  lab.say(
    'worker1 is marked down. The desired state changes, but the current state does not: there is no new report.',
  );
  lab.untilNode('worker1', 'down');
  lab.wait('1s');
  expectStates(lab, 'shutdown', 'running');
  lab.untilConverged('web');
  lab.expectEqual(
    'tasks shown as running, for two replicas',
    lab.service.ps('web').filter(({ state }) => state === 'running').length,
    3,
  );

  lab.say('Logs are read from the nodes, so docker service logs warns that some are missing.');
  const lines = lab.service.logs('web');
  const warning = lines.find((line) => line.includes('incomplete log stream'));
  lab.expect(`docker warns: ${warning}`, warning !== undefined);
}

export default [
  {
    title: 'Desired and current state: a task on a down node shows as running until the node returns',
    cluster: { managers: 1, workers: 2 },

    script(lab) {
      loseWorker(lab);
      lab.say(
        'Two hours later the task still shows as running. That changes when worker1 restarts and reports.',
      );
      lab.wait('2h');
      lab.expectEqual('its state, two hours later', taskOn(lab, 'worker1')?.state, 'running');
      lab.restart('worker1');
      lab.untilNode('worker1', 'ready');
      lab.until('the report', () => taskOn(lab, 'worker1')?.state !== 'running');
      const state = taskOn(lab, 'worker1')?.state ?? '';
      lab.expect(`the managers now list the task as ${state}`, state === 'shutdown' || state === 'failed');
    },
  },
  {
    title: 'Desired and current state: a task on a down node shows as running for 24 hours',
    cluster: { managers: 1, workers: 2 },
    limits: { time: '26h' },

    script(lab) {
      loseWorker(lab);
      lab.say('The task shows as running for 24 hours. Then the manager marks it as orphaned.');
      lab.wait('23h');
      lab.expectEqual('its state, 23 hours later', taskOn(lab, 'worker1')?.state, 'running');
      lab.wait('2h');
      lab.expectEqual('its state, after a day', taskOn(lab, 'worker1')?.state, 'orphaned');
    },
  },
] satisfies Scenario[];
