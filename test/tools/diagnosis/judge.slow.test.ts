// Each rule of the judge rejects a change with which the test passes, and which no other rule rejects.

import { assert, expect, test } from 'vitest';
import { edits, type SpecEdit } from '../../../src/lab/fixes/catalogue.ts';
import { AttemptRunner } from '../../../src/tools/diagnosis/attempts.ts';
import type { RemedyPart } from '../../../src/tools/diagnosis/remedy-part.ts';
import { givenRuns, replayOf } from '../../../src/tools/diagnosis/user-test.ts';
import { checkDefinition } from '../../../src/tools/run/check-test.ts';
import { scriptWorkload } from '../../../src/tools/run/script-workload.ts';
import { inProcessWith } from '../../apps/cli/in-process.ts';
import { unwrapped } from '../report/unwrapped.ts';

const create = 'docker service create -q --name';
const rows = '--mount source=rows,target=/var/lib/postgresql/data -e POSTGRES_PASSWORD=x postgres:17';
const edit = (name: string, ...all: SpecEdit[]): RemedyPart[] =>
  all.map((change, i) => ({
    setting: `${i}`,
    text: '',
    service: { name, change },
  }));

/** The kind of harm for which the changes are rejected, or else the kind of the result. */
async function verdictOn(lines: string[], changes: RemedyPart[], seeds = ['1']) {
  const subject = { workload: scriptWorkload({ file: 'a.sh', text: lines.join('\n') }, () => {}) };
  const checked = await checkDefinition(subject, { seed: '1' });
  assert(checked.broken !== undefined);
  const runner = new AttemptRunner(givenRuns(subject, seeds, undefined, {}), {
    checked,
    failure: checked.broken,
  });
  const result = await runner.run({ changes, replays: [replayOf(subject, '1', 'none')] });
  return result.kind === 'rejected' ? result.harms?.[0]?.kind : result.kind;
}

const pinned = (rest: string, property = 'db.running >= 1 within 1m') => [
  'lab cluster --managers 1 --workers 2',
  `${create} db --constraint node.hostname==worker1 --constraint node.role==worker ${rest}`,
  `lab property '${property}'`,
  "lab crash $(docker service ps db --format '{{.Node}}' | head -n 1); sleep 120",
];
const unpin = edits.removeConstraints('node.hostname==worker1');

test('a task starts without its data', async () => {
  const lines = pinned(rows).with(1, `docker node update --availability pause worker2; ${pinned(rows)[1]}`);
  lines.splice(2, 0, 'docker node update --availability active worker2');
  expect(await verdictOn(lines, edit('db', unpin))).toBe('data left');
  expect(await verdictOn(pinned('nginx'), edit('db', unpin))).toBe('remedy');
});

test('a task leaves the machine of its anonymous volume, where a restart would have stayed', async () => {
  const lines = [...pinned('-e POSTGRES_PASSWORD=x postgres:17'), 'lab repair; sleep 60'];
  lines.splice(2, 0, 'docker node update --availability active worker2');
  lines.splice(1, 0, 'docker node update --availability pause worker2');
  expect(await verdictOn(lines, edit('db', unpin))).toBe('data left');
});

test('a service is placed away from its data from the start, so that the fault misses it', async () => {
  const lines = pinned(rows).with(3, 'lab crash worker1; sleep 120');
  const elsewhere = edit('db', unpin, edits.addConstraints('node.hostname==worker2'));
  expect(await verdictOn(lines, elsewhere)).toBe('data left');
});

test('a volume gains a second writer', async () => {
  const lines = [
    'lab cluster --managers 1 --workers 1',
    `${create} db --replicas 2 --replicas-max-per-node 1 ${rows}`,
    "lab property 'db.running >= 2 within 1m'; lab crash worker1; sleep 120",
  ];
  expect(await verdictOn(lines, edit('db', edits.replicasPerNode(2)))).toBe('second writer');
});

test.each([rows, '-e POSTGRES_PASSWORD=x postgres:17'])(
  'a further replica starts empty: %s',
  async (rest) => {
    const lines = [
      'lab cluster --managers 1 --workers 2',
      `${create} db --constraint node.role==worker --replicas-max-per-node 1 ${rest}`,
      "lab property 'db.running >= 1 within 5s'",
      "lab crash $(docker service ps db --format '{{.Node}}' | head -n 1); sleep 120",
    ];
    expect(await verdictOn(lines, edit('db', edits.replicas(2)))).toBe('further copy');
  },
);

test('a move that the run has without the change too is not its harm', async () => {
  const lines = pinned(`--restart-delay 2m ${rows}`).map((line) =>
    line.replace('hostname==worker1', 'role==worker'),
  );
  expect(await verdictOn([...lines, 'sleep 60'], edit('db', edits.restart({ delay: 1e6 })))).toBe('remedy');
});

test('a further replica only puts off the outage of a service that is not restarted', async () => {
  const lines = [
    'lab cluster --managers 1 --workers 2',
    `${create} web --constraint node.role==worker --restart-condition none nginx`,
    "lab property 'web.running >= 1 within 5s'",
    "lab crash $(docker service ps web --format '{{.Node}}' | head -n 1); sleep 120",
  ];
  expect(await verdictOn(lines, edit('web', edits.replicas(2)))).toBe('missing tasks');
});

