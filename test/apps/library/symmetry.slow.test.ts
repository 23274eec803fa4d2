// Seeds are a fair sample: a distribution does not depend on the names in a swarm, on the block of seeds, or on
// whether the labs are new or clones.

import { describe, expect, test } from 'vitest';
import { type CreatedLab, createLab } from '../../../src/index.ts';
import { kolmogorovSmirnov } from '../../support/distributions.ts';
import { caseSeeds, cases, inBothTiers } from '../../support/tiers.ts';

const usual = {
  managers: ['manager1', 'manager2', 'manager3'],
  workers: ['worker1', 'worker2', 'worker3', 'worker4'],
  service: 'web',
};
const renamed = { managers: ['oak', 'elm', 'fir'], workers: ['n-17', 'db', 'zulu', 'a'], service: 'shop' };

type Names = typeof usual;

interface Question {
  /** The number of managers. */
  readonly managers: number;
  /** What happens before a lab is cloned. */
  prepare?(lab: CreatedLab, names: Names): void;
  measure(lab: CreatedLab, names: Names): number;
}

const onWorkers = { image: 'app:1', constraints: ['node.role==worker'] };

function deploy(lab: CreatedLab, { service }: Names): void {
  lab.service.create(service, onWorkers);
  lab.untilConverged();
}

const nodeOf = (lab: CreatedLab, { service }: Names): string => lab.alive(service)[0]?.node ?? '';

function secondsOf(lab: CreatedLab, action: () => void): number {
  const start = lab.seconds;
  action();
  return lab.seconds - start;
}

const questions: Record<string, Question> = {
  'the gap between the starts on two workers': {
    managers: 1,
    measure(lab, { service, workers }) {
      const starts = new Map<string | undefined, number>();
      lab.on('task', ({ task }) => task.state === 'running' && starts.set(task.node, lab.seconds));
      lab.service.create(service, { ...onWorkers, mode: 'global' });
      lab.untilConverged();
      return Number(starts.get(workers[3])) - Number(starts.get(workers[0]));
    },
  },
  'the worker that gets a task': {
    managers: 1,
    measure(lab, names) {
      deploy(lab, names);
      return names.workers.indexOf(nodeOf(lab, names));
    },
  },
  'the length of an election': {
    managers: 3,
    prepare: deploy,
    measure: (lab, { managers: [leader = ''] }) =>
      secondsOf(lab, () => {
        lab.crash(leader);
        lab.next('leader');
      }),
  },
  'the length of a failover': {
    managers: 1,
    prepare: deploy,
    measure: (lab, names) =>
      secondsOf(lab, () => {
        lab.crash(nodeOf(lab, names));
        lab.until('a replacement', () => lab.alive(names.service).length === 1);
      }),
  },
};

function prepared({ managers, prepare }: Question, names: Names, seed: string | number): CreatedLab {
  const lab = createLab({
    managers,
    workers: names.workers.length,
    names: { managers: names.managers.slice(0, managers), workers: names.workers },
    seed,
  });
  prepare?.(lab, names);
  return lab;
}

const seeds = caseSeeds(50, 500);
/** There are twelve comparisons, so one of 800 blocks of seeds fails by chance. */
const significance = 0.0001;

const all = Object.entries(questions);
const ofGate = all.filter(([name]) => name === 'the length of a failover');

describe.each(cases(ofGate, all))('%s has one distribution', inBothTiers, (_, question) => {
  const inNewLabs = (names: Names, first: number) =>
    seeds.map((seed) => question.measure(prepared(question, names, first + seed), names));
  let sample: number[] | undefined;
  const expectUsual = (other: number[]): void => {
    sample ??= inNewLabs(usual, 1_000);
    expect(new Set(other).size).toBeGreaterThan(2);
    expect(kolmogorovSmirnov(sample, other)).toBeGreaterThan(significance);
  };

  test('with other names', () => expectUsual(inNewLabs(renamed, 1_000)));

  test('with other seeds', () => expectUsual(inNewLabs(usual, 7_654_000)));

  // Seed 1 has its timers in step, so only the clones' own seeds can spread them.
  test('in clones', inBothTiers, () => {
    const original = prepared(question, usual, 1);
    expectUsual(seeds.map((seed) => question.measure(original.clone({ seed: 20_000 + seed }), usual)));
  });
});

test('the four workers start their tasks in every order', inBothTiers, () => {
  const orders = new Set<string>();
  // 300 fair seeds miss one of 24 orders with a probability under 0.01 %.
  for (const seed of caseSeeds(300, 300)) {
    const lab = createLab({ managers: 1, workers: 4, seed });
    const order: unknown[] = [];
    lab.on('task', ({ task }) => task.state === 'running' && order.push(task.node));
    lab.service.create('agent', { ...onWorkers, mode: 'global' });
    lab.untilConverged();
    if (orders.add(order.join()).size === 24) break;
  }
  expect(orders.size).toBe(24);
});

test('each service of a stack can be the one that gets the only room', () => {
  const service = '{ image: nginx, deploy: { resources: { reservations: { memory: 5G } } } }';
  const winnerWith = (seed: number): string => {
    const lab = createLab({ managers: 1, workers: 0, seed });
    lab.docker('stack deploy -c - s', { stdin: `services: { a: ${service}, b: ${service} }` });
    lab.wait('10s');
    return ['s_a', 's_b'].filter((name) => lab.alive(name).length === 1).join();
  };
  expect(new Set(Array.from({ length: 12 }, (_, i) => winnerWith(2 + i)))).toEqual(new Set(['s_a', 's_b']));
});
