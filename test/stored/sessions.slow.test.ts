// What users saved opens, whole: sessions that each format's release wrote, some virtual minutes after they are loaded.

import { describe, expect, test } from 'vitest';
import { Lab } from '../../src/lab/api/lab.ts';
import { ScenarioFailure } from '../../src/lab/base/failure.ts';
import { formatVersion, type SessionContent, sessionText } from '../../src/lab/session/saved-session.ts';
import { Session } from '../../src/lab/session/session.ts';
import { minute } from '../../src/simulation/model/duration.ts';
import { decodeGraph } from '../../src/simulation/sim/codec.ts';
import { cases, inBothTiers, inFullRun, tierItems } from '../support/tiers.ts';
import { type } from '../support/typist.ts';
import { releasedSession } from './sessions.ts';

function open(text: string): Session {
  const session = new Session({ seed: 'another', cluster: { managers: 1 }, fresh: true });
  session.load(text);
  return session;
}

/** What a user sees of a shop, through a manager that runs. */
function sight(session: Session) {
  const ask = (line: string): string[] =>
    type(session, `docker -H tcp://manager3:2375 ${line}`).trim().split('\n');
  const { world } = session.swarm;
  const hosts = world.hostNames();
  return {
    services: ask("service ls --format '{{.Name}} {{.Replicas}} {{.Image}} {{.Ports}}'").map((line) =>
      line.trim(),
    ),
    spec: ask(
      "service inspect web cache --format '{{.Spec.Name}} {{range .Spec.TaskTemplate.ContainerSpec.Configs}}{{.ConfigName}}{{end}}{{.Spec.TaskTemplate.Placement.Constraints}}'",
    ),
    update: ask("service inspect web --format '{{if .UpdateStatus}}{{.UpdateStatus.State}}{{end}}'").join(''),
    motd: ask('config inspect motd --format \'{{printf "%s" .Spec.Data}}\'').join(''),
    networks: ask("network ls --filter scope=swarm --format '{{.Name}}'").sort(),
    label: ask('node inspect worker1 --format \'{{index .Spec.Labels "zone"}}\'').join(''),
    leader: new Lab(session).leader(),
    down: ask("node ls --format '{{.Hostname}} {{.Status}}'").filter((line) => !line.endsWith(' Ready')),
    off: hosts.filter((host) => !world.isUp(host)),
    cutOff: hosts.filter((host) => world.isCut('manager3', host) && world.isCut(host, 'manager3')),
  };
}

const shop = {
  spec: ['web motd[]', 'cache [node.labels.zone==a]'],
  update: 'completed',
  motd: 'Good day',
  networks: ['ingress', 'shop'],
  label: 'a',
  leader: 'manager1',
  down: [],
  off: [],
  cutOff: [],
};
const ports = '*:8080->80/tcp';

const later = {
  quiet: {
    ...shop,
    update: '',
    services: ['agent 6/6 monitor:3', 'cache 2/2 redis:7', `web 4/4 nginx:1.27 ${ports}`],
  },
  'mid-update': {
    ...shop,
    services: ['agent 6/6 monitor:3', 'cache 2/2 redis:7', `web 4/4 nginx:1.28 ${ports}`],
  },
  'no-leader': {
    ...shop,
    services: ['agent 6/5 monitor:3', 'cache 2/2 redis:7', `web 5/4 nginx:1.28 ${ports}`],
    leader: 'manager3',
    down: ['manager1 Down'],
    off: ['manager1'],
  },
  cut: {
    ...shop,
    services: ['agent 6/3 monitor:3', 'cache 2/2 redis:7', `web 6/4 nginx:1.28 ${ports}`],
    leader: 'manager3',
    down: ['manager1 Down', 'worker1 Down', 'worker2 Down'],
    off: ['manager1'],
    cutOff: ['worker1', 'worker2'],
  },
};

