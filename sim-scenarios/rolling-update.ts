// Two rolling updates of one service: stop-first with parallelism 2 and a delay, then start-first one at a time.
//
// Stop-first drops below the replica count, and start-first exceeds it. Parallelism 2 means two independent update
// workers, not batches: each waits for the delay after each of its tasks.
//
// After the last task is up, the update waits for the delay and then for the monitor period before it completes. If
// the delay is at least as long as the monitor period, the second wait is the delay plus one second.

import type { Lab, Scenario } from 'swarmlab';

/** The range of running tasks in an update, and when the last task was up and it completed (seconds). */
interface UpdateStats {
  readonly fewest: number;
  readonly most: number;
  readonly up: number;
  readonly completed: number;
}

function watchUpdate(lab: Lab, image: string, replicas: number): UpdateStats {
  let fewest = replicas;
  let most = 0;
  const count = () => {
    const running = lab.tasks('web').filter(({ state }) => state === 'running').length;
    fewest = Math.min(fewest, running);
    most = Math.max(most, running);
  };
  const renewed = () => lab.running('web').filter((task) => task.image === image).length;
  lab.until(
    `all tasks to run ${image}`,
    () => {
      count();
      return renewed() === replicas;
    },
    '10m',
  );
  const up = lab.seconds;
  lab.until('the update to be completed', () => {
    count();
    return lab.updateStatus('web')?.state === 'completed';
  });
  return { fewest, most, up, completed: lab.seconds };
}

export default {
  title: 'Rolling update: parallelism, delay, order and completion',
  cluster: { managers: 1, workers: 3 },

  script(lab) {
    lab.service.create('web', {
      image: 'nginx:1.27',
      replicas: 4,
      update: { parallelism: 2, delay: '10s' },
    });
    lab.untilConverged('web');
    lab.expectEqual('the update status of a new service', lab.updateStatus('web'), undefined);

    lab.say(
      'Stop-first is the default. Each of two update workers stops a task, starts the new one and waits 10 s.',
    );
    const begun = lab.seconds;
    lab.service.update('web', { image: 'nginx:1.28' });
    const first = watchUpdate(lab, 'nginx:1.28', 4);
    lab.say(`Between ${first.fewest} and ${first.most} tasks ran.`);
    lab.expect('at least two of four tasks ran throughout', first.fewest >= 2 && first.fewest < 4);
    lab.expect('at most four tasks ran', first.most === 4);
    lab.expect('each update worker waited for the delay before its second task', first.up - begun > 10);

    lab.say(
      'The delay (10 s) exceeds the monitor period (5 s), so the update completes 10 s + 11 s after the last task.',
    );
    const wait = first.completed - first.up;
    lab.expect(`completed 21 s after the last task was up (${wait.toFixed(2)} s)`, about(wait, 21));

    lab.say('Start-first, one at a time, with no delay: the old task stops once the new one runs.');
    lab.service.update('web', {
      image: 'nginx:1.29',
      update: { parallelism: 1, delay: '0s', order: 'start-first' },
    });
    const second = watchUpdate(lab, 'nginx:1.29', 4);
    lab.say(`Between ${second.fewest} and ${second.most} tasks ran.`);
    lab.expect('four tasks ran throughout', second.fewest === 4);
    lab.expect('a fifth task ran during the update', second.most > 4);

    lab.say('Without a delay, the update completes when the monitor period of 5 s ends.');
    const pause = second.completed - second.up;
    lab.expect(`completed 5 s after the last task was up (${pause.toFixed(2)} s)`, about(pause, 5));

    lab.say('Changing labels or the replica count replaces no task, so there is no update status.');
    const ids = lab.running('web').map(({ id }) => id);
    lab.service.update('web', { labels: { team: 'blue' } });
    lab.service.scale('web', 5);
    lab.untilConverged('web');
    const now = lab.running('web').map(({ id }) => id);
    lab.expect(
      'the four tasks are the same',
      ids.every((id) => now.includes(id)),
    );
    lab.expectEqual('the update status', lab.updateStatus('web'), undefined);
  },
} satisfies Scenario;

/** Allows 0.1 s for two commits and a message. */
function about(found: number, expected: number): boolean {
  return found >= expected && found < expected + 0.1;
}
