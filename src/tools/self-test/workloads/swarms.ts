// Machines leave, start swarms of their own, join each other's swarms and force new clusters, in any order. This
// workload continues another, so the first swarm has that one's services and faults.

import type { Workload } from './workload.ts';

const leave = 'docker swarm leave --force';
const join = 'docker swarm join --token $(ssh $via docker swarm join-token -q {role}) $via:2377';

export const severalSwarms: Pick<Workload, 'setup' | 'actions' | 'maxGap' | 'tables'> = {
  maxGap: 10,
  setup: [`ssh {machine} '${leave}; docker swarm init'`],
  actions: [
    [4, 'machine', `${leave}; docker swarm init`],
    [2, 'machine', leave],
    [2, 'machine', 'docker swarm init'],
    [5, 'machine', `via={machine}; ${leave}; ${join}`],
    [2, 'machine', `via={machine}; ${join}`],
    [2, 'machine', 'docker swarm init --force-new-cluster'],
    // The old swarm gets no farewell from a machine that is cut off or wiped.
    [2, 'first', `name={machine}; lab isolate $name; ssh $name '${leave}; docker swarm init'; lab heal`],
    [
      2,
      'first',
      'name={machine}; lab crash $name; lab wipe $name; lab restart $name; ssh $name docker swarm init',
    ],
    [5, 'machine', 'docker service create -d --name {service} --replicas 2 --publish {port}:80 nginx'],
    [2, 'machine', 'docker service rm {service}'],
    [3, 'machine', 'docker node promote {machine}'],
    [1, 'machine', 'docker node demote {machine}'],
    [1, 'machine', 'docker node rm --force {machine}'],
    [3, 'machine', 'lab load {machine}:{port} --rate 2 --for 3s'],
    [2, 'machine', 'systemctl restart docker'],
  ],
  tables: {},
};
