// Importing a real swarm from docker's inspect output, in each format in which users save it.

import { beforeAll, describe, expect, test } from 'vitest';
import { ScenarioFailure } from '../../../src/lab/base/failure.ts';
import { scriptText } from '../../../src/lab/session/export/script-text.ts';
import { Session } from '../../../src/lab/session/session.ts';
import { readRealSwarm } from '../../../src/lab/setup/real-swarm/cluster.ts';
import { type } from '../../support/typist.ts';

let nodes = '';
let services = '';
let networks = '';
let lists: readonly string[] = [];

const shown = [
  "node ls --format '{{.Hostname}} {{.Status}} {{.Availability}} {{.ManagerStatus}} {{.EngineVersion}}'",
  "service ls --format '{{.Name}} {{.Mode}} {{.Replicas}} {{.Image}} {{.Ports}}'",
];

function listsOf(session: Session): readonly string[] {
  return shown.map((line) => type(session, `docker ${line}`).split('\n').sort().join('\n'));
}

function inspected(session: Session, what: 'node' | 'service' | 'network'): string {
  const filter = what === 'network' ? ' --filter scope=swarm' : '';
  const ids = type(session, `docker ${what} ls -q${filter}`).trim().split('\n');
  return type(session, `docker ${what} inspect ${ids.join(' ')}`);
}

beforeAll(() => {
  const session = new Session({
    seed: '1',
    cluster: {
      managers: 3,
      workers: 3,
      names: { managers: ['ip-10-0-0-1.ec2.internal', 'Zeus', 'a_2'], workers: ['db', 'old'] },
      nodes: {
        db: { cpus: 8, memory: '16777216001b', generic: 'gpu=2,card=x,card=y', engine: '24.0.7' },
        worker3: { platform: 'linux/aarch64', engineLabels: { disk: 'ssd' }, plugins: ['Volume/nfs:latest'] },
        old: { off: true },
      },
    },
    fresh: false,
  });
  for (const line of [
    'docker node update --label-add zone=a --label-add empty= db',
    'docker node update --availability drain Zeus',
    'docker network create -d overlay --attachable --subnet 10.20.0.0/20 back',
    'docker network create -d overlay front',
    'lab image migrate:1 --exit 0 --after 2s',
    'docker service create -d --name job --mode replicated-job --replicas 2 migrate:1',
  ]) {
    type(session, line);
  }
  type(session, 'docker secret create key -', 'sesame');
  type(session, 'docker config create site -', 'listen 80;');
  type(
    session,
    'docker service create -d --name db --network back --secret key --config site --env POSTGRES_PASSWORD=sesame --constraint node.labels.zone==a postgres:16',
  );
  const { ID } = JSON.parse(type(session, "docker node inspect db --format '{{json .}}'"));
  type(session, `docker service create -d --name pinned --constraint node.id==${ID} redis:7`);
  type(session, 'docker service create -d --name agent --mode global --network host agent:1');
  type(
    session,
    'docker service create -d --name web --replicas 3 -p 8080:80 --network front --network back nginx:1.27',
  );
  type(session, 'lab wait 1m');
  [nodes, services, networks] = [
    inspected(session, 'node'),
    inspected(session, 'service'),
    inspected(session, 'network'),
  ];
  lists = listsOf(session);
});

const open = (text: string): Session =>
  new Session({ seed: '2', cluster: readRealSwarm(text).cluster, fresh: false });

test('it has the same nodes and services, on the same machines', () => {
  const session = open(`${nodes}${services}`);
  expect(listsOf(session)).toEqual(lists);
  for (const name of ['db', 'worker3', 'Zeus']) {
    const [{ Description, Spec }] = JSON.parse(type(session, `docker node inspect ${name}`));
    const before = JSON.parse(nodes).find(
      (node: { Description: { Hostname: string } }) => node.Description.Hostname === name,
    );
    expect({ ...Description, TLSInfo: before.Description.TLSInfo }).toEqual(before.Description);
    expect(Spec).toEqual(before.Spec);
  }
  expect(type(session, "docker service ps pinned --format '{{.Node}}'")).toBe('db\n');
  expect(session.save()).not.toContain('sesame');
});

test('networks keep their names and settings if they are in the file, and are inferred otherwise', () => {
  const shownNetworks = (session: Session) =>
    type(session, "docker network ls --filter scope=swarm --format '{{.Name}}'").trim().split('\n').sort();
  const whole = readRealSwarm(nodes + services + networks);
  expect(whole.notes).toEqual(['secrets and configs have placeholder content: key and site']);
  const session = open(nodes + services + networks);
  expect(shownNetworks(session)).toEqual(['back', 'front', 'ingress']);
  expect(type(session, "docker network inspect back --format '{{.Attachable}} {{json .IPAM.Config}}'")).toBe(
    'true [{"Subnet":"10.20.0.0/20","Gateway":"10.20.0.1"}]\n',
  );
  const without = readRealSwarm(nodes + services);
  expect(without.notes.join('\n')).toContain(
    'the names of networks are guessed, network1 and network2: `docker network',
  );
  expect(without.cluster.content?.networks).toMatchObject([
    { Name: 'network1', IPAM: { Config: [{ Subnet: '10.20.0.0/20' }] } },
    { Name: 'network2' },
  ]);
});

