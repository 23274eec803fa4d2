// How long it takes to detect a dead node, and the cost of detecting it sooner.
//
// A node is marked down after three heartbeat periods of silence. The default period is 5 s, plus or minus 0.5 s.
//
// - Scenario 1: a crash is detected after 8 to 16.5 s, and the tasks are replaced 5 s later. A network outage of
//   20 s has the same effect on a healthy node.
// - Scenario 2: with a period of 30 s the outage is harmless, but a dead node stays Ready for a minute or more.

import type { Lab, Scenario } from 'swarmlab';

/** The recovery times after a crash. */
interface Times {
  /** Seconds from the crash until the node is down, and from then until the replacements run. */
  readonly noticed: number;
  readonly replaced: number;
}

function crash(lab: Lab): Times {
  lab.say(
    'worker1 loses power. It is marked down three heartbeat periods after its last heartbeat, so two to three after the crash. Its tasks are then replaced.',
  );
  lab.crash('worker1');
  const crashed = lab.seconds;
  lab.untilNode('worker1', 'down', '3m');
  const noticed = lab.seconds - crashed;
  lab.untilConverged('web');
  const replaced = lab.seconds - crashed - noticed;
  return { noticed, replaced };
}

/** Disconnects worker2 for 20 s. Returns whether it was marked down. */
function pullCable(lab: Lab): boolean {
  lab.isolate('worker2');
  const end = lab.seconds + 20;
  let wasDown = false;
  lab.until('the outage to end', () => {
    if (lab.nodes().some(({ name, status }) => name === 'worker2' && status === 'down')) wasDown = true;
    return lab.seconds >= end;
  });
  lab.heal();
  lab.untilNode('worker2', 'ready', '3m');
  lab.untilConverged('web');
  return wasDown;
}

function begin(lab: Lab): void {
  lab.say('web has two tasks on each worker. The heartbeat period of the nodes is the default, 5 s.');
  lab.service.create('web', { image: 'nginx:1.27', replicas: 6, constraints: ['node.role==worker'] });
  lab.untilConverged('web');
  for (const name of ['worker1', 'worker2', 'worker3']) lab.expect(`tasks web 2 ${name}`);
  lab.expect(
    'docker info shows a period of 5 seconds',
    lab.docker('info').includes('Heartbeat Period: 5 seconds'),
  );
}

export default [
  {
    title: 'Failure detection: three missed heartbeats mark a node down, after a crash or a short outage',
    cluster: { managers: 1, workers: 3 },

    script(lab) {
      begin(lab);
      const { noticed, replaced } = crash(lab);
      lab.expect(
        `worker1 was marked down ${noticed.toFixed(1)} s after the crash, with a period of 5 s`,
        noticed >= 8 && noticed <= 16.6,
      );
      lab.expect(
        `its tasks ran again ${replaced.toFixed(1)} s later, which includes the restart delay of 5 s`,
        replaced >= 5 && replaced < 8,
      );

      lab.say(
        'worker1 returns, and worker2 is disconnected for 20 s. The manager cannot tell that from a crash, so worker2 loses its tasks.',
      );
      lab.restart('worker1');
      lab.untilNode('worker1', 'ready');
      const onWorker2 = () => lab.running('web').filter(({ node }) => node === 'worker2').length;
      lab.expect('worker2 runs some tasks', onWorker2() > 0);
      lab.expect('an outage of 20 s marks a healthy node down', pullCable(lab));
      lab.expectEqual('the tasks on worker2 after it reconnects', onWorker2(), 0);
    },
  },
  {
    title:
      'Failure detection: a 30 s heartbeat tolerates a short outage, but takes up to 90 s to detect a crash',
    cluster: { managers: 1, workers: 3 },

    script(lab) {
      begin(lab);

      lab.say(
        'The heartbeat period is raised to 30 s. Now worker2 can be disconnected for 20 s and keep its tasks.',
      );
      lab.swarm.setDispatcherHeartbeat('30s');
      lab.wait('1m');
      const before = lab.containers('worker2');
      lab.expect('an outage of 20 s is not detected', !pullCable(lab));
      lab.wait('1m');
      lab.expectEqual('the tasks on worker2', lab.containers('worker2'), before);

      const { noticed } = crash(lab);
      lab.expect(
        `worker1 was marked down ${noticed.toFixed(1)} s after the crash, with a period of 30 s`,
        noticed >= 58 && noticed <= 91.6,
      );
    },
  },
] satisfies Scenario[];
