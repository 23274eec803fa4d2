// Sentences about nodes. Each is compared with what Docker shows.

import { expect, test } from 'vitest';
import { staged } from './statements.ts';

const pair = '--managers 1 --workers 1';
const stateOf = (node: string): string => `docker node inspect -f '{{.Status.State}}' ${node}`;

test.each([
  {
    title: 'has resumed, and gets no task',
    cluster: pair,
    script:
      'docker service create -q --name web --replicas 2 nginx; lab pause worker1; sleep 40; lab resume worker1; sleep 30',
    observation: `${stateOf('worker1')}; docker service ps web -f desired-state=running --format '{{.Node}}'`,
    shows: /^ready\nmanager1\nmanager1$/,
    subject: 'worker1',
    says: /stays empty: all 2 web tasks.*\(0\.\d s after the resume\) {2}The dispatcher marks worker1 ready/s,
  },
  {
    title: 'a forced new cluster has expelled',
    cluster: '--managers 3 --workers 0',
    script: 'docker swarm init --force-new-cluster; lab wait node manager2 down',
    observation: "docker node ls --format '{{.Hostname}} {{.Status}} {{.ManagerStatus}}' -f name=manager2",
    shows: /^manager2 Down$/,
    subject: 'manager2',
    says: /^manager2 is down since.*after the forced new cluster\) {2}The dispatcher marks manager2 down/s,
  },
  {
    title: 'has lost its manager to another address',
    cluster: pair,
    script: 'lab change-address manager1 192.168.99.77; sleep 60',
    observation: `${stateOf('worker1')}; docker node inspect -f '{{.ManagerStatus.Addr}}' manager1`,
    shows: /^down\n192\.168\.99\.100:2377$/,
    subject: 'worker1',
    says: /^Other nodes dial manager1 at 192\.168\.99\.100\S*, but its address is 192\.168\.99\.77\..*keeps the address/s,
  },
  {
    title: 'was removed',
    cluster: pair,
    script: 'lab crash worker1; sleep 30; docker node rm worker1',
    observation: "docker node ls --format '{{.Hostname}}'",
    shows: /^manager1$/,
    subject: 'worker1',
    says: /^worker1 is no longer in the swarm: it was removed\./,
  },
  {
    title: 'has not registered with the new leader',
    cluster: '--managers 3 --workers 1',
    script: 'lab lead manager2; sleep 0.05',
    observation: "docker node ls --format '{{.Hostname}} {{.Status}} {{.ManagerStatus}}'",
    shows: /manager2 \w+ Leader.*worker1 Unknown/s,
    subject: 'worker1',
    says: /^manager2 is the new leader and waits for worker1 to register: its state is unknown\./,
  },
  {
    title: 'has a frozen leader',
    cluster: pair,
    script: 'lab pause manager1; sleep 3',
    observation: 'timeout 2 docker node ls || echo $?',
    shows: /^124$/,
    subject: 'worker1',
    says: /^worker1 cannot reach the leader; the swarm still lists it as ready\./,
  },
  {
    title: 'was promoted behind a firewall',
    cluster: pair,
    script: 'lab close-port worker1 2377/tcp; docker node promote worker1; sleep 30',
    observation: `${stateOf('worker1')}; docker -c worker1 info -f '{{.Swarm.LocalNodeState}}: {{.Swarm.Error}}'`,
    shows: /^ready\nerror: manager stopped/,
    subject: 'worker1',
    says: /^worker1 has failed to join the managers; the swarm still lists it as ready\./,
  },
  {
    title: 'was the leader, and is locked',
    cluster: '--managers 3 --workers 0',
    script: 'docker swarm update --autolock; sleep 2; lab crash manager1; lab restart manager1; sleep 3',
    observation: "docker info -f '{{.Swarm.LocalNodeState}}'",
    shows: /^locked$/,
    subject: 'leader',
    says: /^The leader manager1 is locked; 2 of 3 managers remain/,
  },
  {
    title: 'has founded a swarm of its own',
    cluster: pair,
    script: "ssh worker1 'docker swarm leave; docker swarm init'; sleep 10",
    observation: `for host in manager1 worker1; do docker -c $host node inspect -f '{{.ID}}' worker1; done | uniq | wc -l`,
    shows: /^2$/,
    subject: 'worker1',
    says: /^worker1 has left the swarm, and stays listed.*worker1 is in another swarm/s,
  },
  {
    title: 'is healthy, and has a leaked timer',
    cluster: '--managers 3 --workers 2 --seed 33',
    script: `lab race leaked-dispatcher always; docker service create -q --name web --replicas 5 app:1; sleep 3
      lab crash manager1 manager3; sleep 60; lab restart manager1 manager3; lab wait node worker1 down`,
    observation: "docker node ls --format '{{.Hostname}} {{.Status}} {{.ManagerStatus}}'",
    shows: /manager3 Ready Leader.*worker1 Down/s,
    subject: 'worker1',
    says: /^worker1 is down because of a timer that manager3 has leaked\..*leaked timer for worker1 fires/s,
  },
])('a node that $title', async ({ cluster, script, observation, shows, subject, says }) => {
  const { seen, explain } = await staged(cluster, script, observation);
  expect(seen).toMatch(shows);
  expect(explain(subject)).toMatch(says);
});

test('a manager that has missed a second join knows only the old entry', async () => {
  const { seen, explain } = await staged(
    '--managers 3 --workers 1',
    `old=$(ssh worker1 docker info -f '{{.Swarm.NodeID}}'); token=$(docker swarm join-token -q worker)
    lab isolate manager3; ssh worker1 docker swarm leave; ssh worker1 docker swarm join --token $token manager1:2377
    sleep 5; lab crash manager1 manager2; sleep 30`,
    `new=$(ssh worker1 docker info -f '{{.Swarm.NodeID}}'); [[ -n $new && $new != $old ]] && echo 'a new ID'`,
  );
  expect(seen).toBe('a new ID');
  expect(explain('worker1')).toMatch(/^Only an old entry of worker1 is known to manager3\./);
});

test('the task of a manager that has lost its listen address', async () => {
  const cluster = '--managers 2 --workers 1';
  const script = `ssh worker1 docker swarm leave
    ssh worker1 docker swarm join --listen-addr 192.168.99.102:2377 --token $(docker swarm join-token -q manager) manager1:2377
    docker service create -q --name web --constraint node.hostname==worker1 nginx
    lab change-address worker1 192.168.99.200; lab daemon-restart worker1; sleep 6`;
  const error = (await staged(cluster, script, "ssh worker1 docker info -f '{{.Swarm.Error}}'")).seen;
  expect(error).toMatch(/listen tcp 192.168.99.102:2377: bind: cannot assign requested address$/);
  const { seen, explain } = await staged(cluster, script, "docker service ls --format '{{.Replicas}}'");
  expect(seen).toBe('1/1');
  expect(explain('web.1')).toMatch(
    /^web.1 does not run: worker1 cannot listen on 192.168.99.102:2377 as a manager, and the swarm has not noticed/,
  );
});