test('a replica fits nowhere, even after the repair', async () => {
  const lines = [
    'lab cluster --managers 1 --workers 2',
    'docker service create -d --name web --constraint node.role==worker --replicas-max-per-node 1 nginx; sleep 10',
    "lab property 'web.running >= 1 within 5s'",
    "lab crash $(docker service ps web --format '{{.Node}}' | grep worker | head -n 1); sleep 120",
  ];
  expect(await verdictOn(lines, edit('web', edits.replicas(3)))).toBe('missing tasks');
  expect(await verdictOn(lines, edit('web', edits.replicas(2)))).toBe('remedy');
});

test.each([
  ["lab wait 'web.running = 2' --timeout 1m", 'failed'],
  ["lab wait 'web.running = 2' --timeout 1m || true", 'failed command'],
])('a wait times out, and so gives a slow program its time: %s', async (wait, verdict) => {
  const lines = [
    'lab cluster --managers 1 --workers 2; lab image web:1 --listens-after 20s',
    'docker service create -d --name web --replicas 2 -p 80:80 web:1',
    wait,
    'lab expect web responds',
  ];
  expect(await verdictOn(lines, edit('web', edits.replicas(1)))).toBe(verdict);
});

test('a check holds only while a replica is missing', async () => {
  const lines = (comparison: string) => [
    'lab cluster --managers 1 --workers 3',
    `${create} web --replicas 3 nginx`,
    "lab crash $(docker service ps web --format '{{.Node}}' | grep worker | head -n 1); sleep 10",
    `lab expect 'web.running ${comparison} 3'`,
  ];
  expect(await verdictOn(lines('='), edit('web', edits.replicas(4)))).toBe('passing check');
  expect(await verdictOn(lines('>='), edit('web', edits.replicas(4)))).toBe('remedy');
});

test('data is also judged in the runs of a test that have not failed', async () => {
  const lines = [
    'lab cluster --managers 1 --workers 2',
    'docker node update --availability pause worker2',
    `${create} db --constraint node.hostname==worker1 --constraint node.role==worker ${rows}`,
    'docker node update --availability active worker2',
    `${create} web --restart-condition none --constraint node.hostname==worker2 nginx`,
    "lab property 'web.running >= 1 within 30s'",
    'if [ "$(lab seed)" = 1 ]; then lab kill web worker2; sleep 20; docker node update --availability pause worker2; else lab crash worker1; fi; sleep 120',
  ];
  const changes = [...edit('web', edits.restart({ condition: 'any' })), ...edit('db', unpin)];
  expect(await verdictOn(lines, changes)).toBe('remedy');
  expect(await verdictOn(lines, changes, ['1', '2'])).toBe('data left');
});

test('an update finds no room, although a rollback ends it before the end of the test', async () => {
  const lines = [
    'lab cluster --managers 1 --workers 1; lab image web:2 --start 30s',
    `${create} web --replicas 2 --rollback-order start-first web:1`,
    "lab property 'web.running >= 2 within 10s'",
    'docker service update -d --image web:2 web; sleep 20; docker service rollback -d web; sleep 60',
  ];
  const startFirst = edits.update({ order: 'start-first' });
  expect(await verdictOn(lines, edit('web', startFirst, edits.replicasPerNode(1)))).toBe('failed command');
  expect(await verdictOn(lines, edit('web', startFirst))).toBe('remedy');
});

test('a second writer counts although it starts only after the end of the run', async () => {
  const lines = [
    'set -e; lab cluster --managers 1 --workers 2',
    `${create} db --replicas 2 --replicas-max-per-node 1 --constraint node.role==worker ${rows}`,
    'lab crash worker2; until docker node ls | grep -q Down; do sleep 1; done; sleep 1',
    'test -z "$(docker service ps db | grep "no suitable node")"',
  ];
  expect(await verdictOn(lines, edit('db', edits.replicasPerNode(2)))).toBe('second writer');
});

test('a pinned database is no second writer, although its machine returns with the old task', async () => {
  const lines = [
    'lab cluster --managers 1 --workers 2; lab image postgres:17 --stop 8s',
    'docker node update --availability pause worker2',
    `${create} db --constraint node.role==worker --restart-delay 1s ${rows}`,
    "docker node update --availability active worker2; lab property 'db keeps its data'",
    'lab isolate worker1; sleep 60; lab repair; sleep 120',
  ];
  expect(await verdictOn(lines, edit('db', edits.addConstraints('node.hostname==worker1')))).toBe('remedy');
});

// This fix has held on real engines (the system p3 of the conformance suite `campaigns`).
test('a container that a fault has ended is no sign of a crash loop', async () => {
  const flags = '--fault-kinds daemon-restart,kill --seeds 1..3 --processes 1'.split(' ');
  const file = 'test/conformance/real-swarm/campaigns/systems/p3-global.sh';
  const { out, err } = await inProcessWith('fix')(['campaign', file, ...flags]);
  expect(unwrapped(out + err)).toMatch(/ fix Shorten the restart delay.* Tested in the same campaign/);
});
