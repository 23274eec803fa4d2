// Two rolling updates of one service: stop-first with parallelism 2 and a delay, then start-first one at a time.
//
// Stop-first drops below the replica count, and start-first exceeds it. Parallelism 2 does not mean batches:
// whenever one slot is done and its delay is over, the update takes the next.
//
// After the last task is up, the update waits for the delay and then for the monitor period before it completes. If
// the delay is at least as long as the monitor period, the second wait is the delay plus one second.

import type { Lab, Scenario } from 'swarmlab';

/** The range of running tasks in an update, and when the last task was up (seconds). */
interface UpdateStats {
  readonly fewest: number;
  readonly most: number;
  readonly up: number;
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
  return { fewest, most, up: lab.seconds };
}

export default {
  title: 'Rolling update: parallelism, delay, order and completion',
  zh: '滚动更新：并行数、间隔、顺序与完成时间',
  cluster: { managers: 1, workers: 3 },

  script(lab) {
    lab.say('web runs four containers, called tasks. Each fills a numbered slot, from web.1 to web.4.', {
      subject: 'service web',
      zh: 'web 运行四个容器，即四个任务。每个任务占一个带编号的槽位，从 web.1 到 web.4。',
    });
    lab.service.create('web', {
      image: 'nginx:1.27',
      replicas: 4,
      update: { parallelism: 2, delay: '10s' },
    });
    lab.untilConverged('web');
    lab.expectEqual(
      'the tasks',
      lab.running('web').map(({ name }) => name),
      ['web.1', 'web.2', 'web.3', 'web.4'],
    );
    lab.expect('a new service has no update status', lab.updateStatus('web') === undefined);

    lab.say(
      'A rolling update replaces the tasks in turn. The parallelism, here 2, is how many slots it takes at once. The delay, here 10 s, is its wait before the next slot. The default order is stop-first: the old task stops before the new one starts.',
      {
        subject: 'update web',
        zh: '滚动更新依次替换任务。并行数（这里是 2）是同时处理的槽位数；间隔（这里是 10 秒）是处理下一个槽位之前的等待时间。默认顺序是 stop-first：先停旧任务，再启动新任务。',
      },
    );
    const begun = lab.seconds;
    lab.service.update('web', { image: 'nginx:1.28' });
    const first = watchUpdate(lab, 'nginx:1.28', 4);
    lab.expect(`at the lowest, ${first.fewest} of 4 tasks ran`, first.fewest >= 2 && first.fewest < 4);
    lab.expect('at most four tasks ran', first.most === 4);
    lab.expect('the last two slots waited for the delay', first.up - begun > 10);

    lab.say(
      'All tasks are new, but the update is not complete. It waits for the delay once more, and then for one more monitor period. That period is 5 s by default, but a longer delay stretches it, here to 11 s.',
      {
        subject: 'update web',
        zh: '所有任务都已更新，但更新还没完成。它再等一个间隔，然后再等一个观察期。观察期默认是 5 秒，但会被更长的间隔拉长，这里是 11 秒。',
      },
    );
    lab.untilUpdate('web', 'completed');
    const wait = lab.seconds - first.up;
    lab.expect(
      `the update completed ${wait.toFixed(1)} s after the last task was up: a delay of 10 s, then a period of 11 s`,
      about(wait, 21),
    );

    lab.say(
      'With start-first, the old task stops once the new container has started. This time the parallelism is 1, with no delay. At least four tasks run throughout.',
      {
        subject: 'update web',
        zh: '使用 start-first 时，新容器启动后旧任务才停止。这次并行数是 1，没有间隔。其间始终至少有四个任务在运行。',
      },
    );
    lab.service.update('web', {
      image: 'nginx:1.29',
      update: { parallelism: 1, delay: '0s', order: 'start-first' },
    });
    const second = watchUpdate(lab, 'nginx:1.29', 4);
    lab.expect('four tasks ran throughout', second.fewest === 4);
    lab.expect(
      `at the highest, ${second.most} tasks ran, counting old ones that were still stopping`,
      second.most > 4,
    );

    lab.say('Without a delay, the update completes when the monitor period of 5 s ends.', {
      subject: 'update web',
      zh: '没有间隔时，5 秒的观察期一结束，更新就完成。',
    });
    lab.untilUpdate('web', 'completed');
    const pause = lab.seconds - second.up;
    lab.expect(`the update completed ${pause.toFixed(1)} s after the last task was up`, about(pause, 5));

    lab.say('A new label or a fifth slot changes no existing task, so neither starts an update.', {
      subject: 'service web',
      zh: '新增标签或第五个槽位都不改变现有任务，所以不会触发更新。',
    });
    const ids = lab.running('web').map(({ id }) => id);
    lab.service.update('web', { labels: { team: 'blue' } });
    lab.service.scale('web', 5);
    lab.untilConverged('web');
    const now = lab.running('web').map(({ id }) => id);
    lab.expect(
      'the four tasks are the same',
      ids.every((id) => now.includes(id)),
    );
    lab.expect('web has no update status', lab.updateStatus('web') === undefined);
  },
} satisfies Scenario;

/** Allows 0.1 s for two commits and a message. */
function about(found: number, expected: number): boolean {
  return found >= expected && found < expected + 0.1;
}
