// Terminals on several machines: output, queueing, Ctrl-C, replacing the world, and independence from the
// steps in which time advances.

import { describe, expect, test } from 'vitest';
import type { Screen } from '../../../src/lab/base/screen.ts';
import { Session } from '../../../src/lab/session/session.ts';
import { Terminals } from '../../../src/lab/shell/terminals.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import { type Stream, Streams } from '../../../src/simulation/sim/random.ts';
import { inFullRun } from '../../support/tiers.ts';

type Typed = readonly [at: number, machine: string, line: string];

interface Ended {
  readonly session: Session;
  readonly terminals: Terminals;
  /** The lines that each machine's terminal has shown. */
  readonly seen: (machine: string) => readonly string[];
}

/**
 * Types lines at their times, in seconds, and runs to the end.
 * @param dice picks random steps in which time advances
 */
async function play(lines: readonly Typed[], end: number, dice?: Stream, screen?: Screen): Promise<Ended> {
  const session = new Session({ seed: '1', cluster: { managers: 3, workers: 2 }, fresh: false });
  const shown = new Map<string, string>();
  const terminals = new Terminals({
    session,
    ...(screen && { screen }),
    print: (machine, text) => shown.set(machine, (shown.get(machine) ?? '') + text),
  });
  const go = async (to: number) => {
    const { world } = session.swarm;
    while (dice !== undefined && world.now < to) {
      // A line may be typed in the middle of a microsecond.
      const left = dice.draw(2_000);
      let events = 0;
      await terminals.advance(Math.min(to, world.now + dice.draw(3 * second)), () => events++ < left);
    }
    if (dice === undefined) expect(await terminals.advance(to, () => true)).toBe(true);
  };
  for (const [at, machine, line] of lines) {
    await go(Math.round(at * second));
    terminals.type(machine, line);
  }
  await go(end * second);
  const seen = (machine: string) => (shown.get(machine) ?? '').trimEnd().split('\n');
  return { session, terminals, seen };
}

test('a machine has a prompt before its first line, and none while a command runs', async () => {
  const { terminals } = await play([[10, 'worker1', 'sleep 5']], 11);
  expect(terminals.promptOf('worker1')).toBeUndefined();
  expect(terminals.promptOf('worker2')).toBe('worker2:~$ ');
  expect(terminals.isBusy).toBe(true);
  await terminals.advance(16 * second, () => true);
  expect(terminals.promptOf('worker1')).toBe('worker1:~$ ');
  expect(terminals.isBusy).toBe(false);
});

test('a line waits only for commands on its own machine', async () => {
  const { seen } = await play(
    [
      [10, 'worker1', 'sleep 5; echo one'],
      [11, 'worker1', 'hostname'],
      [11, 'worker2', 'hostname'],
    ],
    20,
  );
  expect(seen('worker1')).toEqual([
    '00:10.000 worker1:~$ sleep 5; echo one',
    'one',
    '00:15.000 worker1:~$ hostname',
    'worker1',
  ]);
  expect(seen('worker2')).toEqual(['00:11.000 worker2:~$ hostname', 'worker2']);
});

test('a command can span lines, and a program can read lines', async () => {
  const lines = ['for i in 1 2; do', 'echo $i; done', 'read x; echo "<$x>"', 'a line'];
  const { seen } = await play([[10, 'manager2', lines.join('\n')]], 11);
  expect(seen('manager2')).toEqual([
    '00:10.000 manager2:~$ for i in 1 2; do',
    '> echo $i; done',
    '1',
    '2',
    '00:10.000 manager2:~$ read x; echo "<$x>"',
    'a line',
    '<a line>',
  ]);
});

describe('Ctrl-C', () => {
  test('ends only the command on its machine, and discards the queued lines', async () => {
    const { seen } = await play(
      [
        [10, 'worker1', 'sleep 5; echo one'],
        [10, 'worker2', 'sleep 5; echo two'],
        [11, 'worker1', 'echo later'],
        [12, 'worker1', '^C'],
        [12, 'worker1', 'echo $?'],
      ],
      20,
    );
    expect(seen('worker1')).toEqual([
      '00:10.000 worker1:~$ sleep 5; echo one',
      '^C',
      '00:12.000 worker1:~$ echo $?',
      '130',
    ]);
    expect(seen('worker2')).toEqual(['00:10.000 worker2:~$ sleep 5; echo two', 'two']);
  });

  test('lets docker exit gracefully', async () => {
    const { seen } = await play(
      [
        [10, 'manager1', 'docker service create --name web --replicas 2 nosuch:1'],
        [12, 'manager1', '^C'],
      ],
      20,
    );
    expect(seen('manager1').join('\n')).toContain('Operation continuing in background.');
  });

  test('discards an incomplete command', async () => {
    const { seen } = await play([[10, 'worker1', "echo 'a\n^C\necho b\n^C"]], 11);
    expect(seen('worker1')).toEqual([
      "00:10.000 worker1:~$ echo 'a",
      '> ^C',
      '00:10.000 worker1:~$ echo b',
      'b',
      '00:10.000 worker1:~$ ^C',
    ]);
  });
});

