// Waiting: what it costs until many tasks run, beside few of them, and a docker command that waits for what never comes, beside a swarm in
// which nobody waits.

import type { Lab } from '../../src/lab/lab.ts';
import { runScenario } from '../../src/run/scenario.ts';
import type { BenchRow } from './heap.ts';

const few = 1_000;
const many = 10_000;
const services = 100;
const manyWorkers = 300;
/** Many tasks cost at most so many times what few cost. */
const growthBudget = 11;
/** What waits in vain costs at most so many times what an idle swarm costs. */
const vainBudget = 1.5;
const warmUp = 2;
const rounds = 9;
/** Whoever waits longer than this is stopped. */
const hours = '2h';

export async function benchWaiting(): Promise<BenchRow[]> {
  const deploy = (replicas: number) =>
    timed(1, (lab, begin) => {
      lab.service.create('web', { image: 'nginx', replicas });
      begin();
      lab.untilConverged('web', '1h');
    });
  // As many tasks on both sides: one short run may fall between two collections of garbage, which a long one cannot.
  const repeats = many / few;
  const growth = compare(
    () => deploy(many),
    () => Array.from({ length: repeats }, () => deploy(few)).reduce((sum, time) => sum + time) / repeats,
  );

  const create = 'service create --name web --constraint node.labels.ssd==yes';
  const vain = compare(
    () =>
      timed(3, (lab, begin) => {
        begin();
        lab.docker(`${create} nginx`);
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
  return [
    row(
      `waiting: for ${services} services on ${manyWorkers} workers, beside letting the time pass`,
      looking,
      vainBudget,
    ),
    row(`waiting: until ${many} tasks run, beside ${few}`, growth, growthBudget),
    row('waiting: a docker command for two hours in vain, beside an idle swarm', vain, vainBudget),
  ];
}

function row(name: string, ratio: number, budget: number): BenchRow {
  const text = ratio.toFixed(1);
  return { name, figure: '-', ratio: `${text} times`, budget: `at most ${budget}`, met: ratio <= budget };
}

/** The median of the ratios of two times. They are taken in turn, so that a busy machine slows both. */
function compare(measured: () => number, reference: () => number): number {
  const ratios = Array.from({ length: warmUp + rounds }, () => measured() / reference()).slice(warmUp);
  return ratios.sort((a, b) => a - b)[(rounds - 1) / 2] ?? Number.NaN;
}

/** The processor time of a run, from where the script says that it begins. */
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
  if (failure !== undefined && !failure.includes('all its virtual time')) throw new Error(failure);
  return process.cpuUsage(begun).user;
}
