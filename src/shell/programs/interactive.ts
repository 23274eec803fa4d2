// Programs of the interactive shell: `help`, which lists commands by task, and `clear`.

import { noColour } from '../../base/screen.ts';
import { wrapped } from '../../base/wrap.ts';
import type { Call, Program } from '../../bash/shell.ts';
import { runWords } from '../../bash/simple-command.ts';
import type { Fiber } from '../../engine/fiber.ts';

/** Common tasks, each with an example command. The commands work as written, in this order. */
export const helpExamples: readonly (readonly [task: string, line: string])[] = [
  ['list the nodes', 'docker node ls'],
  ['run a service', 'docker service create --name web -p 80:80 nginx'],
  ['list its tasks', 'docker service ps web'],
  ['send it a request', 'curl worker1'],
  ['add replicas', 'docker service scale web=3'],
  ['roll out a new version', 'docker service update --image nginx:1.28 web'],
  ['roll it back', 'docker service rollback web'],
  ['drain a node', 'docker node update --availability drain worker1'],
  ['power off a node', 'lab crash manager1'],
  ['wait for a new leader', 'lab wait leader'],
  ['ask another manager', 'docker --context manager2 node ls'],
  ['show the actual state', 'lab status'],
  ['show the event log', 'lab story'],
  ['explain a task', 'lab explain web.1'],
  ['power the node on', 'lab restart manager1'],
  ['make an image fail', 'lab image nginx:bad --exit 1'],
  ['advance time', 'sleep 1m'],
  ['watch for changes', 'watch docker service ls'],
  ['save this world', 'lab save mine.json'],
  ['load it again', 'lab load-world mine.json'],
];

const footer =
  'This is bash, with pipes and loops. See `docker --help` and `lab --help` for all commands, or `help docker service` for one. Ctrl-C stops a command, `exit` quits.';

/** `help`, or `help docker service` for the help of a command. */
const help: Program = function* ({ args, output, shell }) {
  if (args.length > 0) return yield* runWords(shell, [...args, '--help'], true);
  const { paint = noColour, columns = () => Number.POSITIVE_INFINITY } = output.screen ?? {};
  const width = Math.max(...helpExamples.map(([task]) => task.length));
  const lines = helpExamples.map(([task, line]) => `${task.padEnd(width)}  ${paint('cyan', line)}`);
  yield* output.write(`${wrapped([...lines, footer].join('\n'), columns())}\n`);
  return 0;
};

function* clear({ output }: Call): Fiber<number> {
  if (output.screen !== undefined) yield* output.write('\u001b[H\u001b[2J\u001b[3J');
  return 0;
}

export const interactivePrograms: readonly (readonly [string, Program])[] = [
  ['help', help],
  ['clear', clear],
];
