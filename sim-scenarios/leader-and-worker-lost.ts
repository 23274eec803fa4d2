// The tasks of a failed worker are replaced within half a minute. If the leader fails at the same time, it takes
// three times as long.
//
// Normally, the worker is marked down 13.5 to 16.5 s after its last heartbeat, and its tasks are replaced 5 s
// later. If the leader fails too, a new one must be elected first. It gives every node 27 to 33 s to reconnect, and
// only then marks the worker down. The tasks are replaced 5 s after that.

import type { Lab, Scenario } from 'swarmlab';

/** Waits for web to recover. Returns when the node was marked down and when web converged, in seconds. */
function untilReplaced(lab: Lab, host: string): { readonly down: number; readonly whole: number } {
  lab.untilNode(host, 'down');
  const down = lab.seconds;
  lab.untilConverged('web');
  return { down, whole: lab.seconds };
}

function expectEvenSpread(lab: Lab): void {
  for (const name of ['worker1', 'worker2', 'worker3']) lab.expect(`tasks web 2 ${name}`);
}

export default {
  title: 'Leader and worker fail together: the outage is three times as long',
  cluster: { managers: 3, workers: 3 },

  script(lab) {
    lab.say('web has two tasks on each worker.');
    lab.service.create('web', {
      image: 'nginx:1.27',
      replicas: 6,
      constraints: ['node.role==worker'],
      maxReplicasPerNode: 3,
    });
    lab.untilConverged('web');
    expectEvenSpread(lab);

    lab.say('worker1 loses power. The leader soon detects the missing heartbeats, and replaces its tasks.');
    lab.crash('worker1');
    const alone = lab.seconds;
    const first = untilReplaced(lab, 'worker1');
    // The last heartbeat was up to 5.5 s old.
    lab.expect(
      `worker1 was marked down ${(first.down - alone).toFixed(1)} s after the crash`,
      first.down - alone >= 8 && first.down - alone <= 16.6,
    );
    lab.expect(
      `its tasks ran again ${(first.whole - alone).toFixed(1)} s after the crash`,
      first.whole - first.down >= 5,
    );

    lab.say(
      'worker1 restarts and reports its old tasks as failed. A forced update gives each worker two tasks again.',
    );
    lab.restart('worker1');
    lab.untilNode('worker1', 'ready');
    lab.until('all settled');
    lab.service.update('web', { force: true });
    lab.untilUpdate('web', 'completed');
    lab.untilConverged('web');
    expectEvenSpread(lab);

    lab.say(
      'Now the leader and worker1 lose power at the same time. Nothing is replaced before the election, so four of the six tasks run.',
    );
    lab.crash('manager1', 'worker1');
    const together = lab.seconds;
    const next = lab.untilLeader('5m');
    const led = lab.seconds;
    lab.expect('web.running = 4');

    lab.say(
      `${next} was elected after ${(led - together).toFixed(1)} s. It gives all nodes about 30 s to reconnect, and only then replaces the tasks of worker1.`,
    );
    const second = untilReplaced(lab, 'worker1');
    lab.expect(
      `worker1 was marked down ${(second.down - led).toFixed(1)} s after the election`,
      second.down - led >= 27 && second.down - led <= 33.2,
    );
    lab.expect(
      `its tasks ran again ${(second.whole - second.down).toFixed(1)} s later`,
      second.whole - second.down >= 5,
    );
    lab.expect(
      `the outage lasted ${(second.whole - together).toFixed(1)} s, against ${(first.whole - alone).toFixed(1)} s for the worker alone`,
      second.whole - together > first.whole - alone + 20,
    );
  },
} satisfies Scenario;
