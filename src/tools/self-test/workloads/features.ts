// Workloads for features that the other workloads do not use: files, commands, standalone containers, locks and
// certificates, and services that need several transactions.

import type { Workload } from './workload.ts';

const create = 'docker service create -d --name';
const update = 'docker service update -d';
const restart = 'systemctl restart docker';

export const featureWorkloads: readonly Workload[] = [
  {
    name: 'secrets and networks',
    weight: 4,
    managers: [1, 1, 3],
    workers: [1, 2],
    maxGap: 12,
    setup: [
      'for name in a b; do echo $name | docker secret create $name -; echo $name | docker config create $name -; done',
      'for name in a b; do docker network create -d overlay $name; done',
      `${create} web --replicas 3 --secret a --config a --network a nginx`,
      `${create} db --mode global --{kind} {name} {port} nginx`,
    ],
    actions: [
      [4, 'first', `${update} --{kind}-{how} {name} {service}`],
      [2, 'first', 'docker {kind} rm {name}'],
      [1, 'first', 'echo new | docker {file} create {name} -; docker network create -d overlay {name}'],
      [2, 'first', 'docker service rm {service}; sleep {few}; docker {kind} rm a b'],
      [2, 'first', `${create} {service} {mode} --{kind} {name} {port} nginx`],
      [1, 'first', `${update} {endpoint} {service}`],
      [1, 'first', 'docker service scale -d web={few}'],
      [1, 'first', 'docker node update --availability {availability} {worker}'],
      [2, 'machine', restart],
    ],
    tables: {
      service: ['web', 'db'],
      kind: ['secret', 'config', 'network'],
      file: ['secret', 'config'],
      name: ['a', 'b'],
      how: ['add', 'rm'],
      port: ['', '--publish 80', '--publish mode=host,target=80,published=8080'],
      endpoint: ['--endpoint-mode dnsrr', '--endpoint-mode vip', '--publish-add mode=host,target=81'],
    },
  },
  {
    name: 'containers',
    weight: 3,
    managers: [1],
    workers: [1],
    maxGap: 8,
    setup: [
      'docker network create -d overlay --attachable back',
      `${create} web --replicas 2 --network back {health} {program}`,
    ],
    actions: [
      [5, 'machine', 'docker run -d --name {name} {option} {option} {program}'],
      [4, 'machine', 'docker {verb} $(docker ps -aq | {end} -n 1)'],
      [1, 'machine', 'docker network {how} back {name}'],
      [1, 'machine', "docker exec $(docker ps -q | {end} -n 1) sh -c 'date > /tmp/f; wget -qO- -T 2 web'"],
      [1, 'first', `${update} --force web`],
      [2, 'machine', restart],
      [1, 'first', 'lab crash {machine}; sleep {few}; lab repair'],
    ],
    tables: {
      name: ['one', 'two', 'three'],
      option: [
        '--restart always',
        '--restart on-failure:2',
        [2, '--network back'],
        '-p 80',
        '-v /data',
        '--init',
      ],
      health: ['', "--health-cmd 'test ! -f /tmp/f' --health-interval 3s"],
      program: ['nginx', "alpine sh -c 'echo up; date > /tmp/up; sleep {seconds}; exit {few}'"],
      seconds: ['15', '1d'],
      verb: ['stop -t 2', 'start', 'restart -t 1', 'kill -s TERM', 'rm -f'],
      end: ['head', 'tail'],
      how: ['connect', 'disconnect'],
    },
  },
  {
    name: 'locks and certificates',
    weight: 2,
    managers: [3],
    workers: [1, 2],
    maxGap: 20,
    setup: ['docker swarm update --snapshot-interval {entries}', `${create} web --mode global nginx`],
    actions: [
      [2, 'manager', 'docker swarm update {setting}'],
      [2, 'manager', 'docker swarm {rotation}'],
      [2, 'manager', `${restart}; sleep 2; ssh {manager} docker swarm unlock-key -q | docker swarm unlock`],
      [3, 'machine', 'docker swarm leave --force; {join}'],
      [2, 'first', 'docker node demote {manager}; docker node rm --force {machine}'],
      [1, 'first', 'docker node promote {worker}'],
    ],
    tables: {
      setting: [[2, '--autolock=true'], '--autolock=false', '--cert-expiry 1h', '--dispatcher-heartbeat 3s'],
      rotation: ['ca --rotate -d', 'join-token --rotate {role}', 'unlock-key --rotate'],
      join: ['docker swarm join --token $(ssh {manager} docker swarm join-token -q {role}) {manager}:2377'],
    },
  },
  {
    // A transaction has at most 200 changes.
    name: 'large services',
    weight: 1,
    managers: [1],
    workers: [1],
    maxGap: 10,
    setupSeconds: 5,
    setup: [`${create} web --replicas 420 --update-parallelism 0 nginx`],
    actions: [
      [1, 'first', 'docker node update --availability drain worker1'],
      [1, 'first', 'docker service rm web'],
      [8, 'first', 'docker service ls'],
    ],
    tables: {},
  },
  {
    name: 'failing volumes',
    weight: 1,
    managers: [1],
    workers: [1, 2],
    maxGap: 10,
    setup: [
      'docker volume create -d disks --sharing all --scope multi --opt fails={operation} disk',
      `${create} web {mode} --mount type=cluster,source=disk,target=/data nginx`,
    ],
    actions: [
      [2, 'first', `${update} --force web`],
      [2, 'first', 'docker volume update --availability {availability} disk'],
      [1, 'first', 'docker service rm web; docker volume rm --force disk'],
      [1, 'machine', restart],
    ],
    tables: { operation: ['create', 'publish', 'unpublish', 'delete'] },
  },
];
