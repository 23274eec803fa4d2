// Removing, backing up and restoring /var/lib/docker/swarm.

import { expect, test } from 'vitest';
import { FileTree } from '../../../src/lab/bash/files.ts';
import { Session } from '../../../src/lab/session/session.ts';
import { SwarmFolder } from '../../../src/lab/shell/swarm-folder.ts';
import { swarmProgram } from '../../../src/simulation/cluster/program.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import { World } from '../../../src/simulation/sim/world.ts';
import { runWith } from './run.ts';

const setup = `
  lab cluster --managers 1 --workers 1 > /dev/null
  folder=/var/lib/docker/swarm
  state() { docker --context $1 info -f '{{.Swarm.LocalNodeState}}'; }
  create() { docker service create -d --name $1 nginx > /dev/null; lab wait converged > /dev/null; }
  create before`;

test('the folder lists the files of a manager, of a worker, and none outside a swarm', async () => {
  const { all } = await runWith(`${setup}
    echo $(ls $folder); ssh worker1 "cd $folder; echo *"
    ssh worker1 "docker swarm leave > /dev/null; ls $folder; rm -rf $folder"`);
  expect(all).toBe(
    'certificates docker-state.json raft state.json worker\ncertificates docker-state.json state.json worker\n',
  );
});

test('a node whose folder was moved away is in no swarm until it is moved back, also after a load', async () => {
  const { all } = await runWith(`${setup}
    ssh worker1 "systemctl stop docker; mv $folder /root/old; systemctl start docker"; sleep 5; state worker1
    ssh worker1 "systemctl stop docker; cp -r /root/old/* $folder/"
    lab save saved.json &> /dev/null; lab load-world saved.json > /dev/null
    lab restart worker1 > /dev/null; sleep 10; state worker1`);
  expect(all).toBe('inactive\nactive\n');
});

test('a backup is restored on another machine, with its unlock key', async () => {
  const { all } = await runWith(`${setup}
    lab node add --role none spare > /dev/null
    docker swarm update --autolock > /dev/null; key=$(docker swarm unlock-key -q)
    tar czf /tmp/swarm.tgz -C /var/lib/docker swarm; scp /tmp/swarm.tgz spare:/tmp/
    create after; ssh spare 'ssh manager1 poweroff' 2> /dev/null
    lab crash worker1 > /dev/null
    export DOCKER_CONTEXT=spare
    ssh spare "systemctl stop docker; rm -rf $folder; tar xzf /tmp/swarm.tgz -C /var/lib/docker; systemctl start docker"
    sleep 5; state spare
    echo $key | docker swarm unlock; sleep 15; docker swarm update --autolock=false > /dev/null
    docker swarm init --force-new-cluster > /dev/null; sleep 60
    docker service ls --format '{{.Name}}'; docker ps --format '{{.Image}}'
    docker node inspect self -f '{{.Description.Hostname}} {{.ManagerStatus.Addr}}'`);
  expect(all).toBe('locked\nbefore\nnginx:latest\nspare 192.168.99.100:2377\n');
});

test('changes that are not simulated fail and are undone', async () => {
  const { all } = await runWith(`${setup}
    rm -rf $folder; echo "code $?"
    systemctl stop docker
    rm -r $folder/raft; echo "code $?"
    sed -i s/2377/2378/ $folder/state.json; echo "code $?"
    echo x >> $folder/certificates/swarm-node.key; ls /tmp; echo "code $?"
    rm $folder/worker/tasks.db; echo "code $?"
    systemctl start docker; sleep 30; docker service ls --format '{{.Name}} {{.Replicas}}'`);
  expect(all.replaceAll(/\/var.* is unchanged: (.*) is not simulated.*\n/g, '$1: ').split('\n')).toEqual([
    'rm: changing it while Docker runs: code 1',
    'rm: changing a part of it: code 1',
    'sed: changing a part of it: code 1',
    'bash: changing a part of it: code 1',
    'code 0',
    'before 1/1',
    '',
  ]);
});

test('an old backup of a follower is rejected while its leader runs', async () => {
  const { all } = await runWith(`
    folder=/var/lib/docker/swarm
    ssh manager2 cp -a $folder /tmp/backup
    docker service create -d nginx > /dev/null; sleep 5
    ssh manager2 "systemctl stop docker; rm -rf $folder; cp -a /tmp/backup $folder"`);
  expect(all).toMatch(/^cp: .* restoring a manager while manager1 runs with a newer state/);
});

test('a restore is an input: a replay, a fork and a loaded world reach the same digest', () => {
  const { swarm } = new Session({ seed: 'restore', cluster: { managers: 1, workers: 1 }, fresh: false });
  const { world } = swarm;
  const tree = new FileTree(() => 0);
  tree.makeFolder('/var');
  const folder = new SwarmFolder(
    swarm,
    'manager1',
    tree,
    () => 0,
    () => {},
    () => {},
  );
  const path = '/var/lib/docker/swarm';
  const backup = tree.copyOf(tree.find(path) ?? expect.unreachable());
  expect(folder.commit(false)).toBeUndefined();
  swarm.fault({ kind: 'stop', host: 'manager1' });
  tree.remove(path);
  expect(folder.commit(false)).toBeUndefined();
  tree.put(path, backup);
  expect(folder.commit(false)).toBeUndefined();
  swarm.faultLater({ kind: 'restart', host: 'manager1' }, second);
  const copies = [
    world.fork(),
    World.load(swarmProgram, JSON.parse(JSON.stringify(world.save()))),
    World.replay(swarmProgram, world.seed, world.journal),
  ];
  const end = world.now + 30 * second;
  for (const each of [world, ...copies]) each.runUntil(end);
  expect(swarm.leader()).toBe('manager1');
  expect(copies.map(({ digest }) => digest)).toEqual([world.digest, world.digest, world.digest]);
});
