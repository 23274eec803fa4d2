// Stack check benchmarks, with findings and their fixes: the wall-clock time for five services on six machines,
// and how the CPU time grows from 10 to 100 services.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { BenchRow } from './budget.ts';
import { sized } from './size.ts';

const text = `
services:
  front: { image: 'nginx:1.27', ports: ['80:80'], deploy: { replicas: 2 } }
  api: { image: 'shop/api:1.4.2', ports: ['8080:8080'], deploy: { replicas: 3 } }
  worker: { image: 'shop/worker:1.4.2', deploy: { replicas: 2 } }
  cache: { image: 'redis:7' }
  db: { image: 'postgres:16', volumes: ['data:/var/lib/postgresql/data'] }
volumes: { data: {} }
`;

/** Makes the process print its CPU time in microseconds as the last line of stderr. */
const reportCpuTime =
  'data:text/javascript,process.on("exit", () => { const t = process.cpuUsage(); console.error(t.user + t.system); })';

/** @returns seconds */
function timeCheck(stack: string, expected: string): { readonly wall: number; readonly cpu: number } {
  const folder = mkdtempSync(join(tmpdir(), 'swarmlab-bench-'));
  const file = join(folder, 'shop.yml');
  writeFileSync(file, stack);
  const args = ['--max-semi-space-size=64', '--import', reportCpuTime, 'dist/cli.js', 'check', file];
  const begun = performance.now();
  const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  const wall = (performance.now() - begun) / 1000;
  rmSync(folder, { recursive: true });
  if (!stdout.includes(expected) || !stdout.includes('--show 1'))
    throw new Error(`the check did not end with the expected finding: ${stdout}${stderr}`);
  return { wall, cpu: Number(stderr.trimEnd().split('\n').at(-1)) / 1e6 };
}

/**
 * Each service has a finding, so the search for fixes is part of the cost. They are behind a proxy, on a large
 * network: 100 of them would fill the ingress network, and then no trial would run.
 */
function webServices(count: number): string {
  const deploy = 'deploy: { replicas: 2, labels: [traefik.http.services.s.loadbalancer.server.port=80] }';
  const lines = Array.from(
    { length: count },
    (_, i) => `  s${i}: { image: 'shop/s${i}:1-alpine', ${deploy} }`,
  );
  const network = 'default: { ipam: { config: [{ subnet: 10.20.0.0/20 }] } }';
  return `services:\n${lines.join('\n')}\nnetworks:\n  ${network}\n`;
}

/** Each site is an address behind Traefik, with a database of its own and a finding. */
function sites(count: number): string {
  const lines = Array.from(
    { length: count },
    (_, i) => `
  db${i}: { image: 'redis:7' }
  s${i}:
    image: nginx
    environment: [DB_HOST=db${i}]
    deploy:
      replicas: 2
      labels: ['traefik.http.routers.s${i}.rule=Host("s${i}.test")', traefik.http.services.s${i}.loadbalancer.server.port=80]`,
  );
  return `services:
  edge:
    image: traefik:v3.7
    command: [--providers.swarm]
    ports: ['80:80']
    volumes: [/var/run/docker.sock:/var/run/docker.sock]
    deploy: { placement: { constraints: [node.role == manager] } }${lines.join('')}
networks:
  default: { ipam: { config: [{ subnet: 10.20.0.0/20 }] } }
`;
}

export async function benchSites(): Promise<BenchRow[]> {
  const small = timeCheck(sites(sized(5, 1)), 'stale-addresses').cpu;
  const large = timeCheck(sites(sized(50, 2)), 'stale-addresses').cpu;
  return [
    {
      name: 'sites: CPU time to check 100 services behind Traefik, with fixes',
      figure: `${large.toFixed(1)} s`,
      ratio: `${(large / small).toFixed(1)} times that for 10 (${small.toFixed(1)} s)`,
      value: large / small,
      kind: 'relative cost',
    },
  ];
}

export async function benchCheck(): Promise<BenchRow[]> {
  const { wall } = timeCheck(text, 'data-left-behind');
  const small = timeCheck(webServices(sized(10, 1)), 'update-loses').cpu;
  const large = timeCheck(webServices(sized(100, 2)), 'update-loses').cpu;
  return [
    {
      name: 'check: a stack of five services on six machines, with fixes',
      figure: `${wall.toFixed(1)} s`,
      value: wall,
      kind: 'time',
    },
    {
      name: 'check: CPU time for 100 services, with fixes',
      figure: `${large.toFixed(1)} s`,
      ratio: `${(large / small).toFixed(1)} times that for 10 (${small.toFixed(1)} s)`,
      value: large / small,
      kind: 'relative cost',
    },
  ];
}
