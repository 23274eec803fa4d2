// A user's campaign with the default options, compared with an earlier release: seeds per CPU second.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { measureCommand } from './cli-run.ts';
import type { BenchRow } from './heap.ts';
import { referenceCli, referenceCommit } from './reference.ts';

const script = `set -e
lab cluster --managers 3 --workers 4
docker service create --name web --replicas 3 --publish 80:80 nginx
docker service create --name cache --replicas 2 redis
lab property 'web.running >= 1 within 1m'
lab property 'eventually all converged'
`;

const speedupBudget = 2;
/** The default number of seeds, where startup and JIT compilation weigh much, and a long campaign. */
const seedCounts = [100, 500];

export async function benchCampaign(): Promise<BenchRow[]> {
  const reference = referenceCli();
  if (reference instanceof Error) process.stderr.write(`campaign has no reference: ${reference.message}\n`);
  return seedCounts.map((seeds) => {
    const now = seedsPerSecond('dist/cli.js', seeds);
    const before = reference instanceof Error ? undefined : seedsPerSecond(reference, seeds);
    return {
      name: `campaign: ${seeds} seeds on 3 managers and 4 workers, compared with ${referenceCommit}`,
      figure: `${now.toFixed(1)} seeds a CPU second${before ? `, was ${before.toFixed(1)}` : ''}`,
      ratio: before ? `${(now / before).toFixed(2)} times as fast` : 'not measured: no reference',
      budget: `at least ${speedupBudget}`,
      met: before !== undefined && now / before >= speedupBudget,
    };
  });
}

function seedsPerSecond(cli: string, seeds: number): number {
  const folder = mkdtempSync(join(tmpdir(), 'swarmlab-bench-'));
  const file = join(folder, 'shop.sh');
  writeFileSync(file, script);
  try {
    return seeds / measureCommand(cli, ['check', file, '--seeds', `1..${seeds}`, '--workers', '1']).cpu;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
