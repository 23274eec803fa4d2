// One lost machine overfills the others, and reservations prevent it.
//
// Three workers have 4 GiB each. Two run a replica of api (2 GiB), and the third the database (3 GiB). The scheduler
// does not know what programs use, so it moves a lost replica next to the database, and the kernel kills the larger one.
// With reservations, the replica goes where it fits.

import type { Lab, Scenario } from 'swarmlab';

const machine = { memory: '4g' };
const cluster = { managers: 1, workers: 3, nodes: { worker1: machine, worker2: machine, worker3: machine } };

/** @returns how many tasks of each service the kernel has killed */
function loseWorker(lab: Lab, reserves: boolean): { readonly db: number; readonly api: number } {
  lab.say(
    `Each worker has 4 GiB. db uses 3 GiB and each api task 2 GiB, which ${reserves ? 'they reserve' : 'the scheduler does not know'}.`,
  );
  lab.image('db:1', { usage: { memory: '3g' } });
  lab.image('api:1', { usage: { memory: '2g' } });
  lab.service.create('db', {
    image: 'db:1',
    constraints: ['node.hostname==worker1'],
    ...(reserves && { reserveMemory: '3g' }),
  });
  lab.untilConverged('db');
  lab.service.create('api', {
    image: 'api:1',
    replicas: 2,
    constraints: ['node.role==worker'],
    ...(reserves && { reserveMemory: '2g' }),
  });
  lab.untilConverged('api');
  for (const node of ['worker2', 'worker3']) lab.expect(`tasks api 1 ${node}`);
  for (const [node, used] of [
    ['worker1', '3GiB'],
    ['worker2', '2GiB'],
  ] as const) {
    const usage = lab.at(node).docker("stats --no-stream --format '{{.MemUsage}}'").trim();
    lab.expectEqual(`the memory of ${lab.containers(node)[0]}, and of ${node}`, usage, `${used} / 4GiB`);
  }

  lab.say(
    `worker3 loses power. Its task moves ${reserves ? 'to the worker that has room' : 'next to db, which the kernel then kills for lack of memory (exit 137)'}.`,
  );
  const killed = { db: 0, api: 0 };
  lab.on('task', ({ task }) => {
    if (task.error.includes('(137)')) killed[task.name === 'db.1' ? 'db' : 'api']++;
  });
  lab.crash('worker3');
  lab.wait('1m');
  return killed;
}

export default [
  {
    title: 'Memory cascade: a lost worker takes down the database on another one',
    cluster,
    script(lab) {
      const { db } = loseWorker(lab, false);
      lab.expect(`the kernel has killed db ${db} times`, db > 1);
    },
  },
  {
    title: 'Memory cascade: reservations keep the replacement away from the database',
    cluster,
    script(lab) {
      lab.expectEqual('the killed tasks', loseWorker(lab, true), { db: 0, api: 0 });
      lab.expectEqual('the containers of worker2', lab.containers('worker2').length, 2);
    },
  },
] satisfies Scenario[];
