// The interactive shell, driven by a fake console: output, state between lines, and Ctrl-C.

import { describe, expect, test } from 'vitest';
import type { FileTree } from '../../../src/lab/bash/files.ts';
import { Session } from '../../../src/lab/session/session.ts';
import { helpExamples } from '../../../src/lab/shell/programs/interactive.ts';
import { InteractiveShell } from '../../../src/lab/shell/shell-loop.ts';
import { FakeConsole } from './fake-console.ts';

interface Typed {
  readonly rate?: number;
  /** The number of 5 ms pauses before Ctrl-C. */
  readonly patience?: number;
}

async function type(lines: readonly string[], { rate = 60, patience }: Typed = {}) {
  const session = new Session({ seed: '1', cluster: { managers: 1, workers: 2 }, fresh: false });
  const console = new FakeConsole(lines, patience);
  const fill = (files: FileTree) => files.write('/lab/notes.txt', 'a note\n');
  const exitCode = await new InteractiveShell({ session, console, rate, fill, wall: console }).run();
  // Remove the prompt's time, which these tests do not check.
  const seen = console.seen.replace(/^(?:\d+:)?\d\d:\d\d\.\d{3} /gm, '').split('\n');
  return { session, exitCode, seen };
}

const prompt = 'manager1:~$ ';
const end = `${prompt}<end>`;

describe('a line', () => {
  test.each([
    [['echo one; echo two'], ['one', 'two']],
    [['cat notes.txt'], ['a note']],
    [['nosuch'], ['bash: nosuch: command not found']],
    [[')'], ["bash: syntax error near unexpected token `)'"]],
    [['docker node ls --format "{{.Hostname}}" | grep worker'], ['worker1', 'worker2']],
    [['lab expect leader worker1 2> /dev/null || echo no'], ['no']],
    [['cat nosuch | wc -l'], ['cat: nosuch: No such file or directory', '0']],
    [['history'], ['    1  older', '    2  newer']],
    [['history 1'], ['    2  newer']],
  ])('%s', async (lines, printed) => {
    const { seen, session } = await type(lines);
    expect(seen).toEqual([`${prompt}${lines[0]}`, ...printed, end, '']);
    expect(session.swarm.world.isUp('manager1')).toBe(true);
  });

  test.each([
    [
      ['for i in 1 2; do', 'echo $i', 'done'],
      ['1', '2'],
    ],
    [['cat <<E', 'a $HOSTNAME', 'E'], ['a manager1']],
    [
      ['cat <<E | tr a-z A-Z; echo end', 'hello', 'E'],
      ['HELLO', 'end'],
    ],
    [
      ["echo 'a", "b'"],
      ['a', 'b'],
    ],
    [['echo a \\', 'b'], ['a b']],
    [['echo aa |', 'tr a b'], ['bb']],
    [['true &&', 'echo yes'], ['yes']],
    [['if true', 'then echo yes', 'fi'], ['yes']],
    [['docker node ls -q | while read id; do', 'echo $id', 'done | wc -l'], ['3']],
  ])('of several lines: %s', async (lines, printed) => {
    const { seen } = await type(lines);
    const [first, ...more] = lines;
    expect(seen).toEqual([`${prompt}${first}`, ...more.map((line) => `> ${line}`), ...printed, end, '']);
  });

  test('that is dropped by Ctrl-C, or is never finished', async () => {
    const { seen } = await type(['^C', 'for i in 1 2; do', '^C', 'echo after', "echo 'a"]);
    expect(seen).toEqual([
      `${prompt}<dropped>`,
      `${prompt}for i in 1 2; do`,
      '> <dropped>',
      `${prompt}echo after`,
      'after',
      `${prompt}echo 'a`,
      '> <end>',
      expect.stringMatching(/^bash: .*unexpected EOF|^bash: .*[Uu]nterminated/),
      end,
      '',
    ]);
  });
});