describe('file formats', () => {
  const values = (...texts: readonly string[]) => texts.map((text) => JSON.parse(text));
  test.each<[string, () => string]>([
    ['the other way round', () => services + nodes],
    ['with Windows line ends', () => `${nodes}${services}`.replaceAll('\n', '\r\n')],
    ['by jq -s', () => JSON.stringify(values(nodes, services))],
    ['by jq -s add', () => JSON.stringify(values(nodes, services).flat(), undefined, 2)],
    [
      'by jq -c .[]',
      () =>
        values(nodes, services)
          .flat()
          .map((each) => JSON.stringify(each))
          .join('\n'),
    ],
    ['under names', () => JSON.stringify({ nodes: JSON.parse(nodes), services: JSON.parse(services) })],
    ['twice', () => nodes + services + nodes + services],
  ])('%s', (_, text) => {
    expect(readRealSwarm(text())).toEqual(readRealSwarm(nodes + services));
  });

  test('a file may have only nodes, or only services, which get the default cluster', () => {
    const alone = readRealSwarm(nodes);
    expect(alone.cluster.content).toBeUndefined();
    expect(alone.cluster.names?.managers).toEqual(['ip-10-0-0-1.ec2.internal', 'Zeus', 'a_2']);
    expect(readRealSwarm(services)).toMatchObject({
      cluster: { managers: 3, workers: 3 },
      notes: expect.arrayContaining([expect.stringContaining('the file has no nodes')]),
    });
  });
});

test('duplicate and reserved machine names are made unique', () => {
  const named = (...names: readonly string[]) => {
    const list = JSON.parse(nodes);
    for (const [i, name] of names.entries()) list[i].Description.Hostname = name;
    return readRealSwarm(JSON.stringify(list));
  };
  const { cluster, notes } = named('ubuntu', 'ubuntu', 'registry', 'client');
  const names = [...(cluster.names?.managers ?? []), ...(cluster.names?.workers ?? [])];
  expect(names).toEqual(expect.arrayContaining(['ubuntu', 'ubuntu-2', 'registry-2', 'client-2']));
  expect(notes).toContain('the machine client is called client-2 here, because that name is taken');
  const twin = nodes.replace('"Hostname": "old"', '"Hostname": "db"');
  expect(readRealSwarm(twin).notes.join()).toMatch(
    /^db is in the swarm twice, and the node that is down is left out/,
  );
});

test('plans, scripts and saved sessions keep the imported swarm', () => {
  const session = open(nodes + services);
  type(session, 'docker service scale -d web=4');
  const { plan } = session;
  expect(plan.lines.map(({ type: line }) => line)).toEqual([]);
  const script = scriptText(plan);
  const [, file = ''] =
    /lab cluster --from \/dev\/stdin --seed 2 <<'END'\n([\s\S]*?)\nEND\n/.exec(script) ?? [];
  expect(readRealSwarm(file).cluster).toEqual(plan.cluster);
  const again = new Session({ seed: '1', cluster: { managers: 1 }, fresh: true });
  again.load(session.save());
  expect(listsOf(again)).toEqual(listsOf(session));
  type(again, 'lab seed 3');
  expect(listsOf(again)).toEqual(lists);
});

describe('other files are rejected with one sentence', () => {
  const refusal = (text: string): string => {
    try {
      readRealSwarm(text);
    } catch (error) {
      if (error instanceof ScenarioFailure) return error.message;
      throw error;
    }
    return 'taken';
  };
  test.each<[string, () => string, string]>([
    ['nothing', () => ' \n', 'the file is empty: on a manager, `docker node inspect'],
    ['a cut', () => nodes.slice(0, 3_000), 'the file is cut short: it ends at line'],
    [
      'a complaint within',
      () => `${nodes}Error: No such service: x\n`,
      'this is an error message from docker: remove it',
    ],
    [
      'a typing error',
      () => nodes.replace('"Role": "manager"', '"Role": manager'),
      'is not valid JSON: "manager',
    ],
    ['a list', () => 'ID    HOSTNAME   STATUS\nabc   web   Ready\n', 'this is a list without details'],
    [
      'a list as JSON',
      () => '{"ID":"abc","Hostname":"web","Status":"Ready"}',
      'this is a list without details',
    ],
    ['a pretty one', () => 'ID:\t\tabc\nName: web\n', 'leave that out'],
    [
      'a refusal',
      () => 'Error response from daemon: This node is not a swarm manager.',
      'docker reported an error: Error',
    ],
    ['a stack file', () => 'services:\n  web: {}\n', 'this is not the inspect output of nodes or services'],
    ['a plan', () => '{"swarmlab":"plan","lines":[]}', 'this is a plan of swarmlab'],
    [
      'containers',
      () => '[{"Id":"abc","Image":"nginx"}]',
      'the file contains other objects, but no node or service',
    ],
    [
      'workers alone',
      () =>
        JSON.stringify(
          JSON.parse(nodes).filter((each: { Spec: { Role: string } }) => each.Spec.Role === 'worker'),
        ),
      'there is no manager among its nodes',
    ],
    [
      'a wrong value',
      () => nodes.replace(/"MemoryBytes": \d+/, '"MemoryBytes": "much"'),
      'is damaged: json: cannot unmarshal string',
    ],
  ])('%s', (_, text, sentence) => {
    expect(refusal(text())).toContain(sentence);
  });
});
