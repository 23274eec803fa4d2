// Swarm benchmark: the speed of an idle swarm relative to real time, and the wall-clock time of the tour.

import { Bench } from 'tinybench';
import tour from '../../sim-scenarios/tour.ts';
import { assembleSwarm } from '../../src/simulation/cluster/bootstrap.ts';
import { Swarm } from '../../src/simulation/cluster/swarm.ts';
import { hour, minute } from '../../src/simulation/model/duration.ts';
import { runScenario } from '../../src/tools/run/scenario.ts';
import { Client } from '../simulation/cluster/client.ts';
import { ordinaryCluster } from '../simulation/cluster/shape.ts';
import { serviceSpec } from '../simulation/model/specs.ts';
import type { BenchRow } from './budget.ts';

/** 3 managers, 5 workers, 10 services of 3 replicas, all running. */
function idleSwarm(): Swarm {
  const swarm = Swarm.create('bench', ordinaryCluster(3, 5));
  assembleSwarm(swarm);
  const client = new Client(swarm, 'manager1');
  for (let i = 0; i < 10; i++) {
    client.createService(serviceSpec({ name: `web${i}`, image: 'nginx', replicas: 3 }));
  }
  swarm.advance(minute);
  return swarm;
}

export async function benchSwarm(): Promise<BenchRow[]> {
  // Run the tour first, before JIT warm-up, as a user would.
  const begun = performance.now();
  const outcome = runScenario(tour, { seed: '1', onLine: () => {} });
  const tourTime = performance.now() - begun;
  if (!outcome.passed) throw new Error(`the tour failed: ${outcome.failure}`);

  const swarm = idleSwarm();
  const bench = new Bench({ time: 2_000, warmupTime: 1_000 });
  bench.add('idle hour', () => swarm.advance(hour));
  await bench.run();
  const result = bench.tasks[0]?.result;
  if (result?.state !== 'completed') throw new Error('the idle swarm was not measured');
  const perHour = result.latency.p50;
  const times = Math.round(3_600_000 / perHour);
  return [
    {
      name: 'swarm: idle, 3 managers, 5 workers, 10 services of 3',
      figure: `${perHour.toFixed(1)} ms a virtual hour`,
      ratio: `${times} x real time`,
      value: times,
      kind: 'speed',
    },
    {
      name: 'swarm: the tour, cold',
      figure: `${tourTime.toFixed(0)} ms`,
      value: tourTime,
      kind: 'time',
    },
  ];
}