test('variables, functions, the directory and the status persist between lines', async () => {
  const { seen, exitCode } = await type([
    'x=1',
    'f() { echo "f $1 $x"; }',
    'f a',
    'mkdir sub; cd sub',
    'pwd',
    'false',
    'echo $?',
    'echo $?',
    '(exit 7)',
  ]);
  expect(seen.filter((line) => !line.includes('$ '))).toEqual(['f a 1', '/lab/sub', '1', '0', '']);
  expect(seen).toContain('manager1:~/sub$ pwd');
  expect(exitCode, 'the end of input ends with the status of the last line').toBe(7);
});

test('the output of the last line is shown before the shell exits', async () => {
  const { seen, exitCode } = await type(['{ echo bye; exit 3; }']);
  expect(seen).toEqual([`${prompt}{ echo bye; exit 3; }`, 'bye', '']);
  expect(exitCode).toBe(3);
});

test.each([
  ['exit 3', 3],
  ['false; exit', 1],
  ['true', 0],
])('%s ends with %i', async (line, status) => {
  const { exitCode } = await type([line]);
  expect(exitCode).toBe(status);
});

describe('ssh', () => {
  test('without a command is a shell at another machine, until exit', async () => {
    const { seen, exitCode } = await type([
      'ssh worker1',
      'docker info -f {{.Name}}',
      'ssh root@worker2',
      'hostname',
      'exit',
      'hostname',
      'exit',
      'exit 4',
    ]);
    expect(seen).toEqual([
      'manager1:~$ ssh worker1',
      'worker1:~$ docker info -f {{.Name}}',
      'worker1',
      'worker1:~$ ssh root@worker2',
      'worker2:~$ hostname',
      'worker2',
      'worker2:~$ exit',
      'Connection to worker2 closed.',
      'worker1:~$ hostname',
      'worker1',
      'worker1:~$ exit',
      'Connection to worker1 closed.',
      'manager1:~$ exit 4',
      '',
    ]);
    expect(exitCode).toBe(4);
  });

  test('to a machine that does not exist, or is off', async () => {
    const { seen } = await type(['lab crash worker1', 'ssh worker1', 'ssh nosuch', 'ssh worker2 hostname']);
    expect(seen.slice(1)).toEqual([
      `${prompt}ssh worker1`,
      'ssh: connect to host worker1 port 22: No route to host',
      `${prompt}ssh nosuch`,
      'ssh: Could not resolve hostname nosuch: Name or service not known',
      `${prompt}ssh worker2 hostname`,
      'worker2',
      end,
      '',
    ]);
  });
});

describe('time', () => {
  test('advances at the given rate while a command waits', async () => {
    const { session } = await type(['lab wait 1m']);
    expect(session.swarm.world.now).toBeGreaterThan(60_000_000);
    const slow = await type(['lab wait 1h'], { rate: 1, patience: 200 });
    // 200 pauses of 5 ms are a second; Ctrl-C lets another pass at most.
    expect(slow.session.swarm.world.now).toBeLessThan(60_000_000);
  });

  test('advances at full speed', async () => {
    const { session } = await type(['lab wait 1h'], { rate: Number.POSITIVE_INFINITY });
    expect(session.swarm.world.now).toBeGreaterThan(3_600_000_000);
  });
});

