// The title and the phases of a report name the setting that has caused the outage.

import { expect, test } from 'vitest';
import { inProcessWith } from '../../apps/cli/in-process.ts';
import { inBothTiers, tierItems } from '../../support/tiers.ts';
import { folderWith } from '../project/folders.ts';
import { unwrapped } from '../report/unwrapped.ts';

const inProcess = inProcessWith('fix');

const create = 'docker service create -q --name app --constraint node.role==worker';
const update = ['lab faults begin', 'docker service update -d --image app:2 app', 'sleep 100'];

const cases = [
  {
    name: 'a grace period keeps one slot empty while a crash takes the other',
    setup: [
      'lab image app:1 --stop ignores',
      `${create} --replicas 2 -p 80:80 --stop-grace-period 5m --update-delay 60s app:1`,
    ],
    property: 'app responds within 10s',
    workload: [
      'docker service update -d --image app:2 app; sleep 5',
      `lab crash "$(docker service ps app -f desired-state=running --format '{{.Node}}')"`,
      'sleep 60',
    ],
    expected: [
      /an update has stopped app\.\d \(--update-order stop-first\), and worker\d is off\./,
      /in another slot, app\.\d waits for its old task to stop \(--stop-grace-period 5m\)/,
      /Shorten the stop grace period of app/,
    ],
  },
  {
    name: 'an update stops two tasks at once',
    setup: ['lab image app:2 --healthy-after 25s', `${create} --replicas 3 --update-parallelism 2 app:1`],
    property: 'app.running >= 2 within 5s',
    workload: update,
    expected: [/has stopped app\.\d and app\.\d \(stop-first, --update-parallelism 2\)/],
  },
  {
    name: 'the registry is down during a stop-first update',
    setup: ['lab image app:2 --pull 4s', `${create} app:1`],
    property: 'app.running >= 1 within 20s',
    faults: 'registry at 1s for 2m',
    workload: update,
    expected: [
      /stop-first\), and app\.1 cannot pull app:2 while the registry is down/,
      /s app\.1 waits for the registry/,
      /fix Update app start-first \(--set app.update-order=start-first\), which [^.]+\. Tested/,
    ],
  },
  {
    name: 'the other machine lacks room',
    setup: [`${create} --reserve-memory 5g --replicas 2 app:1`],
    property: 'app.running >= 2 within 1m',
    faults: 'crash worker1',
    expected: [/waits for a suitable node \(--reserve-memory 5GiB\)/],
  },
  {
    name: 'the other machine has its maximum of replicas',
    setup: [`${create} --replicas-max-per-node 1 --replicas 2 app:1`],
    property: 'app.running >= 2 within 1m',
    faults: 'crash worker1',
    expected: [/waits for a suitable node \(--replicas-max-per-node 1\)/],
  },
  {
    name: 'the attempts are used up',
    setup: [`${create} --restart-max-attempts 1 app:1`],
    property: 'app.running >= 1 within 30s',
    faults: 'kill app at 5s; kill app at 60s',
    expected: [/then app\.1 is not restarted \(--restart-max-attempts 1\)/],
  },
  {
    name: 'a release fails after the monitor period',
    setup: ['lab image app:2 --exit 1 --after 20s', `${create} --update-failure-action rollback app:1`],
    property: 'app.running >= 1 within 40s',
    workload: update,
    expected: [/then app\.1 fails and is restarted, again and again \(--update-monitor 5s\)/],
  },
  {
    name: 'a kill pauses the update of a good release',
    setup: [`${create} --replicas 3 --update-parallelism 0 --update-monitor 1m app:1`],
    property: 'eventually update app completed within 2m',
    faults: 'kill app at 20s',
    workload: update,
    expected: [
      /because a task of app:2 was killed/,
      /\(--update-max-failure-ratio 0\) why/,
      /fix Raise the failure ratio/,
    ],
  },
  {
    name: 'a task moves away from its volume',
    setup: [`${create} --mount type=volume,src=data,dst=/data app:1`],
    property: 'app keeps its data',
    workload: [`docker node update --availability drain "$(docker service ps app --format '{{.Node}}')"`],
    expected: [/lacks the old data, which was in a local mount/],
  },
  {
    name: 'the start period is too short',
    setup: [
      'lab image app:2 --healthy-after 60s',
      `${create} --health-interval 5s --health-start-period 10s app:1`,
    ],
    property: 'app.running >= 1 within 80s',
    workload: update,
    expected: [/again and again \(--health-start-period 10s\)/],
  },
  {
    name: 'a new task gets requests too early',
    setup: [
      'lab image app:2 --listens-after 60s',
      `${create} --replicas 2 -p 80:80 --update-order start-first --update-delay 2m app:1`,
    ],
    property: 'app responds within 5s',
    workload: update,
    expected: [/health check/, /the program of app\.\d starts/],
  },
  {
    name: 'a load balancer checks rarely',
    setup: [
      `${create} --mode global -p mode=host,published=8080,target=80 app:1`,
      'lab balancer lb worker1:8080 worker2:8080 --health-interval 30s --retries none',
    ],
    property: 'app responds via lb within 20s',
    faults: 'crash worker1 at 5s for 3m',
    expected: [
      /lb has yet to notice a lost machine \(lab balancer --health-interval 30s\)/,
      /check more often .* Tested/,
    ],
  },
  {
    name: 'a machine that is cut off runs a surplus task during an update',
    setup: [`${create} --replicas 2 --update-delay 20s app:1`],
    property: 'app.running <= 2 within 20s',
    faults: 'isolate worker1 at 5s for 100s',
    workload: update,
    expected: [/as long as the fault[^:]* worker1 is off or not connected to the managers/],
  },
];

test.each(tierItems(cases))(
  '$name',
  inBothTiers,
  async ({ setup, property, faults = 'none', workload = [], expected }) => {
    const script = [
      'lab cluster --managers 1 --workers 2',
      ...setup,
      `lab property '${property}'`,
      ...workload,
    ];
    const { out, err } = await inProcess(
      ['run', 'a.sh', '--faults', faults, '--verbose'],
      folderWith({ 'a.sh': script.join('\n') }),
    );
    for (const pattern of expected) expect(unwrapped(out + err)).toMatch(pattern);
  },
);
