// How many tasks a bad version replaces before the first crash is detected. The bad version exits after 10 s.
//
// - Scenario 1: the monitor period of 20 s does not delay the next task. All five are replaced before one crashes.
// - Scenario 2: a delay of 15 s does, and three tasks keep the old version.
// - Scenario 3: a resumed update counts only the remaining tasks. It tolerates one failure in five, but not one in
//   three.

import type { Lab, Scenario } from 'swarmlab';

const limits = { monitor: '20s', maxFailureRatio: 0.2 };

function begin(lab: Lab, update: { readonly parallelism: number; readonly delay: string }): void {
  lab.say(
    `app has five tasks. An update replaces ${update.parallelism} at a time with a delay of ${update.delay}, and pauses if more than a fifth of them fail.`,
  );
  lab.image('app:2', { pull: '1s', exits: { after: '10s', code: 1 } });
  lab.service.create('app', {
    image: 'app:1',
    replicas: 5,
    constraints: ['node.role==worker'],
    update: { ...limits, ...update },
  });
  lab.untilConverged('app');
  lab.expect('app.running = 5');
}

function release(lab: Lab, outcome: string): void {
  lab.say(`app:2 starts normally and exits 10 s later. ${outcome}`);
  lab.service.update('app', { image: 'app:2' });
}

/** The number of slots whose current task has the image. */
function slotsOf(lab: Lab, image: string): number {
  return new Set(
    lab
      .tasks('app')
      .filter((task) => task.image === image && task.desired !== 'shutdown')
      .map(({ slot }) => slot),
  ).size;
}

export default [
  {
    title: 'Blast radius: without a delay, all five tasks are replaced before the first crash',
    cluster: { managers: 1, workers: 5 },

    script(lab) {
      begin(lab, { parallelism: 2, delay: '0s' });
      release(lab, 'By the first crash, all five slots have it, so the pause comes too late.');
      lab.until('the first crash', () => lab.tasks('app').some(({ state }) => state === 'failed'));
      lab.expectEqual('slots with app:2', slotsOf(lab, 'app:2'), 5);
      lab.expectEqual(
        'running tasks of app:1',
        lab.running('app').filter(({ image }) => image === 'app:1').length,
        0,
      );
      lab.untilUpdate('app', 'paused');
    },
  },
  {
    title: 'Blast radius: with a delay longer than the time to crash, only two of five tasks are replaced',
    cluster: { managers: 1, workers: 5 },

    script(lab) {
      begin(lab, { parallelism: 2, delay: '15s' });
      release(
        lab,
        'The first two tasks crash during the delay, so the update pauses and three slots keep app:1.',
      );
      lab.untilUpdate('app', 'paused');
      lab.wait('1m');
      lab.expectEqual(
        'running tasks of app:1',
        lab.running('app').filter(({ image }) => image === 'app:1').length,
        3,
      );
      lab.expectEqual('slots with app:2', slotsOf(lab, 'app:2'), 2);
    },
  },
  {
    title: 'Blast radius: a resumed update counts only the remaining tasks',
    cluster: { managers: 1, workers: 5 },

    script(lab) {
      begin(lab, { parallelism: 1, delay: '15s' });
      release(lab, 'The first slot that gets it fails.');
      lab.until('the first crash', () => lab.tasks('app').some(({ state }) => state === 'failed'));
      lab.expectEqual('slots with app:2', slotsOf(lab, 'app:2'), 1);

      lab.say(
        '1 of 5 is 0.20, which does not exceed the failure ratio of 0.20. The update continues, and pauses when the second slot fails.',
      );
      lab.wait('1s');
      lab.expectEqual('the state of the update', lab.updateStatus('app')?.state, 'updating');
      lab.untilUpdate('app', 'paused');
      lab.expectEqual('slots with app:1', slotsOf(lab, 'app:1'), 3);

      lab.say(
        'Repeating the update resumes it. It counts only the three slots that are left, so the first failure among them, 1 of 3, pauses it again. The two earlier slots keep crashing.',
      );
      const before = lab.updateStatus('app')?.message;
      // The updater waits out its delay before it exits. Until then, the same spec does not start a new update.
      lab.wait('20s');
      lab.service.update('app', {});
      lab.untilUpdate('app', 'updating');
      lab.untilUpdate('app', 'paused');
      lab.expect('the update paused on a different task', lab.updateStatus('app')?.message !== before);
      lab.expectEqual('slots with app:1', slotsOf(lab, 'app:1'), 2);
    },
  },
] satisfies Scenario[];