describe('Ctrl-C', () => {
  const interrupted = { patience: 10 };

  test.each([
    'lab wait 1h',
    'docker events',
    'sleep 100h',
    'lab wait converged web --timeout 1h',
    'load() { lab load worker1:80 --for 1h; }; load',
  ])('ends %s, and not the shell', async (line) => {
    const { seen } = await type(
      [
        'docker service create -d --name web --constraint node.role==x nginx > id.txt',
        line,
        'echo $?',
        'echo after',
      ],
      interrupted,
    );
    expect(seen.slice(-6)).toEqual([`${prompt}echo $?`, '130', `${prompt}echo after`, 'after', end, '']);
  });

  test('skips the rest of the line too', async () => {
    const { seen, session } = await type(['lab wait 1h; lab crash worker1', 'echo $?'], interrupted);
    expect(session.swarm.world.isUp('worker1')).toBe(true);
    expect(seen.slice(-3)).toEqual(['130', end, '']);
  });

  test('keeps a service that is still converging', async () => {
    const { seen } = await type(
      [
        'docker service create --name web --constraint node.role==x nginx',
        'docker service ls --format "{{.Name}} {{.Replicas}}"',
      ],
      interrupted,
    );
    expect(seen.join('\n')).toContain('Operation continuing in background.');
    expect(seen.slice(-3)).toEqual(['web 0/1', end, '']);
  });

  test('ends a loop, and keeps the variables that it set', async () => {
    const { seen } = await type(
      ['f() { echo "f $x"; }', 'x=1', 'while true; do x=2; sleep 1; done; echo never', 'echo $?', 'f'],
      interrupted,
    );
    expect(seen.slice(-6)).toEqual([`${prompt}echo $?`, '130', `${prompt}f`, 'f 2', end, '']);
    expect(seen).not.toContain('never');
  });
});

test('Ctrl-C ends a busy loop', async () => {
  const { seen } = await type(['while true; do :; done; echo never', 'echo $?'], { patience: 3 });
  expect(seen.slice(-4)).toEqual([`${prompt}echo $?`, '130', end, '']);
});

test('docker prompts, and waits for the answer', async () => {
  const { seen } = await type([
    'docker network create -d overlay unused > id.txt',
    'docker network prune',
    'n',
    'docker network prune',
    'y',
    'docker network ls -q -f name=unused | wc -l',
  ]);
  const question = 'Are you sure you want to continue? [y/N] ';
  expect(seen.filter((line) => line.startsWith(question))).toEqual([`${question}n`, `${question}y`]);
  expect(seen.slice(-3)).toEqual(['0', end, '']);
});

test('the shell continues after the world is replaced', async () => {
  const { seen } = await type(['lab cluster --managers 1 --workers 0', 'docker node ls -q | wc -l']);
  expect(seen.slice(1)).toEqual([`${prompt}docker node ls -q | wc -l`, '1', end, '']);
});

test('the commands in help work in the listed order', async () => {
  const { seen: help } = await type(['help', 'help docker node ls']);
  const lines = helpExamples.map(([, line]) => line);
  for (const line of lines)
    expect(
      help.some((each) => each.endsWith(`  ${line}`)),
      line,
    ).toBe(true);
  expect(help).toContain('Usage:  docker node ls [OPTIONS]');
  const session = new Session({ seed: '1', cluster: { managers: 3, workers: 3 }, fresh: false });
  const typed = lines.flatMap((line) => [line.replace(/^watch /, 'timeout 5s watch '), 'echo "status $?"']);
  const console = new FakeConsole(typed);
  await new InteractiveShell({ session, console, rate: 60, fill: () => {}, wall: console }).run();
  const statuses = console.seen.match(/^status \d+/gm);
  expect(statuses).toEqual(lines.map((line) => (line.startsWith('watch') ? 'status 124' : 'status 0')));
});

test('the event log keeps its names after a world is saved and loaded', async () => {
  const { seen } = await type([
    'docker service create --name web --replicas 2 nginx > id.txt',
    'lab fork here; lab load-world here',
    'lab image nginx:bad --exit 1',
    'docker service update -d --image nginx:bad web > id.txt; lab wait update web paused',
    'lab story --all',
  ]);
  const story = seen.slice(seen.indexOf(`${prompt}lab story --all`) + 1);
  expect(story.join('\n')).toMatch(
    /update status is paused: update paused due to failure or early termination of web\.[12]\n/,
  );
  expect(story.filter((line) => /\b[a-z0-9]{25}\b/.test(line))).toEqual([]);
});
