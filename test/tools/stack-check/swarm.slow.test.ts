// Checking a stack file on an existing swarm, and the services that already run there.

import { expect, test } from 'vitest';
import { inSwarm } from '../../../src/tools/project/load/existing-swarm.ts';
import { checkStack } from '../../../src/tools/stack-check/check.ts';
import { fixStack } from '../../../src/tools/stack-check/remedies/check-with-fixes.ts';
import { inFullRun } from '../../support/tiers.ts';

const service = (Name: string, Image: string, more = {}) => ({
  Name,
  Labels: { 'com.docker.stack.namespace': 'production' },
  TaskTemplate: { ContainerSpec: { Image } },
  Mode: { Replicated: { Replicas: 2 } },
  ...more,
});
const ports = (PublishedPort: number) => ({
  EndpointSpec: { Ports: [{ Protocol: 'tcp', TargetPort: 80, PublishedPort, PublishMode: 'ingress' }] },
});
const swarm = (managers: number) => ({
  managers,
  workers: 2,
  names: { workers: ['left', 'right'] },
  content: {
    services: [
      service('production_web', 'example/web:1', ports(80)),
      service('other', 'nginx:1', { Labels: {}, Mode: { Replicated: { Replicas: 1 } } }),
    ],
  },
});
const found = ({ findings }: Awaited<ReturnType<typeof checkStack>>) =>
  findings.map(({ name, service }) => `${name} ${service}`.trim());

test('the services of an existing swarm are checked on its nodes', async () => {
  const result = await checkStack([], { cluster: swarm(3) });
  expect(found(result)).toEqual(['update-loses production_web']);
  expect([result.managers, result.workers, result.tried]).toEqual([3, 2, 18]);
});

test('the loss of the quorum is not blamed on the services', inFullRun, async () => {
  expect(found(await checkStack([], { cluster: swarm(1) }))).toEqual([
    'no-majority',
    'update-loses production_web',
  ]);
});

test('a single manager gets two others, and an accepted finding gets no fix', inFullRun, async () => {
  const accept = [{ finding: 'update-loses', reason: 'it is updated at night' }] as const;
  const { findings, accepted } = await fixStack([], await checkStack([], { cluster: swarm(1), accept }), {
    cluster: swarm(1),
    accept,
  });
  expect(findings.map(({ fix }) => fix?.commands)).toEqual([['docker node promote left right']]);
  expect(accepted).toHaveLength(1);
});

/** The commands of each finding's fix, for a database that can run only on the only manager. */
async function fixesForDatabase(replicas: number) {
  const Mounts = [
    {
      Type: 'volume',
      Source: replicas > 1 ? 'rows{{.Task.Slot}}' : 'rows',
      Target: '/var/lib/postgresql/data',
    },
  ];
  const db = service('db', '', {
    Labels: {},
    Mode: { Replicated: { Replicas: replicas } },
    TaskTemplate: {
      ContainerSpec: { Image: 'postgres:16', Env: ['POSTGRES_PASSWORD=x'], Mounts },
      Placement: { Constraints: ['node.role == manager'] },
    },
  });
  const settings = { cluster: { ...swarm(1), content: { services: [db] } } };
  const { findings } = await fixStack([], await checkStack([], settings), settings);
  return new Map(findings.map(({ name, fix }) => [name, fix?.commands]));
}

test('more managers come with a pin for the database that the only manager has held', inFullRun, async () => {
  expect((await fixesForDatabase(1)).get('no-majority')?.slice(-3)).toEqual([
    'docker node update --label-add db=yes NODE',
    'docker node promote left right',
    "docker service update --detach --constraint-add 'node.labels.db == yes' db",
  ]);
});

test(
  'more managers are no fix if no pin can hold the replicas that they would let move',
  inFullRun,
  async () => {
    expect([...(await fixesForDatabase(2))]).toContainEqual(['no-majority', undefined]);
  },
);

test('a file replaces its deployed services, whatever their stack is called', async () => {
  const text = `
services:
  web:
    image: example/web:2
    ports: ["80:80"]
    healthcheck: { test: curl -f localhost, interval: 5s, start_period: 30s }
    deploy: { replicas: 2, placement: { constraints: [node.hostname != left] }, update_config: { order: start-first, failure_action: rollback } }
`;
  const { file, cluster } = inSwarm({ stack: 'shop', isNameGuessed: true, text, env: new Map() }, swarm(3));
  expect(file.stack).toBe('production');
  expect(cluster.content?.services?.map(({ Name }) => Name)).toEqual(['other']);
  const result = await checkStack(file, { cluster });
  expect([found(result), result.made]).toEqual([[], []]);
});

test('the fixes for an existing swarm are verified commands', inFullRun, async () => {
  const mount = { Type: 'volume', Source: 'data', Target: '/var/lib/postgresql/data' };
  const container = { Image: 'postgres:16', Mounts: [mount] };
  const db = service('db', 'postgres:16', {
    TaskTemplate: { ContainerSpec: container },
    Mode: { Replicated: { Replicas: 1 } },
  });
  const content = { services: [service('web', 'example/web:1-alpine', ports(80)), db] };
  const cluster = { ...swarm(3), content };
  const { findings } = await fixStack([], await checkStack([], { cluster }), { cluster });
  expect(findings.map(({ name, fix }) => [name, ...(fix?.commands ?? [])])).toEqual([
    [
      'data-left-behind',
      "docker service ps -f desired-state=running --format 'NODE is {{.Node}}' db",
      'docker node update --label-add db=yes NODE',
      "docker service update --detach --constraint-add 'node.labels.db == yes' db",
    ],
    [
      'update-loses',
      expect.stringMatching(/^docker service update .*--health-cmd 'nc -z 127.0.0.1 80' .* web$/),
    ],
  ]);
});
