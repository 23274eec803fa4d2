// Workloads for services: placement, updates, restarts and jobs.

import type { Workload } from './workload.ts';

/** Images that are named after their behaviour. */
const images = [
  'lab image dies --exit 1 --after 2s',
  'lab image tires --exit 1 --after 8s',
  'lab image ends --exit 0 --after 2s',
  'lab image gone --missing',
  'lab image clings --stop ignores',
].join('; ');

const create = 'docker service create -d --name';
const update = 'docker service update -d';
const availability = 'docker node update --availability {availability} {machine}';
const newLeader = 'systemctl restart docker';

export const serviceWorkloads: readonly Workload[] = [
  {
    name: 'placement',
    weight: 5,
    managers: [1, 3],
    workers: [1, 2, 3],
    maxGap: 8,
    setup: [
      images,
      'docker node update --label-add zone=a {machine}',
      `${create} web --replicas {few} {option} {image}`,
      `${create} db {mode} {option} {option} {image}`,
    ],
    actions: [
      [4, 'first', 'docker service scale -d {service}={few}'],
      [3, 'first', `docker service rm log; ${create} log --replicas {few} {option} {option} {image}`],
      [2, 'first', `${update} --constraint-{how} {constraint} {service}`],
      [
        1,
        'first',
        `${update} --constraint-rm node.labels.zone!=b {service}; docker node update --label-add zone=b {machine}`,
      ],
      [2, 'first', `${update} --force {service}`],
      [2, 'first', availability],
      [
        1,
        'first',
        'lab link {apart} --latency 60ms; for i in 5 0 4 1 6 0; do docker service scale -d web=$i db=$i; done',
      ],
      [3, 'first', 'docker node update --availability {availability} --label-add zone={zone} {machine}'],
      [1, 'first', 'for i in $(seq 30); do docker node update --label-add n=$i manager1 & sleep 0.04; done'],
    ],
    tables: {
      image: ['nginx', 'clings'],
      few: ['1', '2', '3', '5', '8'],
      how: ['add', 'rm'],
      constraint: [
        'node.labels.zone==A',
        'node.labels.zone!=a',
        [3, 'node.labels.zone!=b'],
        'node.hostname=={machine}',
      ],
      option: [
        [5, '--constraint {constraint}'],
        [2, '--placement-pref spread=node.labels.zone'],
        '--replicas-max-per-node 1',
        '--reserve-cpu 3',
        '--reserve-memory 3g',
        '--publish mode=host,target=80,published=8080',
        '--publish mode=host,target=80',
      ],
    },
  },
  {
    // After five failures in five minutes, the scheduler prefers other nodes.
    name: 'a bad machine',
    weight: 2,
    managers: [1],
    workers: [1, 2],
    maxGap: 450,
    setup: [
      'lab image app --start-error broken --on worker1',
      `${create} web --replicas 3 --restart-delay 1s app`,
    ],
    actions: [
      [1, 'first', 'docker service scale -d web={few}'],
      [2, 'first', 'docker kill $(docker ps -q | head -n 1)'],
    ],
    tables: {},
  },
  {
    name: 'updates',
    weight: 7,
    managers: [1, 1, 1, 3],
    workers: [1, 2],
    maxGap: 40,
    setup: [images, `${create} web {mode} {option} {option} {option} {good}`],
    actions: [
      [8, 'first', `${update} --image {image} {option} web`],
      [
        2,
        'first',
        `${update} --image {image} {option} web; sleep {few}; ${update} --image {good} web; sleep 20; docker service rollback -d web`,
      ],
      [2, 'first', 'docker service rollback -d web'],
      [1, 'first', newLeader],
    ],
    tables: {
      mode: ['--replicas 2', '--replicas 4', '--mode global'],
      good: ['nginx', 'redis', 'clings'],
      image: [[3, '{good}'], [2, 'dies'], 'tires', 'gone'],
      option: [
        [2, '--update-order {order}'],
        '--update-parallelism 2',
        [2, '--update-delay {delay}'],
        '--update-monitor {delay}',
        [2, '--update-failure-action {action}'],
        '--update-max-failure-ratio 0.5',
        '--rollback-order start-first',
        '--rollback-delay {delay}',
        [2, '--rollback-failure-action {action}'],
        '--stop-grace-period 90s',
      ],
      delay: ['1s', '4s', '7s'],
    },
  },
  {
    name: 'restarts',
    weight: 4,
    managers: [1],
    workers: [0, 1, 2],
    maxGap: 15,
    setup: [
      images,
      'docker swarm update --task-history-limit {limit}',
      `${create} web {mode} --restart-max-attempts {attempts} {option} {image}`,
      `${create} db {mode} {option} {image}`,
    ],
    actions: [
      [4, 'first', `${update} --image {image} {option} {service}`],
      [2, 'first', `${update} --force web; sleep 25`],
      [2, 'first', availability],
      [3, 'first', newLeader],
    ],
    tables: {
      service: ['web', 'db'],
      mode: [[2, '--replicas 1'], '--replicas 2', '--mode global'],
      limit: ['1', '1', '2', '5'],
      attempts: ['1', '2', '3'],
      image: [[3, 'dies'], [2, 'ends'], 'gone', [2, 'clings']],
      option: [[2, '--restart-condition {condition}'], [2, '--restart-delay {delay}'], '--restart-window 6s'],
      delay: ['1s', '3s', '10s'],
    },
  },
  {
    name: 'jobs',
    weight: 2,
    managers: [1],
    workers: [1, 2],
    maxGap: 10,
    setup: [images, `${create} web {job} {image}`, `${create} db {job} {image}`],
    actions: [
      [4, 'first', `${update} --image {image} {service}`],
      [2, 'first', availability],
      [1, 'first', newLeader],
    ],
    tables: { service: ['web', 'db'], image: [[3, 'ends'], 'dies', 'nginx'] },
  },
];
