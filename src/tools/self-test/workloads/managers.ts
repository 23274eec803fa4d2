// Workloads for managers and nodes: elections, replication, membership, snapshots and dispatcher sessions.

import type { Workload } from './workload.ts';

const write = 'docker node update --label-add zone={zone} {machine}';
const web = 'docker service create -d --name web --replicas 3 nginx';

/** Links that delay, duplicate, reorder or drop messages. */
const badLinks = [
  '--latency 300ms --jitter 300ms --duplicate 60 --reorder 60',
  '--latency 100ms --jitter 100ms --duplicate 50 --reorder 50 --loss 20',
  '--latency 600ms --duplicate 90 --reorder 40',
  '--latency 20ms --jitter 400ms --loss 35',
];

export const managerWorkloads: readonly Workload[] = [
  {
    name: 'elections',
    weight: 6,
    managers: [3, 3, 4, 5, 5],
    workers: [0],
    maxGap: 25,
    setup: ['{managerLinks}'],
    actions: [
      [4, 'manager', `${write} &`],
      [3, 'manager', `${write} & sleep {moment}; lab isolate {manager}`],
      [2, 'manager', `${write} & sleep {moment}; lab crash {each}; lab repair`],
      [3, 'manager', 'lab crash {manager}; lab restart {each}'],
      [1, 'manager', `${write} & lab tear-write {manager} --timeout 2s; lab restart {each}`],
      [1, 'manager', 'lab slow-disk {manager} --latency {sync}'],
      // A leader that is cut off writes what the others never get, and misses two elections.
      [2, 'first', `lab isolate manager1; ${write} & sleep 25; lab crash {each}; lab repair`],
      [2, 'manager', 'lab isolate {each}; sleep 15; lab heal'],
      [2, 'manager', 'lab cut {apart}'],
      [1, 'manager', 'lab pause {manager}'],
      [2, 'manager', '{managerLinks}'],
      [2, 'manager', 'lab link {apart} --latency 8s --duplicate 90 --reorder 50'],
      [5, 'manager', 'lab heal; lab resume {each}'],
    ],
    tables: { quality: badLinks, moment: ['0', '0.005', '0.3', '1', '2'] },
  },
  {
    name: 'members',
    weight: 4,
    managers: [2, 3, 3, 4, 5],
    workers: [1, 2],
    maxGap: 12,
    setup: ['docker swarm update --snapshot-interval {entries}', '{links}'],
    actions: [
      [4, 'manager', 'docker node demote {manager} {machine}'],
      [5, 'manager', 'docker node promote {manager} {machine}'],
      [1, 'manager', 'docker node rm --force {manager}'],
      [1, 'manager', 'docker swarm join-token --rotate {role}'],
      [2, 'manager', 'lab isolate {manager}; sleep 4; docker node demote {manager}; lab heal'],
      [
        1,
        'manager',
        'docker node update --label-add a=1 manager1 & docker node update --label-add b=1 manager1',
      ],
      [
        1,
        'first',
        `lab crash {followers}; lab wipe {followers}; ${write} & sleep 1; docker swarm init --force-new-cluster`,
      ],
      [2, 'manager', 'lab crash {manager}'],
      [2, 'first', 'docker node demote {manager}; lab isolate manager1; sleep 7; lab heal'],
      [3, 'manager', 'lab restart {each}'],
    ],
    tables: {
      quality: [
        '--latency 1ms',
        '--latency 50ms --duplicate 60 --reorder 60',
        '--latency 300ms --jitter 200ms',
      ],
    },
  },
  {
    // A manager is sent a snapshot only when it is more than 500 entries behind.
    name: 'snapshots',
    weight: 1,
    managers: [3],
    workers: [1],
    maxGap: 8,
    setupSeconds: 90,
    setup: [
      'docker swarm update --snapshot-interval 20',
      'lab crash manager3',
      'lab image app --exit 1 --after 100ms',
      'docker service create -d --name web --restart-delay 0s app',
      'sleep 90; docker service rm web',
      'lab link manager1 manager3,worker1 {quality}',
    ],
    actions: [
      [3, 'first', 'lab restart manager3; sleep {few}; lab isolate manager3; sleep {long}; lab heal'],
      [1, 'first', 'docker node promote worker1'],
      [1, 'first', write],
    ],
    tables: { quality: badLinks, long: ['4', '4', '20'] },
  },
  {
    name: 'sessions',
    weight: 3,
    managers: [1, 3],
    workers: [1, 2],
    maxGap: 20,
    setup: [web, '{links}'],
    actions: [
      [3, 'first', 'docker service update -d --force --update-parallelism 0 web'],
      [2, 'first', 'lab isolate {worker}; sleep {long}; lab heal'],
      [2, 'first', 'for i in 1 2 3 4 5; do lab crash worker1; lab restart worker1; sleep 1; done'],
      [1, 'first', 'lab crash {worker} {manager}; lab restart {each}'],
      [2, 'first', '{links}'],
      [2, 'first', 'lab restart {worker}'],
    ],
    tables: { quality: ['--latency 1ms', ...badLinks], long: ['7', '10', '25'] },
  },
  {
    // The tasks of a node are orphaned after it has been down for a day. No plan is that long, so the
    // leader's clock runs fast.
    name: 'a day',
    weight: 1,
    managers: [1],
    workers: [1],
    maxGap: 5,
    setupSeconds: 13 * 3_600,
    setup: [
      'docker swarm update --dispatcher-heartbeat 10m',
      'docker service create --name web --mode global nginx',
      'docker service update --force web',
      'lab clock manager1 --percent 200; lab crash worker1; lab wait to 13h',
      'docker swarm update --dispatcher-heartbeat 5s; systemctl restart docker',
    ],
    actions: [
      [1, 'first', 'lab restart worker1'],
      [1, 'first', 'docker service update -d --force web'],
    ],
    tables: {},
  },
];
