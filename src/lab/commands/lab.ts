// Entry point of the `lab` command: parses a command line, runs it and reports errors.

import type { Command } from '../../simulation/docker/command-line/command.ts';
import type { Flag } from '../../simulation/docker/command-line/flag.ts';
import { readFlags } from '../../simulation/docker/command-line/flags.ts';
import { helpText, usageLine } from '../../simulation/docker/command-line/help.ts';
import { parseCommandLine } from '../../simulation/docker/command-line/parse.ts';
import type { Fiber } from '../../simulation/engine/fiber.ts';
import { type ErrorFact, factOf } from '../base/error-fact.ts';
import {
  AssertionFailure,
  MalformedCondition,
  NotTested,
  ScenarioFailure,
  WaitFailure,
} from '../base/failure.ts';
import { splitCommandLine } from '../base/shell-words.ts';
import { type Translation, translationFor } from '../base/translation.ts';
import { meantCommand, nearestWord } from '../base/validate.ts';
import { alignedLines } from '../base/wrap.ts';
import { openCheck } from '../session/checks.ts';
import type { Session } from '../session/session.ts';
import { type Attempt, dockerHost, type Terminal } from '../session/terminal.ts';
import { expect, property, verdicts } from './checks.ts';
import { asHelp, type LabCommand } from './command.ts';
import { faultSchedule } from './fault-schedule.ts';
import { faults } from './faults.ts';
import { image } from './image.ts';
import { readOnlyCommands } from './inspect.ts';
import { load } from './load.ts';
import { measureCommand } from './measure.ts';
import { program } from './program.ts';
import { raceCommands } from './races.ts';
import { raftCommands } from './raft.ts';
import { readOnlyDocker } from './read-only-docker.ts';
import { recordCommand } from './record.ts';
import { restartCommands } from './restarts.ts';
import { say } from './say.ts';
import { setupCommands } from './setup.ts';
import { usageProblemOf } from './usage-problem.ts';
import { wait } from './wait.ts';
import { worlds } from './worlds.ts';

const definitions = [
  ...setupCommands,
  image,
  program,
  wait,
  property,
  measureCommand,
  recordCommand,
  say,
  verdicts,
  load,
  ...faults,
  ...restartCommands,
  ...raceCommands,
  ...raftCommands,
  faultSchedule,
  ...readOnlyCommands,
  ...worlds,
];

/** The union of all commands, with flag and subcommand names as literal types, which type the translated help. */
export type LabDefinition = (typeof definitions)[number];

/** All commands, sorted by name. */
export const labCommands: readonly LabCommand[] = definitions.toSorted((a, b) => (a.name < b.name ? -1 : 1));

const summary = 'Set up the simulated machines, inject faults, advance time and inspect the results';

/** Engine features for help, chosen so that no command or flag is hidden. */
const features = { version: '1.50', experimental: true, swarm: undefined, osType: undefined };

/**
 * Runs `lab ...`.
 * @param words the arguments after `lab`
 * @returns the exit code: 0 on success, 1 on failure, 2 for a usage error, 130 after Ctrl-C
 */
