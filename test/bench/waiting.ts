// Waiting benchmark: the cost of waiting for many tasks compared with few, and of a docker command that never
// finishes compared with an idle swarm.

import type { Lab } from '../../src/lab/api/lab.ts';
import { runScenario } from '../../src/tools/run/scenario.ts';
import type { BenchRow } from './budget.ts';
import { sized } from './size.ts';

const few = sized(1_000, 10);
const many = 10 * few;
const services = sized(100, 2);
const manyWorkers = sized(300, 3);
const warmUp = sized(2, 0);
const rounds = sized(9, 1);
/** Waits are stopped after this time. */
const hours = sized('2h', '15m');

export async function benchWaiting(): Promise<BenchRow[]> {
  const deploy = (replicas: number) =>
    timed(1, (lab, begin) => {
      lab.service.create('web', { image: 'nginx', replicas });
      begin();
      lab.untilConverged('web', '1h');
    });
  // Use the same total number of tasks on both sides: a single short run could avoid garbage collection.
  const repeats = many / few;
  const growth = compare(
    () => deploy(many),
    () => Array.from({ length: repeats }, () => deploy(few)).reduce((sum, time) => sum + time) / repeats,
  );

  const create = 'service create --name web --constraint node.labels.ssd==yes';
  const stuck = compare(
    () =>
      timed(3, (lab, begin) => {
        begin();
        lab.docker(`${create} nginx`, { timeout: hours });
      }),
    () =>
      timed(3, (lab, begin) => {
        begin();
        lab.docker(`${create} --detach nginx`);
        lab.wait(hours);
      }),
  );
  const large = (wait: (lab: Lab) => void) => () =>
    timed(
      3,
      (lab, begin) => {
        for (let i = 0; i < services; i++) lab.service.create(`app${i}`, { image: 'nginx', replicas: 3 });
        lab.untilConverged();
        lab.image('big', { pull: '2m' });
        lab.service.create('late', { image: 'big' });
        begin();
        wait(lab);
      },
      manyWorkers,
    );
  const looking = compare(
    large((lab) => lab.untilConverged()),
    large((lab) => lab.wait('2m')),
  );
  const pulling = (flag: string, wait: string) => () =>
    timed(3, (lab, begin) => {
      for (let i = 0; i < services; i++) lab.service.create(`app${i}`, { image: 'nginx' });
      lab.untilConverged();
      lab.image('big', { pull: '10m' });
      begin();
      lab.docker(`service create ${flag} --name late big`);
      lab.wait(wait);
    });
  const blocking = compare(pulling('', '0s'), pulling('--detach', '10m'));
  return [
    row(`waiting: a blocking command beside ${services} services, compared with the same wait`, blocking, 3),
    row(
      `waiting: for ${services} services on ${manyWorkers} workers, beside letting the time pass`,
      looking,
      2.07,
    ),
    row(`waiting: until ${many} tasks run, compared with ${few}`, growth, 14.7),
    row('waiting: a docker command stuck for two hours, compared with an idle swarm', stuck, 2.07),
  ];
}

export function row(name: string, ratio: number, atMost: number): BenchRow {
  return { name, figure: '-', ratio: `${ratio.toFixed(1)} times`, value: ratio, atMost };
}

/** The median ratio of two timings. They alternate, so that machine load affects both equally. */
export function compare(measured: () => number, reference: () => number): number {
  const ratios = Array.from({ length: warmUp + rounds }, () => measured() / reference()).slice(warmUp);
  return ratios.sort((a, b) => a - b)[(rounds - 1) / 2] ?? Number.NaN;
}

/** The CPU time of a run, from the point where the script starts the measurement. */
function timed(managers: number, script: (lab: Lab, begin: () => void) => void, workers = 20): number {
  let begun = process.cpuUsage();
  const begin = () => {
    begun = process.cpuUsage();
  };
  const cluster = { managers, workers };
  const limits = { time: hours, events: Number.MAX_SAFE_INTEGER };
  const { failure } = runScenario(
    { title: 'waiting', cluster, limits, script: (lab) => script(lab, begin) },
    { seed: '1' },
  );
  if (failure !== undefined && !failure.includes('virtual time limit')) throw new Error(failure);
  return process.cpuUsage(begun).user;
}
