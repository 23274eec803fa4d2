// A faulty node attracts every new task.
//
// worker3 cannot pull the image. It rejects each task quickly, so it always has the fewest tasks of the service and
// is the scheduler's first choice. The scheduler ranks it last only after five failures of one service version
// within five minutes. When those failures expire, it is the first choice again.

import type { Lab, Scenario } from 'swarmlab';

/** Returns the nodes that the tasks of a slot are assigned to, in order, until one task runs. */
function follow(lab: Lab, slot: number, begin: () => void): readonly string[] {
  const known = new Set(lab.tasks('web').map(({ id }) => id));
  const tried: string[] = [];
  begin();
  lab.until('a task to run', () => {
    const [newest] = lab.tasks('web').filter((task) => task.slot === slot && task.node !== '');
    if (newest === undefined) return false;
    if (!known.has(newest.id)) {
      known.add(newest.id);
      tried.push(newest.node);
    }
    return tried.length > 0 && newest.state === 'running';
  });
  return tried;
}

export default {
  title: 'Faulty node: a node that rejects every task looks the least busy until it has failed five times',
  cluster: { managers: 1, workers: 3 },

  script(lab) {
    lab.say(
      'web runs on worker1 and worker2. Then worker3 becomes available, with a fault that does not show yet: a full disk.',
    );
    lab.node.update('manager1', { availability: 'drain' });
    lab.node.update('worker3', { availability: 'pause' });
    lab.service.create('web', { image: 'web:1', replicas: 4 });
    lab.untilConverged('web');
    lab.image('web:1', { pull: 'no space left on device' }, { on: 'worker3' });
    lab.node.update('worker3', { availability: 'active' });
    for (const node of ['worker1', 'worker2']) lab.expect(`tasks web 2 ${node}`);

    lab.say(
      'One replica is added. worker3 has no task of web, so the scheduler ranks it first. It tries another node only after five failures.',
    );
    const tried = follow(lab, 5, () => lab.service.scale('web', 5));
    lab.expectEqual('the nodes of all attempts but the last', tried.slice(0, -1), Array(5).fill('worker3'));
    lab.expect('the sixth attempt is on another node', tried.length === 6 && tried[5] !== 'worker3');
    lab.expectEqual(
      'the error of the rejected tasks',
      lab.tasks('web').find(({ state }) => state === 'rejected')?.error,
      'no space left on device',
    );

    lab.say(
      'After those failures, the scheduler avoids worker3, although it is empty. The replacement for a killed task is not tried there.',
    );
    const { slot, node } = lab.running('web').find(({ slot: each }) => each < 5) ?? { slot: 0, node: '' };
    const again = follow(lab, slot, () => lab.at(node).kill(`web.${slot}`));
    lab.expect(
      `the replacement starts at the first attempt, on ${again[0]}`,
      again.length === 1 && again[0] !== 'worker3',
    );

    lab.say(
      'Six minutes later the failures have expired. The next replacement is tried on worker3 five times again.',
    );
    lab.wait('6m');
    const later = follow(lab, slot, () => lab.at(again[0] ?? '').kill(`web.${slot}`));
    lab.expectEqual('the first five attempts', later.slice(0, 5), Array(5).fill('worker3'));
  },
} satisfies Scenario;