export function* lab(words: readonly string[], session: Session, terminal: Terminal): Fiber<number> {
  const chain: LabCommand[] = [];
  let rest = words;
  for (;;) {
    const [word = ''] = rest;
    const next = (chain.length === 0 ? labCommands : chain.at(-1)?.commands)?.find(
      ({ name }) => name === word,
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
    const wantsHelp = word === '' || word === '--help' || word === 'help' || word === '-h';
    const names = labCommands.map(({ name }) => name);
    const meant =
      command === undefined
        ? (nearestWord(word, [expect.name, property.name]) ?? meantCommand(word, names))
        : undefined;
    const advice = meant === undefined ? `run '${path} --help' for a list` : `did you mean "lab ${meant}"?`;
    if (wantsHelp) terminal.out(labHelp(path, command, translationFor(terminal.screen, terminal.env)));
    else
      terminal.err(`lab: unknown command: ${path} ${word}; ${advice}\n`, (t) =>
        t.labError(path, { kind: 'unknown command', name: word, meant: meant && `lab ${meant}` }),
      );
    // A check that never ran must not let the run pass.
    if (meant === expect.name || meant === property.name) {
      const problem = `"lab ${word}" is no command; did you mean "lab ${meant}"?`;
      terminal.onLabError?.(new MalformedCondition(problem));
      if (terminal.rejectWrite === undefined)
        openCheck(meant, session, terminal).fail('not tested', problem, /* isMalformed */ true);
    }
    return wantsHelp ? 0 : usageError;
  }
  const flags = command.flags ?? [];
  const parsed = parseCommandLine(
    command.takesText ? withTextLast(rest, flags) : rest,
    flags,
    true,
    dockerHost(session, terminal),
  );
  if (parsed.help) {
    terminal.out(labHelp(path, command, translationFor(terminal.screen, terminal.env)));
    return 0;
  }
  const usageProblem = usageProblemOf(command, parsed);
  const isAssertion =
    command === expect || (command === load && rest.some((word) => /^--max-failed\b/.test(word)));
  // Inside `lab wait until`, a failure only means that the wait continues.
  const isChecked = terminal.rejectWrite === undefined;
  const assertion = isAssertion && isChecked ? openCheck(command.name, session, terminal) : undefined;
  if (usageProblem !== undefined) {
    const { message, fact } = usageProblem;
    if (command === property) session.properties.reject(rest.join(' '), message);
    if (command === expect || command === wait) terminal.onLabError?.(new MalformedCondition(message));
    assertion?.fail('not tested', message, /* isMalformed */ true);
    const usage = usageLine(path, asHelp(command));
    terminal.err(`${path}: ${message}\nUsage:  ${usage}\n`, (t) => t.labError(path, fact, usage));
    return usageError;
  }
  try {
    const { args, given } = parsed;
    if (terminal.rejectWrite && !readOnlyCommands.some((each) => each === command)) {
      terminal.rejectWrite(`a condition must be read-only, and \`${path}\` is not`);
      return 1;
    }
    const attempt = terminal.attempt ?? ((line: string) => attemptWithoutShell(line, session, terminal));
    const fiber = command.run({ args, flags: readFlags(flags, given), session, terminal, attempt });
    if (fiber === undefined) return 0;
    yield* fiber;
    assertion?.succeed();
    return terminal.interrupted() ? interrupted : 0;
  } catch (error) {
    if (!(error instanceof ScenarioFailure)) throw error;
    terminal.onLabError?.(error);
    session.errorFact = factOf(error);
    const isUnmetWait = command === wait && error instanceof WaitFailure && isChecked;
    (isUnmetWait ? openCheck(command.name, session, terminal) : assertion)?.fail(
      error instanceof NotTested ? 'not tested' : 'violated',
      isUnmetWait && error.hasTimedOut
        ? `${error.message}. If it needs longer, raise --timeout`
        : error.message,
      /* isMalformed */ command === expect && session.checks.unmetExpectation?.found === undefined,
    );
    const fact = factOf(error) ?? conditionFact(error, rest.join(' '));
    terminal.err(`${path}: ${error.message}\n`, fact && ((t) => t.labError(path, fact)));
    return 1;
  }
}

/** The fact for a malformed or unmet condition. Undefined for any other error. */
function conditionFact(error: ScenarioFailure, condition: string): ErrorFact | undefined {
  if (error instanceof MalformedCondition) return { kind: 'malformed condition', condition };
  const isUnmet = [WaitFailure, AssertionFailure, NotTested].some((type) => error instanceof type);
  return isUnmet && condition !== ''
    ? { kind: 'unmet condition', condition, details: error.message }
    : undefined;
}

/**
 * Moves the text arguments after `--`, so that the parser does not read them as flags. A word such as `--name` stays a
 * flag if it comes before the text, or resembles the name of a flag.
 * @param flags the command's flags, all of which must take a value
 */
function withTextLast(words: readonly string[], flags: readonly Flag[]): readonly string[] {
  const names = flags.map(({ name }) => name);
  const [options, text, rest]: [string[], string[], string[]] = [[], [], [...words]];
  for (let word = rest.shift(); word !== undefined && word !== '--'; word = rest.shift()) {
    const [, name = '', equals] = /^--([a-z]+)(?:(=)|$)/.exec(word) ?? [];
    if (word === '--help' || word === '-h') options.push(word);
    else if (name === '' || (text.length > 0 && nearestWord(name, names) === undefined)) text.push(word);
    // A final flag has no value. Return only that flag, or the parser would take `--` as its value.
    else if (equals === undefined && rest.length === 0) return [word];
    else options.push(word, ...rest.splice(0, equals === undefined ? 1 : 0));
  }
  return [...options, '--', ...text, ...rest];
}

/** Runs a condition where there is no shell. It must be a single `docker` or `lab` command. */
function* attemptWithoutShell(line: string, session: Session, terminal: Terminal): Fiber<Attempt> {
  const [program, ...words] = splitCommandLine(line);
  let stderr = '';
  let rejection: string | undefined;
  const { attempt: _, ...rest } = terminal;
  const quiet: Terminal = {
    ...rest,
    out: () => {},
    err: (text) => {
      stderr += text;
    },
    rejectWrite: (why) => {
      rejection = why;
    },
  };
  let status = 1;
  if (program === 'docker') status = yield* readOnlyDocker(words, dockerHost(session, quiet), quiet);
  else if (program === 'lab') status = yield* lab(words, session, quiet);
  else rejection = `outside swarmlab's shell, a condition must be a docker or lab command, not ${program}`;
  return { status, errorText: rejection ?? stderr.trim(), isFatal: rejection !== undefined };
}

const usageError = 2;
/** Bash's exit code for SIGINT. */
const interrupted = 130;

/** The help text of a command or group, or of `lab` itself if `command` is undefined. */
export function labHelp(path: string, command: LabCommand | undefined, translation?: Translation): string {
  const shown: Command =
    command === undefined
      ? { name: 'lab', short: summary, commands: labCommands.map(asHelp) }
      : asHelp(command);
  if (translation !== undefined) return translation.labHelp(path, shown);
  // `helpText` would print docker's own name and footer for the root command.
  return command === undefined
    ? `Usage:  lab COMMAND\n\n${summary}\n\nCommands:\n${commandList(labCommands)}\nRun 'lab COMMAND --help' for more information on a command.\n`
    : helpText(path, shown, features);
}

function commandList(commands: readonly LabCommand[]): string {
  return alignedLines(commands.map(({ name, short }) => [`  ${name}`, `${short}\n`])).join('');
}
