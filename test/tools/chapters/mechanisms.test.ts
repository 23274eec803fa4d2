// A chapter shows the mechanism that it speaks of.

import { expect, test } from 'vitest';
import { readNarration } from '../../../src/lab/session/plan/read-narration.ts';
import { replayedEntries } from '../../../src/tools/chapters/entries.ts';
import { printed, storyOf } from './story.ts';

function update(flags: string, image = '') {
  const { last } = storyOf(`lab cluster --managers 1 --workers 0
    ${image && `lab image app:2 ${image}`}
    docker service create --name web --replicas 2 --update-delay 8s ${flags} app:1
    lab say Release
    docker service update -d --image app:2 web
    sleep 40`);
  return { last, rows: [...last.matchAll(/\| web\.\d {2}(\S+)/g)].map(([, row = '']) => row) };
}

test.each([
  ['stop-first', /^-+~*\.+#+$/],
  ['start-first', /^-+~*\++#+$/],
])('each slot shows the order %s', (order, row) => {
  expect(update(`--update-order ${order}`).rows).toEqual(Array(2).fill(expect.stringMatching(row)));
});

test.each([
  [1, 2],
  [2, 1],
])('with parallelism %i, two slots are taken at %i moments', (parallelism, moments) => {
  const { rows } = update(`--update-parallelism ${parallelism}`);
  expect(new Set(rows.map((row) => row.lastIndexOf('-'))).size).toBe(moments);
});

test.each([
  ['rollback', /#x\.*-+$/, '^ rollback starts'],
  ['pause', /(#x\.+){3}/, '^ paused'],
])('a failed update shows its %s', (action, row, mark) => {
  const { rows, last } = update(`--update-failure-action ${action}`, '--exit 1 --after 2s');
  expect(rows).toEqual(expect.arrayContaining([expect.stringMatching(row), expect.stringMatching(/^-+$/)]));
  expect(last).toContain(mark);
});

test('the axis of a chart has ticks at their cells, and reaches the end of the update', () => {
  const { last, rows } = update('--update-failure-action rollback', '--exit 1 --after 2s');
  expect(last).toMatch(/\| {8}\+0s {7}\+5s {7}\+10s/);
  const cellAt = (line: RegExp, text: string): number => Math.ceil(2 * Number(line.exec(text)?.[1]));
  expect(rows.map((row) => row.indexOf('x'))).toContain(cellAt(/\+(\S+)s Reported as failed/, last));
  const good = update('--update-delay 1s');
  expect(good.rows[0]?.length).toBeGreaterThan(cellAt(/\+(\S+)s The updater completed/, good.last));
  expect(good.last).toContain('~ still runs');
});

test('a version keeps its symbol, and a slot its row', () => {
  const { chapters } = storyOf(`lab cluster --managers 1 --workers 0
    docker service create -q --name web --replicas 4 app:1; lab say Look
    for change in '--image app:2' --rollback --rollback --force; do docker service update -q $change web; done`);
  const rows = [...(printed(chapters).at(-1) ?? '').matchAll(/\| (web\.\d) +(\S)\S*(\S)$/gm)];
  expect(rows.map(([, slot, first, last]) => `${slot} ${first}${last}`)).toEqual(
    ['-#', '#-', '-#', '#='].flatMap((signs) => [1, 2, 3, 4].map((slot) => `web.${slot} ${signs}`)),
  );
  expect(printed(chapters).at(-1)).toContain('# app:2 (spec 2)   = app:2 (spec 3)');
});

test.each([
  ['crash', /machine +no power/],
  ['isolate', /steps down.*side +A +B +B.*cut off.*Side B has the quorum/s],
])('after `lab %s` of the leader, the election has its votes', (fault, picture) => {
  const { last } = storyOf(`lab cluster --managers 3 --workers 0; lab ${fault} manager1; sleep 60`);
  expect(last).toMatch(/manager\d asks for votes.*2 of 3 votes: manager2, manager3/s);
  expect(last).toMatch(picture);
});

test.each([
  ['lab isolate manager1', 'manager1 steps down: it reaches no majority.'],
  ['lab isolate manager3; sleep 45; lab heal', /manager1 steps down: it learns of the higher term \d/],
])('after `%s`, the leader steps down with its reason', (faults, line) => {
  expect(storyOf(`lab cluster --managers 3 --workers 0; lab say Look; ${faults}; sleep 90`).last).toMatch(
    line,
  );
});

test.each([
  [
    ['a.example/team/mail:1', 'a.example/team/shop:1'],
    ['[mail:1]', '[shop:1]'],
  ],
  [
    ['a.example/team/mail:1', 'b.example/team/mail:1'],
    ['[a.example/team/mail:1]', '[b.example/team/mail:1]'],
  ],
])('a narrow table shows %j as %j', (images, cells) => {
  const { last } = storyOf(`lab cluster --managers 1 --workers 3; lab say Look
    for image in ${images.join(' ')}; do docker service create -q --mode global $image; done`);
  expect(new Set(last.match(/\[\S+\]/g))).toEqual(new Set(cells));
});

test('the attempts of one task on one machine are counted in one line', () => {
  const { last } = storyOf(`lab cluster --managers 1 --workers 0; lab image app:1 --missing; lab say Look
    docker service create -d --name app --restart-max-attempts 3 app:1; sleep 60`);
  expect(last.match(/Rejected.*/g)).toEqual([expect.stringContaining('app.1 on manager1 (4 times)')]);
});

const warning = /\$ docker service create.*\n.*could not be accessed/;

test('a script shows its standard error in order, unless it redirects it', () => {
  const { last } = storyOf(`lab cluster --managers 1 --workers 0; lab image app:1 --private; lab say Look
    echo careful >&2
    docker service create -d --name shown app:1
    docker service create -d --name hidden app:1 2>/dev/null`);
  expect(last).toMatch(new RegExp(`careful\\n.*${warning.source}`));
  expect(last.match(/could not be accessed/g)).toHaveLength(1);
});

test('a typed call shows its warning', () => {
  const { last } = storyOf({
    title: '',
    cluster: { managers: 1 },
    script(lab) {
      lab.say('Look');
      lab.image('app:1', { pull: 'private' });
      lab.docker('service create -d app:1');
    },
  });
  expect(last).toMatch(warning);
});

test('a typed call shows its listing or its refusal, and a discarded entry shows the logs', () => {
  const { chapters } = storyOf({
    title: '',
    cluster: { managers: 3, workers: 0 },
    script(lab) {
      lab.say('Lost', { subject: 'entry' });
      lab.node.ls();
      lab.isolate('manager1');
      lab.rejection(() => lab.config.create('motd', 'hello'));
      lab.wait('30s');
      lab.say('Discarded');
      lab.heal();
      lab.wait('2m');
    },
  });
  expect(printed(chapters)).toEqual([
    expect.stringMatching(
      /node ls.*manager1 +ready +active +Leader.*steps down.*fails: Error.*\(manager1\): docker config create/s,
    ),
    expect.stringMatching(/manager1 discards.*\| log /s),
  ]);
});

test('a script shows errors and shortened output, but not what it captures', () => {
  const { last } = storyOf(`lab say Questions
    id=$(docker node ls -q)
    docker node inspect self
    for i in 1 2 3 4 5; do docker service rm absent || true; done`);
  expect(last).toMatch(/node inspect self.*"ID".*\.\.\. \d+ more lines/s);
  expect(last.match(/fails: .*not found/g)).toHaveLength(2);
  expect(last).not.toContain('node ls');
});

test('of many machines, the busy one is drawn, beside those that its constraint excludes', () => {
  const { last } = storyOf(`lab cluster --managers 1 --workers 12
    docker service create --name cache --constraint node.hostname==worker12 redis:7`);
  expect(last).toMatch(/excluded +\[redis:7\].*Not drawn: 1 machine.*do not meet node.hostname==worker12/s);
});

test('standalone Raft nodes are drawn in place of the swarm', () => {
  const { last, plan } = storyOf({
    title: '',
    cluster: { managers: 1 },
    script: (lab) =>
      void lab.raft([
        { name: 'S1', log: [1, 2], commit: 1 },
        { name: 'S2', log: [1] },
      ]),
  });
  expect(last).toMatch(/S1 +follower +2 +\[1\] +\(2\)/);
  expect(last).not.toContain('manager1');
  expect(readNarration(plan.narration).chapters[0]?.logs).toHaveLength(2);
});

test('an unknown subject is refused', () => {
  expect(() =>
    storyOf({ title: '', cluster: { managers: 1 }, script: (lab) => lab.say('Look', { subject: 'votes' }) }),
  ).toThrow('unknown subject `votes`');
});

test('a chapter of a plan has a summary, also after the plan is read again', () => {
  const { plan } = storyOf(`lab cluster --managers 1 --workers 1
    lab say Start
    docker service create -q --name web nginx
    lab crash worker1
    lab expect 'has quorum'`);
  expect(readNarration(plan.narration).chapters.at(-1)).toMatchObject({
    actions: ['$ docker service create -q --name web nginx', '$ lab crash worker1', 'worker1 loses power.'],
    changes: expect.arrayContaining([expect.stringContaining('web.1')]),
    checks: [{ text: expect.stringContaining('has quorum'), held: true }],
  });
});

const stored = {
  text: '',
  from: 0,
  to: 1,
  actions: ['$ a'],
  changes: ['b'],
  checks: [{ text: 'c', held: true }],
};

test('a stored chapter with a summary in place of entries keeps its lines', () => {
  const { chapters } = readNarration({ title: '', chapters: [stored] });
  expect(chapters.flatMap((chapter) => replayedEntries(chapter, []))).toMatchObject([
    { text: '$ a' },
    { text: 'b' },
    { text: 'c' },
  ]);
});

test.each([
  { entries: [{ what: 'result', at: 0 }] },
  { subjects: [{ kind: 'votes', name: '' }] },
  { logs: [{}] },
])('a chapter with %j is refused', (part) => {
  expect(() => readNarration({ title: '', chapters: [{ ...stored, ...part }] })).toThrow('plan.narration');
});

test.each([
  [
    'a closed port',
    3,
    'lab close-port manager1 2377; sleep 60',
    /steps down.*closed +2377\/tcp.*Quorum: 2 managers/s,
  ],
  ['a manager at another address', 3, 'lab change-address manager3 192.168.99.200', /Quorum: 2 managers/],
  ['a forced cluster', 1, 'docker swarm init --force-new-cluster', /only manager, and keeps the state/],
  ['an update of ports', 1, 'docker service update --publish-rm 80 web', /web\.1 +-~*\.+#+/],
  ['the container of a down node', 1, 'lab isolate worker1; sleep 30', /web 1\/1 +excluded +\[web:1\]/],
  ['stated memory', 1, 'sleep 1', /memory used +1\/\d+ GiB/],
  [
    'the checks of a balancer',
    1,
    'lab balancer front worker1:80; sleep 9; lab crash worker1; sleep 20',
    /s front marks worker1 as down/,
  ],
])('a chapter shows %s', (_, managers, line, shown) => {
  const { last } = storyOf(`lab cluster --managers ${managers} --workers 1; lab image web:1 --memory 1g
docker service create --name web -p 80:80 --constraint node.role==worker web:1; lab say Look; ${line}`);
  expect(last).toMatch(shown);
});

test('a typed write to a volume is listed', () => {
  const { last } = storyOf({
    title: '',
    cluster: { managers: 1 },
    script(lab) {
      lab.volume('manager1', 'data').write('rows', '7');
      lab.wait('1s');
    },
  });
  expect(last).toContain('$ lab volume manager1 data rows 7');
});

test('a pre-vote is named, and a repair without effect is left out', () => {
  const { last } = storyOf({
    title: '',
    cluster: { managers: 3, preVote: true },
    script(lab) {
      lab.say('Look');
      lab.restart('manager1');
      lab.resume('manager1');
      lab.isolate('manager2');
      lab.wait('30s');
    },
  });
  expect(last).toMatch(/Look\s+\+0.0s manager2 is cut off.*manager2 holds a pre-vote/s);
});

test('a new task that exits at once is still drawn beside the old one', () => {
  const { rows } = update('--update-order start-first', '--exit 1 --after 0s');
  expect(rows).toContainEqual(expect.stringMatching(/^-+~*\+x/));
});

test.each([
  ['has not reported to the new leader yet', '', /leads in term(?:(?!no node fits).)*web 4\/4/s],
  [
    'never reports',
    'lab crash worker3',
    /mark worker3 as down\.\s+(\+\S+ )?Tasks of web are pending: no node fits/,
  ],
])('after an election, a task is pending only if no node fits: its node %s', (_, fault, expected) => {
  const { last } = storyOf(`lab cluster --managers 2 --workers 3
    docker service create --name web --replicas 3 --constraint node.hostname==worker3 nginx:1
    lab crash manager2
    docker service scale -d web=4 || true
    sleep 30
    ${fault}
    lab say Return; lab restart manager2; sleep 70`);
  expect(last).toMatch(expected);
  expect(last).not.toMatch(/no node fits.*as down/s);
});
