// Programs for whoever types: `help`, which lists commands by what people want to do, and `clear`.

import { unpainted } from '../../base/screen.ts';
import { wrapped } from '../../base/wrap.ts';
import type { Call, Program } from '../../bash/shell.ts';
import { runWords } from '../../bash/simple.ts';
import type { Fiber } from '../../engine/fiber.ts';

/** What people want to do, and a line that does it. Each can be typed as it stands, in this order. */
export const wishes: readonly (readonly [wish: string, line: string])[] = [
  ['see the machines', 'docker node ls'],
  ['run a service', 'docker service create --name web -p 80:80 nginx'],
  ['see where it runs', 'docker service ps web'],
  ['send it a request', 'curl worker1'],
  ['run more copies', 'docker service scale web=3'],
  ['roll out a new version', 'docker service update --image nginx:1.28 web'],
  ['go back to the old one', 'docker service rollback web'],
  ['empty a machine', 'docker node update --availability drain worker1'],
  ['cut the power of one', 'lab crash manager1'],
  ['wait for the next leader', 'lab wait leader'],
  ['ask another manager', 'docker --context manager2 node ls'],
  ['see what really runs', 'lab status'],
  ['hear what has happened', 'lab story'],
  ['ask why', 'lab explain web.1'],
  ['turn the power on again', 'lab restart manager1'],
  ['make an image fail', 'lab image nginx:bad --exit 1'],
  ['let time pass', 'sleep 1m'],
  ['watch things change', 'watch docker service ls'],
  ['keep this world', 'lab save mine.json'],
  ['come back to it', 'lab load-world mine.json'],
];

const more =
  'This is bash, with pipes and loops. All commands: `docker --help`, `lab --help`. Of one: `help docker service`. Ctrl-C stops one, `exit` leaves.';

/** `help`, or `help docker service` for the help of a command. */
const help: Program = function* ({ args, output, shell }) {
  if (args.length > 0) return yield* runWords(shell, [...args, '--help'], true);
  const { paint = unpainted, columns = () => Number.POSITIVE_INFINITY } = output.screen ?? {};
  const width = Math.max(...wishes.map(([wish]) => wish.length));
  const lines = wishes.map(([wish, line]) => `${wish.padEnd(width)}  ${paint('cyan', line)}`);
  yield* output.write(`${wrapped([...lines, more].join('\n'), columns())}\n`);
  return 0;
};

function* clear({ output }: Call): Fiber<number> {
  if (output.screen !== undefined) yield* output.write('\u001b[H\u001b[2J\u001b[3J');
  return 0;
}

export const typistPrograms: readonly (readonly [string, Program])[] = [
  ['help', help],
  ['clear', clear],
];