describe.each([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20, 21, 22])('format %i', (format) => {
  test.each(tierItems(Object.entries(later)))('%s', inBothTiers, (name, expected) => {
    const session = open(releasedSession(format, name));
    session.swarm.advance(cases(1, 10) * minute);
    expect(sight(session)).toEqual(expected);
  });

  test('can be explained', inFullRun, () => {
    expect(type(open(releasedSession(format, 'cut')), 'lab explain cache')).toMatch(/^cache\b.*\.$/m);
  });
});

test('updates of format 12 continue from each phase, and keep their monitoring periods', () => {
  const session = open(releasedSession(12, 'updater-phases'));
  const statesAfter = (time: string) => {
    type(session, `lab wait ${time}`);
    const services = 'delaying starting stopping monitored unmonitored';
    return type(session, `docker service inspect -f '{{.UpdateStatus.State}}' ${services}`)
      .trim()
      .split('\n');
  };
  // Release 0.9.0 continues in this way.
  expect(statesAfter('35s')).toEqual(['updating', 'updating', 'completed', 'rollback_completed', 'updating']);
  expect(statesAfter('2m')).toEqual(['completed', 'completed', 'completed', 'rollback_completed', 'paused']);
});

test('a node of format 21 that was cut off while a request waited for its first sync serves requests after the repair', () => {
  const session = open(releasedSession(21, 'initial-sync'));
  for (const line of ['lab wait 2s', 'lab heal', 'lab wait 5s']) type(session, line);
  expect(new Lab(session).request('worker2:8080').error).toBe('');
});

test('a machine of format 1 has its images, by all that they are known by', () => {
  const session = open(releasedSession(1, 'quiet'));
  const list =
    "docker -H tcp://worker1:2375 images --digests --format '{{.Repository}}:{{.Tag}} {{.Digest}}'";
  const shown = type(session, list).trim().split('\n');
  expect(shown.map((line) => line.replace(/sha256:[0-9a-f]{64}$/, 'its digest'))).toEqual([
    'monitor:3 its digest',
    'redis:7 its digest',
  ]);
});

describe('a session of format 1 with a part cut out is refused', () => {
  const text = releasedSession(1, 'mid-update');
  const cut = (change: (file: ReturnType<typeof JSON.parse>) => void): string => {
    const file = JSON.parse(text);
    change(file);
    return JSON.stringify(file);
  };

  test.each([
    ['its swarm', cut((file) => delete file.swarm), 'its part "swarm" is missing'],
    ['its machines', cut((file) => delete file.swarm.shape), 'its part "shape" is missing'],
    ['its beginning', cut((file) => delete file.beginning.cluster), 'its beginning'],
    ['the end of its world', cut((file) => file.swarm.world.containers.splice(2000)), 'parts of its world'],
    ['its clock', cut((file) => file.swarm.world.containers[0].o.splice(1, 1)), 'its part "now" is missing'],
    ['the hosts', cut((file) => file.swarm.world.containers[0].o.splice(5, 1)), 'parts of its world'],
    ['the end of the file', text.slice(0, 100_000), 'cut short'],
    [
      'the kind of every record',
      text.replaceAll('["kind","raft.entries"]', '["kind2","raft.entries"]'),
      'parts of its world',
    ],
  ])('%s', (_, damaged, why) => {
    expect(() => open(damaged)).toThrow(ScenarioFailure);
    expect(() => open(damaged)).toThrow(why);
  });
});

test('what happens after an old session was loaded can be explained, and what happened before is refused', () => {
  const session = open(releasedSession(1, 'quiet'));
  expect(() => type(session, 'lab explain web.1')).toThrow('saved by another release');
  type(session, 'lab wait 10s');
  type(session, 'docker service scale -d web=5');
  type(session, 'lab wait 20s');
  expect(type(session, 'lab explain web.5')).toContain('The scheduler puts web.5 on worker3');
  expect(() => type(session, 'lab explain web.1')).toThrow('saved by another release');
});

/** The same session, saved by programs that remembered things in another form: they come up anew. */
function estranged(text: string): string {
  const { content }: { readonly content: SessionContent } = JSON.parse(text);
  return sessionText({ ...content, swarm: { ...content.swarm, memoryForm: 'of another release' } });
}

