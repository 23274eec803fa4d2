// One job of any size for each interface. A job throws if its answer is wrong.

import { equal, match, ok } from 'node:assert/strict';
import process from 'node:process';
import { createLab } from '../../src/index.ts';
import { type Swarm, startSwarm } from '../../src/server.ts';
import { scriptWorkload } from '../../src/tools/run/script-workload.ts';
import { Visit } from '../apps/web/worker/visit.ts';
import { runAndPrint } from '../support/run-script.ts';
import { cpuTime, swarmlab, written } from './processes.ts';

export interface Job {
  readonly name: string;
  /** `N` stands for the size. */
  readonly description: string;
  /** The usual value of `N`. */
  readonly size: number;
  /** Returns the CPU time in seconds, without the start of a process, which would hide growth. */
  readonly run: (size: number) => Promise<number>;
}

const upTo = (count: number): number[] => Array.from({ length: count }, (_, i) => i + 1);

function inThisProcess(work: (size: number) => unknown): Job['run'] {
  return async (size) => {
    const start = process.cpuUsage();
    await work(size);
    const { user, system } = process.cpuUsage(start);
    return (user + system) / 1e6;
  };
}

async function runWithUpdates(count: number): Promise<number> {
  const timeOf = (...lines: readonly string[]): Promise<number> => {
    const script = written('updates.sh', lines.join('\n'));
    return cpuTime('.', swarmlab('run', script, '--chapters', '--html', `${script}.html`));
  };
  const start = await timeOf('lab cluster --managers 1 --workers 0');
  const whole = await timeOf(
    'set -e; lab cluster --managers 3 --workers 2',
    'docker service create -q --name api --replicas 2 -p 8080:80 api:0',
    ...upTo(count).map((i) => `docker service update -q --image api:${i} api`),
  );
  return whole - start;
}

async function inspectServices(count: number): Promise<void> {
  const text = `for i in $(seq ${count}); do docker service create -dq --name job$i worker:1; done
lab wait converged; docker service ls -q | xargs docker service inspect | jq length`;
  let output = '';
  const print = (more: string): void => {
    output += more;
  };
  const workload = scriptWorkload({ file: 'job.sh', text }, () => {});
  await runAndPrint({ workload, seed: '1' }, { seed: '1', out: print, err: print });
  equal(output.trimEnd().split('\n').at(-1), String(count));
}

function loseWorkers(count: number): void {
  const lab = createLab({ managers: 3, workers: 3 });
  lab.service.create('api', { image: 'api:0', replicas: 2, publish: ['8080:80'] });
  lab.untilConverged();
  lab.property('api responds within 2m');
  lab.measure('api.running = 2');
  for (const i of upTo(count)) {
    const worker = `worker${(i % 3) + 1}`;
    lab.crash(worker);
    lab.untilNode(worker, 'down');
    lab.restart(worker);
    lab.untilNode(worker, 'ready');
    lab.untilConverged();
  }
  equal(lab.finish().failure, undefined);
}

/** Sends a request, which is a POST if it has a body. */
async function call(swarm: Swarm, path: string, body?: object): Promise<string> {
  const post = {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
  };
  const response = await fetch(swarm.host().replace('tcp', 'http') + path, body && post);
  const answer = await response.text();
  ok(response.ok, answer);
  return answer;
}

async function updateAndReadEvents(count: number): Promise<void> {
  const specOf = (version: number) => ({
    Name: 'api',
    TaskTemplate: { ContainerSpec: { Image: `api:${version}` } },
  });
  const swarm = await startSwarm({ managers: 3, workers: 2 });
  try {
    await call(swarm, '/services/create', specOf(0));
    for (const i of upTo(count)) {
      const since = swarm.now() / 1_000;
      const { Version } = JSON.parse(await call(swarm, '/services/api'));
      await call(swarm, `/services/api/update?version=${Version.Index}`, specOf(i));
      await swarm.sleep('15s');
      ok((await call(swarm, `/events?since=${since}&until=${swarm.now() / 1_000}`)).includes(`api:${i}`));
    }
  } finally {
    await swarm.close();
  }
}

async function watchEndlessCommand(minutes: number): Promise<void> {
  const lines = [{ at: '15s', type: 'docker service create --name api --reserve-cpu 64 api:0' }];
  const cluster = { managers: 3, workers: 2 };
  const plan = { swarmlab: 'plan', version: 1, seed: '1', cluster, lines, until: '30s' } as const;
  const visit = await Visit.of({ kind: 'plan', plan });
  // Time runs at 60 times real time.
  await visit.wait(minutes);
  match(visit.output, /insufficient resources/);
}

export const jobs: readonly Job[] = [
  { name: 'command', description: '`run --chapters --html` with N updates', size: 15, run: runWithUpdates },
  {
    name: 'bash',
    description: 'a script creates and inspects N services',
    size: 60,
    run: inThisProcess(inspectServices),
  },
  {
    name: 'library',
    description: 'a lab with a property loses a worker N times',
    size: 15,
    run: inThisProcess(loseWorkers),
  },
  {
    name: 'server',
    description: 'a client updates a service N times, and reads its events',
    size: 30,
    run: inThisProcess(updateAndReadEvents),
  },
  {
    name: 'page',
    description: "the playground's worker runs an endless command for N minutes",
    size: 10,
    run: inThisProcess(watchEndlessCommand),
  },
];
