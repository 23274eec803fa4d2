// Time at the prompt of a terminal. Every session here is also replayed from its plan.

import { expect, test } from 'vitest';
import { Session } from '../../../src/lab/session/session.ts';
import { InteractiveShell } from '../../../src/lab/shell/shell-loop.ts';
import { FakeConsole } from './fake-console.ts';
import { atTerminal } from './student.ts';

const create = 'docker service create -d --name web --replicas 4 nginx';
const replicas = 'docker service ls --format {{.Replicas}}';

test('a detached service starts while the user waits', async () => {
  const { outputs } = await atTerminal([create, replicas, 10, replicas]);
  expect(outputs.slice(1)).toEqual(['0/4\n', '4/4\n']);
});

test('a node that was promoted a while ago can be demoted', async () => {
  const { outputs } = await atTerminal(['docker node promote worker2', 5, 'docker node demote worker2']);
  expect(outputs[1]).toBe('Manager worker2 demoted in the swarm.\n');
});

test('time runs at real speed, except between `pause` and `resume`', async () => {
  const { seconds, outputs } = await atTerminal([7, 'pause', 100, 'resume', 3, 'true']);
  expect(seconds).toBeCloseTo(10, 0);
  expect(outputs[0]).toBe('Time is paused at the prompt; `resume` lets it run.\n');
});

test('a shell can start paused, and its commands still take time', async () => {
  const { seconds } = await atTerminal([100, 'sleep 2', 100, 'true'], { isPaused: true });
  expect(seconds).toBe(2);
});

test('time stops after an hour at one prompt', async () => {
  const options = { cluster: { managers: 1 }, fresh: true, tick: 60_000 };
  const { seconds } = await atTerminal([30 * 3_600, 'true'], options);
  expect(seconds).toBe(3_600);
});

test('no time passes between piped lines', async () => {
  const session = new Session({ seed: '1', cluster: { managers: 1 }, fresh: false });
  const { now } = session.swarm.world;
  const console = new FakeConsole(['true', 'resume', 'true']);
  await new InteractiveShell({ session, console, rate: 60, fill: () => {}, wall: console }).run();
  expect(session.swarm.world.now).toBe(now);
  expect(console.seen).toContain('resume: has an effect only in `swarmlab shell` on a terminal');
});

test('a background job runs at the prompt', async () => {
  const { outputs } = await atTerminal([`{ sleep 2; ${create} > id; echo created; } &`, 15, replicas]);
  expect(outputs[0]).toContain('created\n');
  expect(outputs[1]).toMatch(/^4\/4\n/);
});

test('a line goes to the shell if the program that asked for it has ended', async () => {
  const { outputs } = await atTerminal(['timeout 2 cat', 5, 'echo $?']);
  expect(outputs).toEqual(['', '124\n']);
});

test.each([7, 333])('a session replays exactly, with ticks of %i ms', async (tick) => {
  const { outputs } = await atTerminal(
    [
      ...[create, 1.5, 'while sleep 0.7; do docker node update --label-add a=$RANDOM worker1; done > log &'],
      ...[0.3, 'docker network create -d overlay unused', 1, 'docker network prune', 2.1, 'y'],
      ...['for i in 1 2; do', 1.2, 'docker service scale -d web=$i', 0.4, 'done', 1, '^C'],
      ...['docker run -it alpine sh', 3, 'sleep 1; echo inside', 2, 'exit', 'lab crash worker2', 4, replicas],
    ],
    { tick },
  );
  expect(outputs.join('')).toMatch(/Deleted Networks:\nunused\n.*inside/s);
});
