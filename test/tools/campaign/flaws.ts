// Workloads with a known flaw, and how many seeds a default campaign needs to find each.

import type { FaultOptions } from '../../../src/tools/search/fault-options.ts';
import { firstViolation } from './first-violation.ts';

interface Flaw {
  readonly name: string;
  readonly needs: 'one machine' | 'an orderly stop' | 'two faults' | 'a narrow moment';
  readonly property: string;
  readonly script: string;
  readonly faults?: FaultOptions;
}

const machines = 7;
const cluster = 'lab cluster --managers 3 --workers 4 --label worker3:disk=ssd --label worker4:disk=ssd';
const create = 'docker service create -q --name';
const onSsd = '--constraint node.labels.disk==ssd';
const onWorkers = '--constraint node.role==worker';
const defaultSeeds = 100;

export const flaws: readonly Flaw[] = [
  {
    name: 'a database pinned to one machine',
    needs: 'one machine',
    property: 'db.running >= 1 within 2m',
    script: `${create} db --constraint node.hostname==worker4 redis`,
  },
  {
    name: 'a local volume that does not move with its task',
    needs: 'one machine',
    property: 'db keeps its data',
    script: `${create} web --replicas 3 nginx\n${create} db --mount src=data,dst=/data redis`,
  },
  {
    name: 'no room for the replica of a lost worker',
    needs: 'one machine',
    property: 'web.running >= 4 within 2m',
    script: `${create} web --replicas 4 --reserve-memory 5g ${onWorkers} nginx`,
  },
  {
    name: 'a limit that the loss of the leader exceeds',
    needs: 'one machine',
    property: 'web.running >= 3 within 35s',
    script: `${create} web --replicas 3 --constraint node.role==manager nginx`,
  },
  {
    name: 'on-failure does not restart a task that exits with 0',
    needs: 'an orderly stop',
    property: 'eventually web.running = 3',
    script: `${create} web --replicas 3 -p 80:80 --restart-condition on-failure ${onWorkers} nginx`,
  },
  {
    name: 'only two machines may run a service',
    needs: 'two faults',
    property: 'db.running >= 1 within 1m',
    script: `${create} db --replicas 2 ${onSsd} redis`,
  },
  {
    name: 'replicas are not rebalanced',
    needs: 'two faults',
    property: 'web.running >= 1',
    script: `${create} web --replicas 2 ${onSsd} nginx`,
  },
  {
    name: 'room for the loss of only one worker',
    needs: 'two faults',
    property: 'web.running >= 3 within 1m',
    script: `${create} web --replicas 3 --reserve-memory 5g ${onWorkers} nginx`,
  },
  {
    name: 'an image that only the registry has',
    needs: 'two faults',
    property: 'api.running >= 1 within 2m',
    script: `${create} api ${onWorkers} registry.example.com/api:1`,
    faults: { kinds: ['crash', 'registry'] },
  },
  {
    name: 'a stop-first update leaves one replica',
    needs: 'a narrow moment',
    property: 'web.running >= 1',
    script: `${create} web --replicas 2 ${onWorkers} nginx:1.27\nlab faults begin\nsleep 60\ndocker service update -d --image nginx:1.28 web\nsleep 60`,
    faults: { rounds: 1, concurrent: 1 },
  },
  {
    name: 'a script scales down for three seconds',
    needs: 'a narrow moment',
    property: 'web.running >= 1 within 5s',
    script: `${create} web --replicas 4 --replicas-max-per-node 1 ${onWorkers} nginx\nlab faults begin\nsleep 60\ndocker service scale -d web=1 || true\nsleep 3\ndocker service scale -d web=4 || true\nsleep 60`,
  },
  {
    name: 'a script ignores the error of the command that ends a drain',
    needs: 'a narrow moment',
    property: 'eventually web.running = 4',
    script: `${create} web --mode global ${onWorkers} nginx\nlab faults begin\nsleep 60\ndocker node update --availability drain worker1\nsleep 1\ndocker node update --availability active worker1\nsleep 60`,
  },
  {
    name: 'an update pauses if a new task fails while it is monitored',
    needs: 'a narrow moment',
    property: 'eventually image web nginx:1.28',
    script: `${create} web --replicas 4 ${onWorkers} nginx:1.27\nlab faults begin\nsleep 60\nuntil docker service update -d --image nginx:1.28 web; do sleep 5; done\nsleep 60`,
  },
];

/** The campaign has the default number of seeds. */
export function firstFailingRun(
  { script, property, faults }: Flaw,
  firstSeed: number,
): Promise<number | undefined> {
  return firstViolation(
    `${cluster}\n${script}\n`,
    property,
    { first: firstSeed, count: defaultSeeds },
    faults,
  );
}

/** A flaw of one machine needs at most one run for each machine and leader. */
export function runBudget({ needs }: Flaw): number {
  return needs === 'one machine' ? machines + 3 : 3 * defaultSeeds;
}
