// Tolerance searches, compared with the same runs from scratch.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { RunOutcome } from '../../src/tools/sweep/outcome.ts';
import { Sweep } from '../../src/tools/sweep/sweep.ts';
import { prepareSearch } from '../../src/tools/tolerance/prepare.ts';
import { EverySet } from '../../src/tools/tolerance/search.ts';
import type { SearchOptions } from '../../src/tools/tolerance/search-options.ts';
import { fromScratch } from '../tools/tolerance/naive.ts';
import type { BenchRow } from './budget.ts';
import { sized } from './size.ts';

const script = (workers: number): string => `lab cluster --managers 3 --workers ${workers}
docker service create --name web --replicas 3 --publish 80:80 nginx
docker service create --name api --replicas 2 --constraint node.role==worker shop/api
docker service create --name db --constraint node.hostname==worker2 --mount src=data,dst=/var/lib/postgresql/data -e POSTGRES_PASSWORD=example postgres:17
`;

const searches: readonly (readonly [
  name: string,
  atMost: number,
  workers: number,
  options: SearchOptions,
])[] = [
  ['all sets of up to 3 of 9 machines, 3 services, 5 seeds', 0.74, 6, {}],
  [
    'sets of up to 2 of 6 machines, with responds, success and keeps its data',
    0.61,
    3,
    {
      upTo: 2,
      properties: ['web responds within 2m', 'web.success >= 50% over 1m within 2m', 'db keeps its data'],
    },
  ],
  [
    'reboots of up to 3 of 6 machines in turn, 1 seed',
    0.67,
    3,
    { fault: 'reboot', inTurn: true, seeds: [1] },
  ],
];

async function cpuSeconds(action: () => Promise<unknown>): Promise<number> {
  const before = process.cpuUsage();
  await action();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1e6;
}

export async function benchTolerance(): Promise<BenchRow[]> {
  const folder = mkdtempSync(join(tmpdir(), 'swarmlab-bench-'));
  const file = join(folder, 'shop.sh');
  const rows: BenchRow[] = [];
  try {
    for (const [name, atMost, workers, full] of searches) {
      const options = sized(full, { ...full, upTo: 1, seeds: [1], spare: ['managers'] });
      writeFileSync(file, script(workers));
      let outcomes: readonly RunOutcome[] = [];
      // The search goes first, so it is the one that pays for JIT compilation.
      const search = await cpuSeconds(async () => {
        outcomes = await new Sweep(new EverySet(await prepareSearch(file, options))).runAll();
      });
      const { subject } = (await prepareSearch(file, options)).runner;
      const naive = await cpuSeconds(async () => {
        for (const outcome of outcomes) await fromScratch(subject, outcome);
      });
      rows.push({
        name: `tolerance: ${name}`,
        figure: `${outcomes.length} runs, ${search.toFixed(1)} s of CPU`,
        ratio: `${(search / naive).toFixed(2)} of the same runs from scratch (${naive.toFixed(1)} s)`,
        value: search / naive,
        atMost,
      });
    }
    return rows;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
