// Standard input, Ctrl-C and Ctrl-D on their way from a shell to a process in a container.

import { describe, expect, test } from 'vitest';
import { Session } from '../../../src/lab/session/session.ts';
import { InteractiveShell } from '../../../src/lab/shell/shell-loop.ts';
import { Terminals } from '../../../src/lab/shell/terminals.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import { play } from '../../../src/tools/run/plan.ts';
import { FakeConsole } from './fake-console.ts';
import { runWith } from './run.ts';

const beginning = { seed: '1', cluster: { managers: 1, workers: 0 }, fresh: false };
const startBox = 'docker pull -q alpine > log; docker run -d --name box alpine sleep 1d > log';

describe('in a script', () => {
  test.each([
    ['a pipe', 'echo piped | docker exec -i box cat', 'piped\n'],
    ['a here-document', 'docker exec -i box sh <<EOF\necho one\nexit 3\nEOF\necho $?', 'one\n3\n'],
    ['a pipe into docker run', 'echo piped | docker run -i --rm alpine cat -', 'piped\n'],
    ['an endless pipe', 'yes | docker exec -i box head -n 2', 'y\ny\n'],
    [
      'input that arrives over time',
      '{ echo a; sleep 7; echo b; } | docker exec -i box cat | while read x; do echo $x $((SECONDS - start)); done',
      'a 0\nb 7\n',
    ],
    ['variables from stdin', "echo A=b | docker exec --env-file /dev/stdin box sh -c 'echo $A'", 'b\n'],
    [
      'a folder of the machine',
      'mkdir data; docker run --mount type=bind,src=./data,dst=/d alpine echo ok',
      'ok\n',
    ],
    [
      'a flag that is not simulated',
      'docker run --gpus all alpine || echo $?',
      "docker: --gpus is not simulated: run the command without it\n\nRun 'docker run --help' for more information\n125\n",
    ],
    ['no input without -i', 'echo left | { docker exec box cat; cat; }', 'left\n'],
    ['separate streams', 'docker exec box sh -c "echo out; echo err >&2" 2> log', 'out\n'],
    [
      'one stream with CR LF for -t',
      'docker exec -t box sh -c "echo out; echo err >&2" 2> log',
      'out\r\nerr\r\n',
    ],
    ['no terminal for -it', 'docker exec -it box sh || echo $?', 'the input device is not a TTY\n1\n'],
    [
      'a reader that exits',
      'docker exec box sh -c "while true; do echo y; sleep 1; done" | head -n 1',
      'y\n',
    ],
    [
      'a container that is killed',
      '{ sleep 1; docker kill box > log; } & docker exec box sleep 9 || echo $?',
      '137\n',
    ],
    [
      'an engine that goes down',
      '{ sleep 1; lab crash manager1 > log; sleep 1; } & docker exec box sleep 9 || echo $?',
      '255\n',
    ],
  ])('%s', async (_, script, output) => {
    const setup = `lab cluster --managers 1 --workers 0 > log; ${startBox}; start=$SECONDS`;
    expect((await runWith(`${setup}\n${script}\n`)).all).toBe(output);
  });
});

describe('at a terminal', () => {
  /** Types lines into the interactive shell, and checks that its plan replays with the same digest. */
  async function type(lines: readonly string[], pausesBeforeInterrupt?: number): Promise<string> {
    const session = new Session(beginning);
    const console = new FakeConsole([startBox, ...lines], pausesBeforeInterrupt);
    await new InteractiveShell({ session, console, rate: 60, fill: () => {}, wall: console }).run();
    const replay = new Session(beginning);
    await play(session.plan, replay, new Terminals({ session: replay, print: () => {} }));
    expect(replay.swarm.world.digest).toEqual(session.swarm.world.digest);
    return console.seen.replace(/^.*\n|\r|\d\d:\d\d\.\d{3} manager1:~/g, '');
  }

  test('typed lines go to the container, and time passes while its commands run', async () => {
    expect(await type(['docker exec -it box sh', 'sleep 3; echo slept', 'exit 4', 'echo $?'])).toBe(
      '$ docker exec -it box sh\n/ # sleep 3; echo slept\nslept\n/ # exit 4\n$ echo $?\n4\n$ <end>\n',
    );
  });

  test('Ctrl-C ends the command in the container, or the line at its prompt, and Ctrl-D ends its shell', async () => {
    expect(await type(['docker run -it --rm alpine sh', 'sleep 1d', 'echo $?', '^C', 'echo on'], 50)).toBe(
      '$ docker run -it --rm alpine sh\n/ # sleep 1d\n/ # echo $?\n130\n/ # <dropped>\n/ # echo on\non\n/ # <end>\n\n$ <end>\n',
    );
  });

  test('Ctrl-C is a SIGINT for docker run, and only ends the client of docker exec', async () => {
    const trapping = `docker run alpine sh -c 'trap "exit 9" INT; while true; do sleep 1; done'`;
    const seen = await type([trapping, 'echo $?', 'docker exec box sleep 1d', 'echo $?'], 50);
    expect(seen.match(/^\d+$/gm)).toEqual(['9', '130']);
  });

  test('what is not simulated fails one command of the shell, and Ctrl-C stops a program that is not', async () => {
    const seen = await type(
      ['docker run -it alpine', 'awk 1', 'echo $?', 'exit', 'docker run -qit nginx'],
      200,
    );
    expect(seen).toMatch(/awk is not simulated\n\/ # echo \$\?\n126\n.*-qit nginx\n\$ <end>\n$/s);
  });

  test('the third Ctrl-C leaves a process that ignores them', async () => {
    const session = new Session(beginning);
    const seen: string[] = [];
    const terminals = new Terminals({ session, print: (_, text) => seen.push(text) });
    const prompts: unknown[] = [];
    for (const line of ['docker run -q alpine sleep 1d', '^C', '^C', '^C']) {
      terminals.type('manager1', line);
      await terminals.advance(session.swarm.world.now + 20 * second, () => true);
      prompts.push(terminals.promptOf('manager1'));
    }
    expect(prompts).toEqual([undefined, undefined, undefined, 'manager1:~$ ']);
    expect(seen.join('')).toContain('\ngot 3 SIGTERM/SIGINTs, forcefully exiting\n');
  });
});
