// A tolerance search, compared with a loop that starts every set from scratch.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { prepareSearch } from '../../src/tolerance/prepare.ts';
import { tolerance } from '../../src/tolerance/tolerance.ts';
import { naiveLoop } from '../tolerance/naive.ts';
import type { BenchRow } from './heap.ts';

const script = `lab cluster --managers 3 --workers 6
docker service create --name web --replicas 3 --publish 80:80 nginx
docker service create --name api --replicas 2 --constraint node.role==worker shop/api
docker service create --name db --constraint node.hostname==worker2 postgres:17
`;

const budget = 0.5;

async function cpuSeconds(action: () => Promise<unknown>): Promise<number> {
  const before = process.cpuUsage();
  await action();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1e6;
}

export async function benchTolerance(): Promise<BenchRow[]> {
  const folder = mkdtempSync(join(tmpdir(), 'swarmlab-bench-'));
  const file = join(folder, 'shop.sh');
  writeFileSync(file, script);
  try {
    // The search goes first, so it is the one that pays for JIT compilation.
    const search = await cpuSeconds(() => tolerance(file));
    const { plan, spec } = await prepareSearch(file, {});
    const naive = await cpuSeconds(() => naiveLoop(file, spec.added, plan));
    return [
      {
        name: 'tolerance: all sets of up to 3 of 9 machines, 3 services, 5 seeds',
        figure: `${search.toFixed(1)} s of CPU`,
        ratio: `${(search / naive).toFixed(2)} of a loop from scratch (${naive.toFixed(1)} s)`,
        budget: `at most ${budget}`,
        met: search <= budget * naive,
      },
    ];
  } finally {
    rmSync(folder, { recursive: true });
  }
}