test('a loop in which no time passes is stopped', inFullRun, async () => {
  const { seen } = await play(
    [
      [10, 'worker1', "trap '' INT; while :; do :; done"],
      [10, 'worker1', 'echo on'],
    ],
    11,
  );
  expect(seen('worker1').join('\n')).toMatch(
    /no virtual time passed; a loop that waits needs a `sleep`[\s\S]*\non$/,
  );
});

test('Ctrl-D ends the input of a program, and the login shell', async () => {
  const { seen } = await play(
    [[10, 'worker1', 'cat > notes\na note\n^D\nwc notes\na=1\n^D\necho "<$a>"']],
    12,
  );
  expect(seen('worker1').slice(1)).toEqual([
    'a note',
    '^D',
    '00:10.000 worker1:~$ wc notes',
    expect.stringMatching(/^ *1 +2 +7 notes$/),
    '00:10.000 worker1:~$ a=1',
    '00:10.000 worker1:~$ ^D',
    '00:10.000 worker1:~$ echo "<$a>"',
    '<>',
  ]);
});

test('a line after exit starts a new login shell', async () => {
  const { seen } = await play(
    [
      [10, 'worker1', 'a=1; exit'],
      [11, 'worker1', 'echo "<$a>"'],
    ],
    12,
  );
  expect(seen('worker1').at(-1)).toBe('<>');
});

test('a machine that lost its power keeps its terminal', async () => {
  const { seen } = await play(
    [
      [10, 'manager1', 'lab crash worker1'],
      [11, 'worker1', 'docker ps; hostname'],
    ],
    12,
  );
  expect(seen('worker1').slice(1)).toEqual([
    expect.stringMatching(/^Cannot connect to the Docker daemon/),
    'worker1',
  ]);
});

test('terminals continue in another world if their machines exist', async () => {
  const { seen, terminals, session } = await play(
    [
      [10, 'manager1', 'a=1'],
      [10, 'worker2', 'sleep 100; echo never'],
      [11, 'worker1', 'sleep 100; echo gone'],
      [12, 'manager1', 'lab cluster --managers 1 --workers 1; docker node ls -q | wc -l'],
      [20, 'manager1', 'echo $a'],
    ],
    200,
  );
  expect(seen('manager1').slice(2)).toEqual(['2', '00:20.000 manager1:~$ echo $a', '1']);
  expect(seen('worker1').slice(1)).toEqual(['gone']);
  expect(seen('worker2').slice(1)).toEqual([]);
  expect(() => terminals.type('worker2', 'ls')).toThrow('there is no machine worker2');
  expect(session.swarm.machines).toHaveLength(2);
});

const busy: readonly Typed[] = [
  [8, 'manager1', 'docker service create -d --name web --replicas 4 nginx'],
  [8, 'worker1', 'while sleep 0.7; do docker ps -q | wc -l; done'],
  [9.5, 'manager2', "docker service ls | grep web | awk '{ print $4, rand() }' > seen; cat seen"],
  [9.5, 'manager3', 'for i in 1 2 3; do docker service scale -d web=$i & lab wait 400ms; done; wait'],
  [10.123457, 'manager1', 'lab wait converged && lab crash worker2'],
  [12, 'worker1', '^C'],
  [12, 'worker1', 'echo $RANDOM; docker pull redis'],
  [13, 'worker2', 'docker ps'],
  [14, 'manager1', 'docker service update --image nginx:2 web'],
  [15, 'manager1', '^C'],
  [15, 'manager2', 'docker service ps web'],
];

test('a run does not depend on the steps in which time advances', async () => {
  const once = await play(busy, 20);
  const dice = new Streams('steps', () => {}).stream('steps');
  for (let run = 0; run < 6; run++) {
    const again = await play(busy, 20, dice);
    await again.terminals.advance(20 * second, () => true);
    for (const { name } of once.session.swarm.machines) expect(again.seen(name)).toEqual(once.seen(name));
    expect(again.session.swarm.world.digest).toBe(once.session.swarm.world.digest);
  }
});

test('a run does not depend on the screen', async () => {
  const lines = busy.slice(0, 4);
  const plain = await play(lines, 20);
  const screen = { columns: () => 100, rows: () => 20, paint: (_colour: unknown, text: string) => text };
  const drawn = await play(lines, 20, undefined, screen);
  expect(drawn.session.swarm.world.digest).toBe(plain.session.swarm.world.digest);
});

test('a line that is typed amid the events of a microsecond waits for all of them', async () => {
  const idle = await play([], 5);
  const events: number[] = [];
  idle.session.swarm.watch({ event: ({ at }) => events.push(at) });
  await idle.terminals.advance(10 * second, () => true);
  const moment = events.find((at, i) => events[i + 2] === at) ?? 0;
  expect(moment).toBeGreaterThan(5 * second);
  const worlds = new Set<string | undefined>();
  for (let left = 0; left < 4; left++) {
    const { terminals, seen } = await play([], 5);
    await terminals.advance(moment - 1, () => true);
    let turns = 0;
    await terminals.advance(moment, () => turns++ <= left);
    terminals.type('manager1', 'lab save world; md5sum world');
    await terminals.advance(moment, () => true);
    worlds.add(seen('manager1')[1]);
  }
  expect([...worlds]).toEqual([expect.stringMatching(/^\w{32} /)]);
});
