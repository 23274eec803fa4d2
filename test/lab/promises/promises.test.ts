// Promises of a plan: what breaks each of them, when that is noticed, and what keeps it.

import { describe, expect, test } from 'vitest';
import { readPlan } from '../../../src/lab/plan/read.ts';
import { runPlan } from '../../../src/lab/plan/run.ts';

type Line = readonly [at: string, type: string];

const web = 'docker service create -d --name web -p 80:80 --replicas 3 nginx';
const db = 'docker service create -d --name db --mount source=data,target=/data postgres';

/** @returns why the run failed; empty when it passed */
async function run(promise: string, lines: readonly Line[], until = '1m30s'): Promise<string> {
  const made: Line = ['0s', `lab promise '${promise}'`];
  const typed = [made, ...lines].map(([at, type]) => ({ at, type }));
  const plan = readPlan(JSON.stringify({ swarmlab: 'plan', lines: typed, until }));
  let said = '';
  const { exitCode } = await runPlan(plan, {
    seed: '1',
    out: () => {},
    err: (text) => {
      said += text;
    },
  });
  expect(exitCode).toBe(said === '' ? 0 : 1);
  return said.trimEnd();
}

describe('a number of containers', () => {
  const lines: readonly Line[] = [
    ['5s', web],
    ['30s', 'lab crash manager2'],
  ];

  test('counts from when it first holds, and is broken by the crash at once', async () => {
    expect(await run('web.running >= 3', lines)).toBe(
      'at 00:30.000: the promise "web.running >= 3" is broken: 2 of web run',
    );
    expect(await run('web.running >= 2', lines)).toBe('');
  });

  test('may be too small for as long as the promise says', async () => {
    expect(await run('web.running >= 3 within 5s', lines)).toContain('at 00:35.000: ');
    expect(await run('always web.running >= 3 within 1m', lines)).toBe('');
  });

  test('that never comes is broken in the end', async () => {
    expect(await run('web.running > 3', lines)).toContain('it never was so: 3 of web run');
    expect(await run('wbe.running >= 1', lines)).toContain('it never was so: 0 of wbe run');
  });
});

describe('in the end', () => {
  test('everything is mended first, and what an operator did stays', async () => {
    const broken: readonly Line[] = [
      ['5s', web],
      ['20s', 'lab crash manager1 manager2'],
      ['21s', 'lab pause worker1'],
      ['22s', 'lab partition manager3 worker1,worker2'],
      ['23s', 'lab registry down'],
      ['24s', 'lab close-port manager3 2377'],
      ['25s', 'lab clock worker3 --percent 50'],
      ['26s', 'lab link worker2 worker3 --loss 100'],
    ];
    expect(await run('all back', broken, '40s')).toBe('');
    expect(await run('in the end web.running = 3 within 1s', broken, '40s')).toContain('at 00:41.000: ');
    const drained: readonly Line[] = [
      ['5s', web.replace('nginx', '--constraint node.hostname==worker1 nginx')],
      ['20s', 'docker node update --availability drain worker1'],
    ];
    expect(await run('all back within 1m', drained, '40s')).toContain(
      'broken: web.2 is pending: no suitable node',
    );
  });
});

test('a service answers if somebody outside gets an answer often enough', async () => {
  const lines: readonly Line[] = [
    ['5s', web],
    ['30s', 'docker service scale -d web=0'],
    ['50s', 'docker service scale -d web=3'],
  ];
  expect(await run('web answers', lines)).toMatch(
    /^at 00:4\d\.\d+: the promise "web answers" is broken: curl: \(7\)/,
  );
  expect(await run('web answers within 30s', lines)).toBe('');
  expect(await run('db answers', [['5s', db]])).toContain(
    'db publishes no port, so nobody outside can ask it',
  );
});

test('commands are taken while a majority of the managers runs', async () => {
  const lost: Line = ['10s', 'lab crash manager2 manager3'];
  expect(await run('commands are taken', [['10s', 'lab crash manager1']])).toBe('');
  expect(await run('commands are taken', [lost])).toContain('1 of 3 managers runs, and 2 are needed');
});

test.each([
  ['isolate manager1', 'manager1 leads and reaches 1 of 3 managers, and 2 are needed'],
  ['cut manager1 manager2,manager3', 'manager1 leads and reaches 1 of 3 managers, and 2 are needed'],
  ['cut manager2,manager3 manager1', 'manager1 leads and reaches 1 of 3 managers, and 2 are needed'],
  ['close-port manager1 2377', 'manager1 leads and reaches 1 of 3 managers, and 2 are needed'],
  ['pause manager1', 'manager1 leads and is frozen'],
])('no commands are taken from `lab %s` on, whatever the leader believes', async (fault, why) => {
  const said = await run('commands are taken within 2s', [['10s', `lab ${fault}`]]);
  expect(said).toMatch(/^at 00:12\./);
  expect(said.split('is broken: ')[1]).toBe(why);
});

test('commands are taken while a follower is cut off', async () => {
  expect(await run('commands are taken within 2s', [['10s', 'lab isolate manager3']])).toBe('');
});

test('a service answers while no manager runs', async () => {
  const lines: readonly Line[] = [
    ['5s', web.replace('nginx', '--constraint node.role==worker nginx')],
    ['30s', 'lab crash manager1 manager2 manager3'],
  ];
  expect(await run('web answers', lines)).toBe('');
});

test('data stays behind when a task moves', async () => {
  const moved: Line = [
    '30s',
    "docker node update --availability drain $(docker service ps db --format '{{.Node}}')",
  ];
  expect(await run('db keeps its data', [['5s', db], moved])).toMatch(
    /broken: db\.1 on \w+ has nothing in \/data of what was written there$/,
  );
  expect(
    await run('db keeps its data', [
      ['5s', db],
      ['30s', 'docker service update -d --force db'],
    ]),
  ).toBe('');
  expect(await run('web keeps its data', [['5s', web]])).toContain(
    'no container of web with a volume has run',
  );
});

test('what lab expect knows can be promised, also of a service that comes later', async () => {
  expect(await run('in the end image web nginx:latest', [['5s', web]])).toBe('');
  expect(
    await run('tasks web 3', [
      ['5s', web],
      ['30s', 'docker service scale -d web=2'],
    ]),
  ).toContain('found 2');
});

test('a promise that nobody understands fails the run', async () => {
  expect(await run('web is nice', [['5s', web]])).toMatch(
    /^nothing is promised by "web is nice": say web\.running >= 2, /,
  );
  expect(await run('always', [])).toMatch(/^nothing is promised by "always"/);
  expect(await run('all back within soon', [])).toMatch(/^within DURATION, such as 30s: .*soon/);
});
