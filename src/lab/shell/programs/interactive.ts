// Programs of the interactive shell: `help`, which lists commands by task, `clear`, `pause`, `resume`, and
// the shells that `bash` and `su` open at a terminal.

import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { noColour } from '../../base/screen.ts';
import { translationFor } from '../../base/translation.ts';
import { alignedLines, wrapped } from '../../base/wrap.ts';
import { interact } from '../../bash/interact.ts';
import { runShellToExit } from '../../bash/lifecycle.ts';
import { createShell } from '../../bash/programs.ts';
import type { Call, Shell, ShellProgram } from '../../bash/shell.ts';
import { runWords } from '../../bash/simple-command.ts';
import { shellProgram } from '../../bash/tools/launchers.ts';
import { promptTimeText } from '../catalogue/en/prompt.ts';
import type { Typing } from '../program-context.ts';

/** Common tasks, each with an example command. The commands work as written, in this order. */
export const helpExamples = [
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
] as const;

const footer =
  'This is bash, with pipes and loops. See `docker --help` and `lab --help` for all commands, or `help docker service` for one. `pause` stops time at the prompt, and `resume` lets it run. Ctrl-C stops a command, `exit` quits.';

/** `help`, or `help docker service` for the help of a command. */
const help: ShellProgram = function* ({ args, output, shell, env }) {
  if (args.length > 0) return yield* runWords(shell, [...args, '--help'], true);
  const { paint = noColour, columns = () => Number.POSITIVE_INFINITY } = output.screen ?? {};
  const { helpTasks, helpFooter = footer } = translationFor(output.screen, env) ?? {};
  const lines = alignedLines(
    helpExamples.map(([task, line]) => [helpTasks?.[line] ?? task, paint('cyan', line)]),
  );
  yield* output.write(`${wrapped([...lines, helpFooter].join('\n'), columns())}\n`);
  return 0;
};

function* clear({ output }: Call): Fiber<number> {
  if (output.screen !== undefined) yield* output.write('\u001b[H\u001b[2J\u001b[3J');
  return 0;
}

/** `pause` and `resume`. They succeed where they have no effect, because a plan may contain them. */
function clockProgram(name: 'pause' | 'resume', { promptClock }: Typing): ShellProgram {
  return function* ({ args, output, errors }) {
    if (args.length > 0) {
      errors.print(
        `${name}: takes no arguments and applies to time; for a machine, use \`lab ${name} NODE\`\n`,
      );
      return 2;
    }
    if (promptClock === undefined) {
      errors.print(`${name}: has an effect only in \`swarmlab shell\` on a terminal\n`);
      return 0;
    }
    promptClock.isPaused = name === 'pause';
    yield* output.write(`${promptTimeText(promptClock.isPaused)}\n`);
    return 0;
  };
}

/** Prompts for commands in a new shell on a machine, until `exit`. */
export function* runInnerShell(
  { keyboard, promptOf }: Typing,
  outer: Shell,
  { host, cwd, env }: Pick<Shell, 'host' | 'cwd'> & Pick<Call, 'env'>,
): Fiber<number> {
  const { system, proc } = outer;
  const shell = createShell(system, proc, { name: 'bash', host, cwd, env, isInteractive: true });
  shell.descriptors = outer.descriptors.copy();
  return yield* runShellToExit(shell, () => interact(shell, keyboard, promptOf));
}

/** Without a script, a shell at a terminal prompts. `sudo -i` starts one. */
function promptingShell(name: string, typing: Typing): ShellProgram {
  const runScript = shellProgram(name);
  return (call) =>
    call.input.isTerminal && call.args.every((arg) => /^-[il]+$|^--login$/.test(arg))
      ? runInnerShell(typing, call.shell, { host: call.shell.host, cwd: call.shell.cwd, env: call.env })
      : runScript(call);
}

export function interactivePrograms(typing: Typing): readonly (readonly [string, ShellProgram])[] {
  /** Every user is root, so only `-c COMMAND` matters. */
  const su: ShellProgram = (call) => {
    const at = call.args.findIndex((arg) => /^-l?c$|^--command$/.test(arg));
    return promptingShell('bash', typing)({ ...call, args: at < 0 ? [] : ['-c', call.args[at + 1] ?? ''] });
  };
  return [
    ...['bash', 'sh'].map((name) => [name, promptingShell(name, typing)] as const),
    ['su', su],
    ['help', help],
    ['clear', clear],
    ['pause', clockProgram('pause', typing)],
    ['resume', clockProgram('resume', typing)],
  ];
}
