// The lab command: one line of it, parsed by the tables, run, and what goes wrong told in one sentence.

import { ScenarioFailure } from '../base/failure.ts';
import { lineWords } from '../base/shell-words.ts';
import type { Command } from '../docker/command.ts';
import { readFlags } from '../docker/flags.ts';
import { helpText, usageLine } from '../docker/help.ts';
import { parseCommandLine } from '../docker/parse.ts';
import type { Fiber } from '../engine/fiber.ts';
import type { Session } from '../session/session.ts';
import { type Attempt, dockerHost, type Terminal } from '../session/terminal.ts';
import { expect, property } from './checks.ts';
import { asHelp, type LabCommand } from './command.ts';
import { faults } from './faults.ts';
import { image } from './image.ts';
import { look } from './inspect.ts';
import { load } from './load.ts';
import { dockerLook } from './read-only-docker.ts';
import { stage } from './setup.ts';
import { wait } from './wait.ts';
import { worlds } from './worlds.ts';

/** All commands, in the order of their names. */
export const labCommands: readonly LabCommand[] = [
  ...stage,
  image,
  wait,
  property,
  load,
  ...faults,
  ...look,
  ...worlds,
].sort((a, b) => (a.name < b.name ? -1 : 1));

const summary = 'What happens to the machines, and what somebody sees who looks at them from outside';

/** Every command and flag is shown to everybody. */
const abilities = { version: '1.50', experimental: true, swarm: undefined, osType: undefined };

/** Runs `lab ...`. @param words what follows the word `lab` @returns its exit code: 0, 1 for what cannot be done, 2 for what is no command, 130 for what Ctrl-C ended */
export function* lab(words: readonly string[], session: Session, terminal: Terminal): Fiber<number> {
  const chain: LabCommand[] = [];
  let rest = words;
  for (;;) {
    const [word = ''] = rest;
    const next = (chain.length === 0 ? labCommands : chain.at(-1)?.commands)?.find(
      ({ name, aliases }) => name === word || aliases?.includes(word),
    );
    if (next === undefined) break;
    chain.push(next);
    rest = rest.slice(1);
  }
  const path = ['lab', ...words.slice(0, chain.length)].join(' ');
  const command = chain.at(-1);
  if (command?.run === undefined) {
    const [word = '', ...more] = rest;
    if (word === 'help' && more.length > 0)
      return yield* lab([...words.slice(0, -rest.length), ...more, '--help'], session, terminal);
    const asked = word === '' || word === '--help' || word === 'help' || word === '-h';
    if (asked) terminal.out(labHelp(path, command));
    else terminal.err(`lab: ${word} is no command of ${path}; ${path} --help lists them\n`);
    return asked ? 0 : usageError;
  }
  const flags = command.flags ?? [];
  const parsed = parseCommandLine(rest, flags, true, dockerHost(session, terminal));
  if (parsed.help) {
    terminal.out(labHelp(path, command));
    return 0;
  }
  const wrong = parsed.failure ?? arityFailure(command, parsed.args.length);
  if (wrong !== undefined) {
    // A check that never ran must not let the run pass.
    if (command === property) session.properties.reject(rest.join(' '), wrong);
    if (command === expect && !terminal.onlyLooks) session.failedAssertions.push(`${path}: ${wrong}`);
    terminal.err(`${path}: ${wrong}\nUsage:  ${usageLine(path, asHelp(command))}\n`);
    return usageError;
  }
  try {
    const { args, given } = parsed;
    if (terminal.onlyLooks && !look.includes(command)) {
      terminal.onlyLooks(`a condition may only look, and \`${path}\` does more`);
      return 1;
    }
    const attempt = terminal.attempt ?? ((line: string) => attemptPlainly(line, session, terminal));
    const waits = command.run({ args, flags: readFlags(flags, given), session, terminal, attempt });
    if (waits === undefined) return 0;
    yield* waits;
    return terminal.interrupted() ? interrupted : 0;
  } catch (error) {
    if (!(error instanceof ScenarioFailure)) throw error;
    terminal.err(`${path}: ${error.message}\n`);
    return 1;
  }
}

/** Runs a command line as a condition where there is no shell: one docker or lab command. */
function* attemptPlainly(line: string, session: Session, terminal: Terminal): Fiber<Attempt> {
  const [program, ...words] = lineWords(line);
  let complaint = '';
  let refused: string | undefined;
  const { attempt: _, ...rest } = terminal;
  const quiet: Terminal = {
    ...rest,
    out: () => {},
    err: (text) => {
      complaint += text;
    },
    onlyLooks: (why) => {
      refused = why;
    },
  };
  let status = 1;
  if (program === 'docker') status = yield* dockerLook(words, dockerHost(session, quiet), quiet);
  else if (program === 'lab') status = yield* lab(words, session, quiet);
  else refused = `outside of the lab's shell a condition is a docker or lab command, not ${program}`;
  return { status, complaint: refused ?? complaint.trim(), isHopeless: refused !== undefined };
}

const usageError = 2;
/** As bash counts Ctrl-C. */
const interrupted = 130;

/** The help of a command or a group, or of the lab command itself. */
export function labHelp(path: string, command: LabCommand | undefined): string {
  const shown: Command =
    command === undefined
      ? { name: 'lab', short: summary, commands: labCommands.map(asHelp) }
      : asHelp(command);
  // A help of the root, as docker has one, would speak of docker.
  return command === undefined
    ? `Usage:  lab COMMAND\n\n${summary}\n\nCommands:\n${commandList(labCommands)}\nRun 'lab COMMAND --help' for more information on a command.\n`
    : helpText(path, shown, abilities);
}

function commandList(commands: readonly LabCommand[]): string {
  const width = Math.max(...commands.map(({ name }) => name.length)) + 2;
  return commands.map(({ name, short }) => `  ${name.padEnd(width)}${short}\n`).join('');
}

function arityFailure({ arity }: LabCommand, count: number): string | undefined {
  if (arity === undefined || (count >= arity.min && count <= arity.max)) return undefined;
  const most = count < arity.min ? arity.min : arity.max;
  const bound = count < arity.min ? 'at least' : 'at most';
  return `it takes ${arity.min === arity.max ? '' : `${bound} `}${most} ${most === 1 ? 'argument' : 'arguments'}, not ${count}`;
}