describe('a workshop in which everything is used', () => {
  const text = releasedSession(formatVersion, 'workshop');

  test.each([
    ['as it was saved', text],
    ['with programs that come up anew', estranged(text)],
  ])('%s', (_, saved) => {
    const session = open(saved);
    const { swarm, story } = session;
    const { world } = swarm;
    expect(story.some(({ text: told }) => told.includes('the clock of worker3 runs at 110 %'))).toBe(true);
    const container = () => [...(swarm.memoryOf('worker1')?.agent?.containers.values() ?? [])];
    const [before] = container();
    swarm.advance(10 * minute);

    // What ran has noticed nothing, its health is looked after, and what it was given is there.
    expect(container()).toMatchObject([
      {
        id: before?.id,
        pid: before?.pid,
        startedAt: before?.startedAt,
        phase: 'running',
        health: { status: 'healthy' },
        files: [{ path: '/run/secrets/password', content: 'swordfish' }],
        lines: [{ text: 'ready' }],
      },
    ]);
    expect(type(session, "docker service ps db --format '{{.Name}} {{.CurrentState}}'")).toBe(
      'db.1 Running 10 minutes ago\n',
    );
    expect(type(session, 'lab volume worker1 data table')).toBe('rows\n');

    // Managers whose disks are locked go on without being asked for the key.
    expect(type(session, 'docker info --format {{.Swarm.LocalNodeState}}')).toBe('active\n');
    expect(type(session, "docker node ls --format '{{.Hostname}} {{.Status}}'").split('\n')).toContain(
      'worker2 Down',
    );

    // Faults in force.
    expect(world.isPaused('worker2')).toBe(true);
    expect(world.isClosed('worker3', '4789/udp')).toBe(true);
    const { lasting } = decodeGraph(world.save());
    const host = (name: string) => lasting.hosts.find((each) => each.name === name);
    expect(host('manager2')?.disk.syncLatency).toBe(20_000);
    expect(host('worker3')?.clock.ratePpm).toBe(1_100_000);
    expect(lasting.links.find(({ from, to }) => from === 'manager1' && to === 'worker2')).toMatchObject({
      settings: { latency: 50_000 },
    });
  });
});

test('settings without effect are shown as before, and an update of labels replaces no task', () => {
  const session = open(releasedSession(1, 'settings'));
  const shown = (line: string): unknown => JSON.parse(type(session, line));
  expect(shown("docker service inspect told --format '{{json .Spec.TaskTemplate.ContainerSpec}}'")).toEqual({
    Image: 'nginx:1.27@sha256:e8b15be6bbbce063a2f262a0171b9e955788a8c22ace506f6efb8b8c74d15b81',
    Groups: ['staff'],
    Privileges: {
      CredentialSpec: { Config: 'zxgoc3o38r68qkf5tr6465xw6', File: '', Registry: '' },
      SELinuxContext: null,
      NoNewPrivileges: false,
    },
    Init: true,
    TTY: true,
    ReadOnly: true,
    StopGracePeriod: 10_000_000_000,
    Hosts: ['10.0.0.1 a'],
    DNSConfig: { Nameservers: ['1.1.1.1'], Search: ['a.example'], Options: ['ndots:2'] },
    Configs: [{ Runtime: {}, ConfigID: 'zxgoc3o38r68qkf5tr6465xw6', ConfigName: 'spec' }],
    Isolation: 'default',
    Sysctls: { 'net.core.somaxconn': '1024' },
    CapabilityAdd: ['CAP_NET_ADMIN'],
    CapabilityDrop: ['CAP_CHOWN'],
    Ulimits: [{ Name: 'nofile', Hard: 200, Soft: 100 }],
  });
  type(session, 'docker service update -d --label-add a=b told');
  session.swarm.advance(minute);
  expect(type(session, "docker service ps told --format '{{.Name}} {{.DesiredState}}'")).toBe(
    'told.1 Running\ntold.2 Running\n',
  );
});
