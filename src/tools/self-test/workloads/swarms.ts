// Command templates for the self-test, in which machines leave, start swarms of their own, join each other's swarms and
// force new clusters. They run after another workload, so the first swarm already has services and faults. Each action
// has a weight, the machines on which it may run, and a command whose `{placeholders}` come from tables (workload.ts).

import type { Workload } from './workload.ts';

const leave = 'docker swarm leave --force';
const startAnew = `${leave}; docker swarm init`;
const unnoticed = (machine: string): string =>
  `name=${machine}; lab isolate $name; ssh $name '${startAnew}'; lab heal`;
const join = 'docker swarm join --token $(ssh $via docker swarm join-token -q {role}) $via:2377';

export const severalSwarms: Pick<Workload, 'setup' | 'actions' | 'maxGap' | 'tables'> = {
  maxGap: 10,
  setup: ['{split}'],
  actions: [
    [4, 'machine', startAnew],
    [2, 'machine', leave],
    [2, 'machine', 'docker swarm init'],
    [5, 'machine', `via={machine}; ${leave}; ${join}`],
    [2, 'machine', `via={machine}; ${join}`],
    [2, 'machine', 'docker swarm init --force-new-cluster'],
    [4, 'first', '{split}'],
    [5, 'machine', 'docker service create -d --name {service} --replicas 2 --publish {port}:80 nginx'],
    [2, 'machine', 'docker service rm {service}'],
    [3, 'machine', 'docker node promote {machine}'],
    [1, 'machine', 'docker node demote {machine}'],
    [1, 'machine', 'docker node rm --force {machine}'],
    [3, 'machine', 'lab load {machine}:{port} --rate 2 --for 3s'],
    [2, 'machine', 'systemctl restart docker'],
  ],
  tables: {
    split: [
      [2, `ssh {machine} '${startAnew}'`],
      'name={machine}; lab crash $name; lab wipe $name; lab restart $name; ssh $name docker swarm init',
      // A machine that is cut off cannot report that it leaves, so its old swarm still sends it commands and requests.
      `${unnoticed('manager1')}; ssh {manager} docker node ls`,
      `docker service create -d --name mesh --mode global --publish 8082:80 nginx; sleep 6; ${unnoticed('{machine}')}; lab load {machine}:8082 --rate 5 --for 1s`,
      // The promoted machine is still trying to join the Raft group.
      `name={worker}; lab close-port $name 2377; docker node promote $name; sleep 8; ${startAnew}; lab open-port $name 2377`,
    ],
  },
};
