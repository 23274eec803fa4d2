// CPU times beside those of the baseline. The two commands run side by side, so that both meet the same machine.

import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { besideBaseline, buildOfBaseline, cpuTime } from './baseline.ts';
import { type BenchRow, isMet } from './budget.ts';
import { sitesBehindTraefik, webServices } from './large-stacks.ts';
import { isSmall, sized } from './size.ts';

interface Comparison {
  /** It runs in the folder of each build. */
  readonly command: () => readonly string[];
  /** The budget, as a share of the baseline's time, if it is not the usual one. */
  readonly atMost?: number;
  /** Short runs vary most, so they are repeated. Default: 1. */
  readonly rounds?: number;
}

const swarmlab = [process.execPath, 'dist/cli.js'];
const sites = resolve('test/bench/eight-sites.yml');

function search(name: string, flags: string, file = (): string => sites): Comparison {
  const target = sized(file, () => written('small.sh', smallScript));
  return { command: () => [...swarmlab, name, target(), '--processes', '1', ...flags.split(' ')] };
}

/** In the folder of a build, `swarmlab` names that build. */
function program(source: string): Comparison {
  return { command: () => [process.execPath, '--input-type=module', '-e', source] };
}

function written(name: string, text: string): string {
  const file = resolve('build', name);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
  return file;
}

const smallScript = 'lab cluster --managers 1 --workers 2\ndocker service create -q --name web nginx';

const maintenance = `lab cluster --managers 3 --workers 3
lab property 'eventually web.running = 3'
docker service create -q --name web --replicas 3 --replicas-max-per-node 1 --constraint node.role==worker nginx
lab faults begin
for node in worker1 worker2 worker3; do
  docker node update --availability drain "$node"
  sleep 15
  ssh "$node" systemctl restart docker
  docker node update --availability active "$node"
  sleep 15
done
`;

const propertyTest = `import { holds, plans } from 'swarmlab/testing';
const setup = ['docker service create --name web --replicas 3 nginx'];
await holds('web.running >= 1 within 2m', 'eventually web.running = 3')
  .assert(plans({ managers: [3], workers: [2], setup }), { numRuns: ${sized(20, 1)}, seed: 1 });`;

const quietDay = `import { createLab } from 'swarmlab';
const lab = createLab({ managers: 3, workers: 3, seed: 1, limits: { time: '25h' } });
lab.docker('service create --name web --replicas 3 --publish 80:80 nginx');
lab.crash('worker1');
lab.wait('${sized('24h', '1m')}');`;

const manyLabs = `import { createLab } from 'swarmlab';
for (let seed = 1; seed <= ${sized(200, 1)}; seed++) {
  const lab = createLab({ managers: 3, workers: 2, seed });
  lab.service.create('web', { image: 'nginx', replicas: 3 });
  lab.untilConverged();
  lab.crash(['manager1', 'manager2', 'worker1', 'worker2'][seed % 4]);
  lab.wait('90s');
}`;

/** A limit of one minute would fail when the leader is lost together with all tasks of web. */
const shop = `set -e
lab cluster --managers 3 --workers 4
docker service create --name web --replicas 3 --publish 80:80 nginx
docker service create --name cache --replicas 2 redis
lab property 'web.running >= 1 within 2m'
lab property 'eventually all converged'
`;

const check = (file: () => string): Comparison => ({
  command: () => [
    ...swarmlab,
    'check',
    isSmall ? written('small.yml', 'services: { web: { image: nginx } }') : file(),
  ],
});

const comparisons: Readonly<Record<string, Comparison>> = {
  script: {
    ...search('campaign', '--seeds 1..20', () => written('maintenance.sh', maintenance)),
    atMost: 1.05,
  },
  sites: {
    ...search('campaign', '--seeds 1..1 --json --fault-kinds crash,isolate,reboot --concurrent 1 --rounds 1'),
    atMost: 1.05,
  },
  readme: { ...program(propertyTest), atMost: 1.1, rounds: 3 },
  labs: { ...program(manyLabs), atMost: 1.05, rounds: 3 },
  day: { ...program(quietDay), atMost: 1.05, rounds: 3 },
  passing: search('campaign', `--seeds 1..${sized(100, 1)}`, () => written('shop.sh', shop)),
  campaign: search('campaign', '--seeds 1..20 --json'),
  counterexample: search('campaign', '--seeds 2 --verbose'),
  tolerance: search('tolerance', '--up-to 1'),
  check: check(() => sites),
  'check-100': check(() => written('services.yml', webServices(100))),
  'check-traefik': check(() => written('traefik.yml', sitesBehindTraefik(50))),
  scenario: {
    command: () => [...swarmlab, 'run', 'sim-scenarios/random-faults.ts', '--seeds', sized('1..20', '1')],
    rounds: 3,
  },
  tour: { command: () => ['npm', 'start'], rounds: 5 },
};

export const releaseSuites = Object.entries(comparisons).map(
  ([name, comparison]) => [`releases/${name}`, () => compare(name, comparison)] as const,
);

async function compare(name: string, { command, atMost, rounds = 1 }: Comparison): Promise<BenchRow[]> {
  const words = command();
  let [before, now] = [Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY];
  // Noise only adds time, so the least time of each build counts, and a miss gets two more rounds.
  for (let round = 1; ; round++) {
    const times = await Promise.all([isSmall ? 1 : cpuTime(buildOfBaseline(), words), cpuTime('.', words)]);
    [before, now] = [Math.min(before, times[0]), Math.min(now, times[1])];
    const row = besideBaseline(`releases: ${name}`, `${now.toFixed(1)} s`, now / before, atMost);
    if (isSmall || round >= (isMet(row) ? rounds : rounds + 2)) return [row];
  }
}
