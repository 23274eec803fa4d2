// Stack check benchmark: wall-clock time for five services on six machines, with findings and their fixes.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { BenchRow } from './heap.ts';

/** Seconds. */
const budget = 10;

const text = `
services:
  front: { image: 'nginx:1.27', ports: ['80:80'], deploy: { replicas: 2 } }
  api: { image: 'shop/api:1.4.2', ports: ['8080:8080'], deploy: { replicas: 3 } }
  worker: { image: 'shop/worker:1.4.2', deploy: { replicas: 2 } }
  cache: { image: 'redis:7' }
  db: { image: 'postgres:16', volumes: ['data:/var/lib/postgresql/data'] }
volumes: { data: {} }
`;

export async function benchCheck(): Promise<BenchRow[]> {
  const folder = mkdtempSync(join(tmpdir(), 'swarmlab-bench-'));
  const file = join(folder, 'shop.yml');
  writeFileSync(file, text);
  const begun = performance.now();
  const { stdout } = spawnSync(process.execPath, ['--max-semi-space-size=64', 'dist/cli.js', 'check', file], {
    encoding: 'utf8',
  });
  const seconds = (performance.now() - begun) / 1000;
  rmSync(folder, { recursive: true });
  if (!stdout.includes('data-left-behind'))
    throw new Error(`the check missed the expected finding: ${stdout}`);
  return [
    {
      name: 'check: a stack of five services on six machines, with fixes',
      figure: `${seconds.toFixed(1)} s`,
      ratio: '',
      budget: `at most ${budget} s`,
      met: seconds <= budget,
    },
  ];
}
