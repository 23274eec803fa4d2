// How many old tasks the swarm keeps, and when it deletes them.
//
// The history limit of 5 includes the running task. Lowering the limit deletes nothing at first, because a slot's
// history is pruned only when a task is created in it. A service with a maximum number of restart attempts keeps
// one row more than that number, whatever the limit.

import type { Scenario } from 'swarmlab';

export default {
  title: 'Task history: the limit includes the running task, and applies when the next task is created',
  cluster: { managers: 1, workers: 2 },

  script(lab) {
    const rows = (service: string) => lab.service.ps(service).length;
    const nextTask = () => {
      const newest = lab.tasks('web')[0]?.id;
      lab.until('the next task', () => lab.tasks('web')[0]?.id !== newest);
      lab.wait('1s');
    };

    lab.say(
      'The program exits after 20 s, every time it starts. However often it crashes, docker service ps lists at most five tasks, including the newest.',
    );
    lab.image('web:1', { exits: { after: '20s', code: 1 } });
    lab.service.create('web', { image: 'web:1' });
    lab.untilConverged('web');
    for (let crash = 1; crash <= 4; crash++) nextTask();
    lab.expectEqual('the rows after four crashes', rows('web'), 5);
    for (let crash = 5; crash <= 8; crash++) nextTask();
    lab.expectEqual('the rows after eight crashes', rows('web'), 5);

    lab.say('The limit is lowered to 2. No task is deleted.');
    lab.until('the task to run', () => lab.running('web').length === 1);
    lab.swarm.setTaskHistoryLimit(2);
    lab.wait('10s');
    lab.expectEqual('the rows of docker service ps', rows('web'), 5);
    lab.say('The next crash creates a task, and only then is the history pruned to two rows.');
    nextTask();
    lab.expectEqual('the rows of docker service ps', rows('web'), 2);

    lab.say('A service with three restart attempts keeps four rows, although the history limit is 2.');
    lab.service.remove('web');
    lab.image('job:1', { exits: { after: '1s', code: 1 } });
    lab.service.create('job', { image: 'job:1', restart: { maxAttempts: 3, delay: '1s' } });
    lab.wait('2m');
    lab.expectEqual('the rows of docker service ps', rows('job'), 4);
    lab.expectEqual('running tasks', lab.running('job').length, 0);
  },
} satisfies Scenario;
