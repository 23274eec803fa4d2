// Traffic benchmark: heap operations per request for each route.

import { runScenario } from '../../src/tools/run/scenario.ts';
import type { BenchRow } from './budget.ts';
import { heapReference, OPERATIONS } from './hold.ts';
import { sized } from './size.ts';

const ways = [
  { name: 'a published port', requests: { to: 'worker1:8080' }, atMost: 73 },
  { name: 'a virtual IP', requests: { to: 'web', from: 'web.1' }, atMost: 122 },
  { name: 'a load balancer in front of the swarm', requests: { to: 'lb' }, atMost: 144 },
] as const;

const perSecond = 1_000;
const rounds = sized(12, 1);

export function benchTraffic(): Promise<BenchRow[]> {
  const heap = heapReference();
  const rows: BenchRow[] = [];
  const { failure } = runScenario(
    {
      title: 'traffic',
      cluster: { managers: 3, workers: 3 },
      limits: { time: '1h', events: 100_000_000 },
      script(lab) {
        lab.network.create('shop');
        lab.service.create('web', { image: 'web', replicas: 3, publish: ['8080:80'], networks: ['shop'] });
        lab.untilConverged('web');
        lab.loadBalancer('lb', { backends: ['worker1:8080', 'worker2:8080', 'worker3:8080'] });
        lab.wait('10s');
        for (const { name, requests, atMost } of ways) {
          const request = best(() => {
            const traffic = lab.traffic({ ...requests, perSecond });
            lab.wait('10s');
            lab.expectEqual('failed requests', traffic.stop().failed, 0);
            return traffic.sent;
          });
          const idle = best(() => {
            lab.wait('10s');
            return 10 * perSecond;
          });
          const operation = best(() => {
            for (let call = 0; call < 1_000; call += 1) heap();
            return 1_000 * OPERATIONS;
          });
          const ratio = (request - idle) / operation;
          rows.push({
            name: `traffic: a request to ${name}`,
            figure: `${(request - idle).toFixed(1)} µs`,
            ratio: `${ratio.toFixed(0)} heap operations`,
            value: ratio,
            atMost,
          });
        }
      },
    },
    { seed: '1', onLine: () => {} },
  );
  if (failure !== undefined) throw new Error(failure);
  return Promise.resolve(rows);
}

/** CPU microseconds per item that `act` counts, in the best round. */
function best(act: () => number): number {
  let least = Number.POSITIVE_INFINITY;
  for (let round = 0; round < rounds; round += 1) {
    const begun = process.cpuUsage();
    const count = act();
    const { user, system } = process.cpuUsage(begun);
    least = Math.min(least, (user + system) / count);
  }
  return least;
}
