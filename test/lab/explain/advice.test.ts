// Advice is offered only if its command worked on a copy of the world.

import { expect, test } from 'vitest';
import type { Lab } from '../../../src/lab/api/lab.ts';
import type { ClusterRequest } from '../../../src/lab/setup/cluster.ts';
import { runWith } from '../shell/run.ts';
import { explained } from './harness.ts';

const small: ClusterRequest = { managers: 1, workers: 1 };

const doubt = 'If that label is not true of worker1, label or add another machine.';

const create = (name: string, options: string) => (lab: Lab) => {
  lab.docker(`service create -d --name ${name} ${options} nginx`);
  lab.wait('20s');
};

test.each<[string, string, (lab: Lab) => void, string]>([
  [
    'web.1',
    'a label that no node has',
    create('web', '--constraint node.labels.ssd==yes'),
    `Label the node: docker node update --label-add ssd=yes worker1. ${doubt}`,
  ],
  [
    'web.1',
    'a machine that is not there',
    create('web', '--constraint node.hostname==elsewhere'),
    'Remove the constraint: docker service update --constraint-rm node.hostname==elsewhere web.',
  ],
  [
    'web.1',
    'the only node that fits is drained',
    (lab) => {
      lab.node.update('worker1', { availability: 'drain' });
      create('web', '--constraint node.role==worker')(lab);
    },
    'Activate the node: docker node update --availability active worker1.',
  ],
  [
    'web.1',
    'the only node that fits is off',
    (lab) => {
      lab.crash('worker1');
      lab.untilNode('worker1', 'down');
      create('web', '--constraint node.role==worker')(lab);
    },
    'Restart worker1.',
  ],
  [
    'web.2',
    'one task a node',
    create('web', '--replicas 2 --replicas-max-per-node 1 --constraint node.role==worker'),
    'Allow 2 replicas of web per node: docker service update --replicas-max-per-node 2 web. The change lets one lost node take more of them.',
  ],
  [
    'web.1',
    'a host port that another service has',
    (lab) => {
      create('other', '--mode global --publish mode=host,published=80,target=80')(lab);
      create('web', '--publish mode=host,published=80,target=80')(lab);
    },
    'Publish another port: docker service update --publish-rm mode=host,published=80,target=80 --publish-add mode=host,published=81,target=80 web.',
  ],
  [
    'web',
    'scaled to nothing',
    create('web', '--replicas 0'),
    'Scale the service up: docker service scale web=1.',
  ],
  [
    'web.1',
    'a label that no node has, and an image that does not start',
    (lab) => {
      lab.image('nginx', { startError: 'no' });
      create('web', '--constraint node.labels.ssd==yes')(lab);
    },
    `Label the node: docker node update --label-add ssd=yes worker1. ${doubt} Even then, tasks of web fail.`,
  ],
])('%s: %s', (subject, _, script, youCan) => {
  expect(explained(small, script, subject).youCan).toBe(youCan);
});

test('restoring a machine is advised only if that alone fixes the problem', () => {
  const crash =
    (...hosts: string[]) =>
    (lab: Lab) => {
      lab.crash(...hosts);
      lab.wait('2s');
    };
  const cluster = { managers: 3, workers: 1 };
  expect(explained(cluster, crash('worker1'), 'worker1').youCan).toBe('Restart worker1.');
  expect(explained(cluster, crash('worker1', 'manager1', 'manager2'), 'worker1').youCan).toBeUndefined();
});

const busyHostPort = (port: string) => `
  docker service create -q --name other --mode global -p mode=host,${port} nginx
  docker service create -d --name web -p mode=host,${port} nginx`;
const takenIngressPort = `
  docker service create -q --name web -p 53:53/udp nginx
  docker service update -q --publish-rm 53/udp web
  docker service create -q --name other -p 53:53/udp nginx
  docker service rollback -d web`;

test.each([
  ['host 81/tcp', busyHostPort('published=80,target=80')],
  ['host 54/udp', busyHostPort('published=53,target=53,protocol=udp')],
  ['ingress 54/udp', takenIngressPort],
])('the advised command replaces a busy port with %s', async (port, setup) => {
  const { all } = await runWith(`
    lab cluster --managers 1 --workers 0
    { ${setup}; } > /dev/null; sleep 30
    $(lab explain --json web.1 | jq -r '.suggestions[0].command') -d > /dev/null; sleep 60
    docker service inspect -f '{{range .Endpoint.Ports}}{{.PublishMode}} {{.PublishedPort}}/{{.Protocol}}{{end}}' web
    docker service ls -f name=web --format '{{.Replicas}}'
  `);
  expect(all).toBe(`${port}\n1/1\n`);
});

test('the advice for a deadlocked update finishes it', async () => {
  const { all } = await runWith(`
    lab cluster --managers 1 --workers 2
    docker service create -q --name web --replicas 2 --constraint node.role==worker --update-order start-first \\
      -p mode=host,published=80,target=80 nginx:1.27 > /dev/null
    docker service update -d --image nginx:1.28 web > /dev/null; sleep 60
    $(lab explain --json web | jq -r '.suggestions[0].command') -d > /dev/null; sleep 120
    docker service ls --format '{{.Image}} {{.Replicas}}'
  `);
  expect(all).toBe('nginx:1.28 2/2\n');
});

test.each([
  "--constraint 'node.labels.room == hall 2 (east)'",
  "--constraint 'node.hostname == elsewhere'",
  "--constraint 'node.role == managers'",
  '--reserve-cpu 2',
  '--reserve-memory 900g',
  '--generic-resource gpu=1',
])('the advised command, as typed, starts a task that is pending with %s', async (options) => {
  const { all } = await runWith(`
    lab cluster --managers 1 --workers 0
    docker service create -q --name other --reserve-cpu 3.125 nginx > /dev/null
    docker service create -d --name web ${options} nginx > /dev/null; sleep 30
    eval "$(lab explain --json web.1 | jq -r '.suggestions[0].command')" > /dev/null &
    sleep 60
    docker service ls -f name=web --format '{{.Replicas}}'
  `);
  expect(all).toBe('1/1\n');
});

test('of two host ports, an explanation names the one that is in use', async () => {
  const { all } = await runWith(`
    lab cluster --managers 1 --workers 0
    docker service create -q --name other -p mode=host,published=443,target=443 nginx > /dev/null
    docker service create -d --name web -p mode=host,published=80,target=80 -p mode=host,published=443,target=443 nginx
    sleep 10; lab explain web
  `);
  expect(all).toContain('The scheduler finds host port tcp/443 held by other.1 on manager1.');
  expect(all).toContain('waits for a suitable node (--publish mode=host,published=443)');
});
