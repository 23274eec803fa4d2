// A user's campaigns with the default options: seeds per CPU second.

import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { measureCommand } from './cli-run.ts';
import type { BenchRow } from './heap.ts';
import { heapOperationSeconds } from './hold.ts';

const shop = `set -e
lab cluster --managers 3 --workers 4
docker service create --name web --replicas 3 --publish 80:80 nginx
docker service create --name cache --replicas 2 redis
lab property 'web.running >= 1 within 1m'
lab property 'eventually all converged'
`;

const stackFile = 'eight-sites.yml';

const eightSites = `set -e
lab cluster --managers 3 --workers 3
docker stack deploy -c ${stackFile} sites
for site in 0 1 2 3 4 5 6 7; do lab property "sites_web$site responds within 2m"; done
lab wait 'all converged'
`;

interface Campaign {
  readonly what: string;
  readonly script: string;
  readonly seeds: number;
  /** The heap operations that one seed may cost. In the default 100 seeds, startup and JIT compilation weigh much. */
  readonly budget: number;
}

export async function benchCampaign(): Promise<BenchRow[]> {
  const what = 'on 3 managers and 4 workers';
  return [
    measure({ what, script: shop, seeds: 100, budget: 600_000 }),
    measure({ what, script: shop, seeds: 500, budget: 400_000 }),
  ];
}

/** The budget is two thirds of what release 0.5.0 took: 1.6 seeds a CPU second, at 0.2 µs a heap operation. */
export async function benchEightSites(): Promise<BenchRow[]> {
  return [
    measure({ what: 'of eight sites that respond', script: eightSites, seeds: 100, budget: 2_100_000 }),
  ];
}

function measure({ what, script, seeds, budget }: Campaign): BenchRow {
  const rate = seedsPerSecond(script, seeds);
  const operations = Math.round(1 / rate / heapOperationSeconds());
  return {
    name: `campaign: ${seeds} seeds ${what}`,
    figure: `${rate.toFixed(1)} seeds a CPU second`,
    ratio: `${operations} heap operations a seed`,
    budget: `at most ${budget}`,
    met: operations <= budget,
  };
}

function seedsPerSecond(script: string, seeds: number): number {
  const folder = mkdtempSync(join(tmpdir(), 'swarmlab-bench-'));
  const file = join(folder, 'workload.sh');
  writeFileSync(file, script);
  copyFileSync(join('test/bench', stackFile), join(folder, stackFile));
  try {
    return (
      seeds /
      measureCommand('dist/cli.js', ['campaign', file, '--seeds', `1..${seeds}`, '--workers', '1']).cpu
    );
  } finally {
    rmSync(folder, { recursive: true });
  }
}
