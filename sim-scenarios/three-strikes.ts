// How the restart window decides whether restart attempts run out.
//
// Both services crash after one second and allow three restarts, with a delay of 10 s. With a window of two
// minutes, the service stops after four tasks and stays down until it is updated. With a window of 5 s, the last
// restart is always outside the window, so no restart is counted and the loop never ends.

import type { Lab, Scenario } from 'swarmlab';

/** Counts the tasks of each service over a period. It polls, because the swarm keeps only the last few. */
function watchTasks(lab: Lab, services: readonly string[], seconds: number): readonly number[] {
  const seen = services.map(() => new Set<string>());
  for (let second = 0; second < seconds; second++) {
    services.forEach((service, i) => {
      for (const { id } of lab.tasks(service)) seen[i]?.add(id);
    });
    lab.wait('1s');
  }
  return seen.map(({ size }) => size);
}

export default {
  title: 'Restart attempts: a window shorter than the delay never counts a restart',
  cluster: { managers: 1, workers: 2 },

  script(lab) {
    lab.say(
      'Both services keep crashing, and allow three restarts within a window. strict gives up. The window of lax is shorter than its restart delay, so it never does.',
    );
    lab.image('app:1', { exits: { after: '1s', code: 1 } });
    const restart = { maxAttempts: 3, delay: '10s' };
    lab.service.create('strict', { image: 'app:1', restart: { ...restart, window: '2m' } });
    lab.service.create('lax', { image: 'app:1', restart: { ...restart, window: '5s' } });

    const [strict, lax = 0] = watchTasks(lab, ['strict', 'lax'], 300);
    lab.expectEqual('tasks created for strict, the first one and three restarts', strict, 4);
    lab.expect(`tasks created for lax: ${lax}`, lax > 20);

    lab.say('Twenty minutes later, strict is still down, while lax keeps restarting.');
    const newest = lab.tasks('lax')[0]?.id;
    lab.wait('20m');
    lab.expectEqual(
      'the states of strict',
      [...new Set(lab.tasks('strict').map(({ state }) => state))],
      ['failed'],
    );
    lab.expectEqual('the desired state of the newest task', lab.tasks('strict')[0]?.desired, 'shutdown');
    lab.expect(
      'lax has had further tasks',
      lab.tasks('lax').every(({ id }) => id !== newest),
    );

    lab.say(
      'The image is fixed, and lax recovers with its next new task. strict gets no new task, even when it is scaled to one.',
    );
    lab.image('app:1', {});
    lab.service.scale('strict', 1);
    lab.wait('1m');
    lab.expectEqual('tasks created for strict, as before', lab.tasks('strict').length, 4);
    lab.expect('strict.running = 0');
    lab.expect('lax.running = 1');

    lab.say('A forced update gives strict a new task.');
    lab.service.update('strict', { force: true });
    lab.untilConverged('strict');
    lab.expectEqual('running tasks', lab.running('strict').length, 1);
  },
} satisfies Scenario;
