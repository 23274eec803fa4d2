// A fix never puts data at risk, and a report about data has a fix or says what stands in the way.

import { expect, test } from 'vitest';
import { fixesIn, rowsIn, withFix } from '../../pairs/apply-fix.ts';
import { commandsOnScripts } from '../sweep/commands.ts';

const { run } = commandsOnScripts('fix');
const create = 'docker service create -q --name db';
const rows = '--mount source=rows,target=/var/lib/postgresql/data -e POSTGRES_PASSWORD=x postgres:17';
const crash = "lab crash $(docker service ps db --format '{{.Node}}' | head -n 1)";
const threeManagers =
  'Use 3 managers (--set managers=3), which gives further machines all secrets of the swarm';
const pin = (machine: string) =>
  `pin db to the machine with its data (--set db.constraint-add=node.hostname==${machine}), which keeps db down while ${machine} is`;

const onOnlyManager = (flags: string) => [
  'lab cluster --managers 1 --workers 2',
  `${create} --constraint node.role==manager ${flags}`,
  "lab property 'has quorum within 1m'",
  'lab crash manager1; sleep 120',
];

test('more managers come with a pin for the database that the only manager has held', async () => {
  const lines = onOnlyManager(rows);
  const [fix = ''] = fixesIn((await run(lines)).text);
  expect(fix).toBe(`${threeManagers}, and ${pin('manager1')}. Tested in this run only.`);
  expect((await run([withFix(lines.join('\n'), fix)])).code).toBe(0);
  expect(fixesIn((await run(onOnlyManager('nginx'))).text)).toEqual([
    `${threeManagers}. Tested in this run only.`,
  ]);
});

test('more managers come with a pin, even if the database moves when its only manager returns', async () => {
  const { text } = await run([
    'lab cluster --managers 1 --workers 2',
    'docker node update --availability pause worker1; docker node update --availability pause worker2',
    `${create} --restart-delay 30s ${rows}`,
    'docker node update --availability active worker1; docker node update --availability active worker2',
    'docker service create -q --name load --replicas 3 --constraint node.hostname==manager1 nginx',
    "lab property 'has quorum within 1m'",
    'lab crash manager1; sleep 120',
  ]);
  expect(fixesIn(text).join()).toContain(`${threeManagers}, and ${pin('manager1')}`);
});

test('more managers are not advised either if no pin can hold the data', async () => {
  const { text } = await run(onOnlyManager('--replicas 2 --mount source=files,target=/srv/files app:1'));
  expect([...fixesIn(text), ...rowsIn(text, 'advice')]).toEqual([]);
  expect(rowsIn(text, 'no fix').join()).toMatch(/^db keeps its data in files on manager1, so /);
});

test.each([
  ['--restart-condition none', /^Restart db on any exit.*, and pin db to the machine with its data /],
  // The next crash would start this one empty anyway.
  ['--restart-delay 1m', /^Shorten the restart delay of db \(\S+ \S+\), which makes a crash loop faster\. /],
])('a fix has a pin only if it is what lets the next crash move the task: %s', async (flag, expected) => {
  const { text } = await run([
    'lab cluster --managers 1 --workers 2',
    'docker node update --availability pause worker2',
    `${create} --constraint node.role==worker ${flag} ${rows}`,
    "lab property 'db.running >= 1 within 30s'",
    'lab kill db worker1; sleep 90; docker node update --availability active worker2; sleep 5',
  ]);
  expect(fixesIn(text).join()).toMatch(expected);
});

test.each([
  ['redis:7 redis-server --appendonly yes', []],
  ['redis:7', []],
  [
    'redis:7 redis-server --replicaof main 6379',
    ['Give db 2 replicas (--set db.replicas=2). Tested in this run only.'],
  ],
])('only a server that follows another one gets a second replica: %s', async (image, fixes) => {
  const { text } = await run([
    'lab cluster --managers 1 --workers 2',
    `${create} --constraint node.role==worker ${image}`,
    "lab property 'db.running >= 1 within 5s'",
    `${crash}; sleep 60`,
  ]);
  expect(fixesIn(text)).toEqual(fixes);
  expect(rowsIn(text, 'no fix')).toHaveLength(1 - fixes.length);
});

test('a global database gets no further machine', async () => {
  const { text } = await run([
    'lab cluster --managers 1 --workers 1',
    `${create} --mode global --constraint node.role==worker ${rows}`,
    "lab property 'db.running >= 1 within 1m'; lab crash worker1; sleep 120",
  ]);
  expect(fixesIn(text)).toEqual([]);
  expect(rowsIn(text, 'no fix').join()).toMatch(/^A further replica of db would be a separate database/);
});

test.each([
  [
    rows,
    `lab property 'db.running >= 1 within 1m'; ${crash}`,
    /^A pin to one machine keeps the data of db, but then "db.running >= 1 within 1m" fails\. /,
  ],
  [
    `--replicas 2 --replicas-max-per-node 1 ${rows}`,
    crash,
    /^No constraint holds each replica of db on its own machine\. /,
  ],
  [
    `--constraint node.hostname==worker1 ${rows}`,
    'docker service scale db=0; sleep 20; ssh worker1 "docker container prune -f; docker volume rm rows"; docker service scale db=1',
    /^No setting of db keeps data whose volume is removed\. /,
  ],
])('a report about data says what stands in the way of a fix: %s', async (flags, line, expected) => {
  const { text } = await run([
    'lab cluster --managers 1 --workers 3',
    `${create} --constraint node.role==worker ${flags}`,
    "lab property 'db keeps its data'; sleep 1",
    `${line}; sleep 120`,
  ]);
  expect(rowsIn(text, 'no fix').join()).toMatch(expected);
});

test.each(["lab property 'db keeps its data'; BREAK", "BREAK; lab expect 'db keeps its data'"])(
  'a pin names the machine with the data, although the managers have forgotten its task: %s',
  async (lines) => {
    const { text } = await run([
      'lab cluster --managers 1 --workers 2; lab image postgres:99 --missing',
      `${create} --constraint node.role==worker ${rows}`,
      lines.replace(
        'BREAK',
        'docker service update -d --image postgres:99 db; sleep 68; docker service rollback -q db',
      ),
    ]);
    const [, home] = /stays\s+on\s+(worker\d)/.exec(text) ?? [];
    expect(fixesIn(text).join()).toContain(`--set db.constraint-add=node.hostname==${home})`);
  },
);
