// A user's campaigns with the default options: seeds per CPU second.

import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { BenchRow } from './budget.ts';
import { measureCommand } from './cli-run.ts';
import { heapOperationSeconds } from './hold.ts';
import { sized } from './size.ts';

/** A limit of one minute would fail when the leader is lost together with all tasks of web. */
const shop = `set -e
lab cluster --managers 3 --workers 4
docker service create --name web --replicas 3 --publish 80:80 nginx
docker service create --name cache --replicas 2 redis
lab property 'web.running >= 1 within 2m'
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
}

export async function benchCampaign(): Promise<BenchRow[]> {
  const what = 'on 3 managers and 4 workers';
  return sized([100, 500], [1]).map((seeds) => measure({ what, script: shop, seeds }));
}

export async function benchEightSites(): Promise<BenchRow[]> {
  return [measure({ what: 'of eight sites that respond', script: eightSites, seeds: sized(100, 1) })];
}

function measure({ what, script, seeds }: Campaign): BenchRow {
  const rate = seedsPerSecond(script, seeds);
  const operations = Math.round(1 / rate / heapOperationSeconds());
  return {
    name: `campaign: ${seeds} seeds ${what}`,
    figure: `${rate.toFixed(1)} seeds a CPU second`,
    ratio: `${operations} heap operations a seed`,
    value: operations,
    kind: 'relative cost',
  };
}

function seedsPerSecond(script: string, seeds: number): number {
  const folder = mkdtempSync(join(tmpdir(), 'swarmlab-bench-'));
  const file = join(folder, 'workload.sh');
  writeFileSync(file, script);
  copyFileSync(join('test/bench', stackFile), join(folder, stackFile));
  const flags = ['--seeds', `1..${seeds}`, '--processes', '1'];
  const fewFaults = '--fault-kinds crash --targets workers --concurrent 1 --rounds 1'.split(' ');
  try {
    return seeds / measureCommand('dist/cli.js', ['campaign', file, ...flags, ...sized([], fewFaults)]).cpu;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
