// Workloads for addresses and ports, cluster volumes, requests and logs.

import type { Workload } from './workload.ts';

const create = 'docker service create -d --name';
const update = 'docker service update -d';

export const resourceWorkloads: readonly Workload[] = [
  {
    name: 'addresses',
    weight: 3,
    managers: [1],
    workers: [0, 1, 2],
    maxGap: 8,
    setup: [
      'docker network create -d overlay --subnet 10.20.0.0/29 back',
      'docker network create -d overlay --subnet {subnet} front',
      `${create} web --replicas {few} --network back {option} nginx`,
      `${create} db --publish 81 --publish 8080:80 nginx`,
    ],
    actions: [
      [3, 'first', `docker service rm log; ${create} log --network {net} {option} nginx`],
      [3, 'first', 'docker service scale -d {service}={few}'],
      [2, 'first', `${update} --network-{how} {net} {service}`],
      // A rollback does not check whether its ports are still free.
      [
        1,
        'first',
        `${update} --publish-rm 80 db; ${update} --publish-add 8080:82 web; docker service rollback -d db`,
      ],
      [1, 'machine', 'docker kill $(docker ps -q | head -n 1)'],
      [1, 'first', 'systemctl restart docker'],
    ],
    tables: { how: ['add', 'rm'], option: [[2, '--publish 80'], '--endpoint-mode dnsrr'] },
  },
  {
    name: 'volumes',
    weight: 4,
    managers: [1],
    workers: [1, 2, 3],
    topologies: ['zone=a', 'zone=b'],
    maxGap: 10,
    setup: [
      'lab image ends --exit 0 --after 2s',
      'docker volume create -d disks --scope {scope} --sharing {sharing} {where} disk',
      `${create} web --replicas {few} --mount {mount} nginx`,
    ],
    actions: [
      [4, 'first', 'docker service scale -d web={few}'],
      [1, 'first', `${create} db --mount {mount} nginx`],
      [2, 'first', `${create} log --mode replicated-job --mount {mount} ends`],
      [3, 'first', 'docker volume update --availability {availability} disk'],
      [1, 'first', 'docker volume rm disk'],
      [1, 'first', 'systemctl restart docker'],
    ],
    tables: {
      scope: ['single', [2, 'multi']],
      sharing: ['none', 'readonly', [3, 'onewriter'], [2, 'all']],
      where: [[2, '--opt stage=4s'], '--topology-required zone=a'],
      mount: ['type=cluster,source=disk,target=/data', [2, 'type=cluster,source=disk,target=/data,readonly']],
      availability: [
        [3, 'active'],
        [2, 'pause'],
        [2, 'drain'],
      ],
    },
  },
  {
    name: 'requests',
    weight: 2,
    managers: [1],
    workers: [1, 3],
    maxGap: 8,
    setup: ['lab image app --healthy-after 3s', `${create} web --replicas 3 --publish 8080:80 {image}`],
    actions: [
      [4, 'first', 'lab load {machine}:8080 --rate 5 --for 2s {connection}'],
      [1, 'first', 'lab load web --from web --for 1s'],
      [1, 'first', `${update} --image {image} web`],
      [2, 'first', 'lab isolate {worker}; sleep {long}; lab heal'],
    ],
    tables: { image: ['nginx', 'app'], long: ['3', '10'] },
  },
  {
    name: 'logs',
    weight: 2,
    managers: [3],
    workers: [1, 2],
    maxGap: 6,
    setup: ['lab image app --log hello', `${create} web --replicas 2 app`],
    actions: [
      [2, 'manager', 'docker service logs web'],
      [3, 'manager', 'timeout 15 docker service logs -f web &'],
      [3, 'first', 'docker service scale -d web={few}'],
      [2, 'first', '{managerLinks}'],
    ],
    tables: { quality: ['--loss 0', [2, '--latency 5ms --loss 20 --reorder 40']] },
  },
];
