// Implements `--stand-in`, which replaces a command that swarmlab does not simulate with the user's own bash.
// Also suggests a stand-in when such a command makes a script fail. An omission is the record of one thing
// that was not simulated: `shell.omit` adds one to the session's list, whose `latestCommand` is the newest.

import { UsageError } from '../../lab/base/failure.ts';
import { startShell } from '../../lab/bash/lifecycle.ts';
import { until } from '../../lab/bash/processes.ts';
import { runScript } from '../../lab/bash/programs.ts';
import type { Shell } from '../../lab/bash/shell.ts';
import type { Place } from '../../lab/bash/status-causes.ts';
import { AbsentKeyboard, Printer, TextInput } from '../../lab/bash/streams.ts';
import { parseScript } from '../../lab/bash/syntax.ts';
import type { NotSimulatedList } from '../../lab/observe/not-simulated.ts';
import { lacksLab } from '../../lab/shell/programs/out-of-scope.ts';
import type { Fiber } from '../../simulation/engine/fiber.ts';
import { splitPair } from '../../simulation/model/labels.ts';
import type { Omission } from '../../simulation/model/not-simulated.ts';
import { quotedForUser } from '../io/user-shell.ts';

/** `$0` in the bash of a stand-in. */
const standInName = '--stand-in';

/** For `@HOST=MACHINE`, `program` is `@HOST` and `script` is the name of the machine. */
interface StandIn {
  readonly program: string;
  /** Words that must all be among the arguments. */
  readonly args: readonly string[];
  readonly script: string;
}

/** A command that has failed because it is not simulated. */
export interface Refusal {
  readonly omission: Omission;
  readonly place: Place | undefined;
  /** The `--stand-in` value to suggest. Absent if none would help, or if it would leave nothing to test. */
  readonly standIn: string | undefined;
  /** Whether the script has tested the exit status, has ignored it, or has ended through `set -e`. */
  readonly effect: 'handled' | 'ignored' | 'fatal';
}

/** Parses `COMMAND`, `COMMAND=BASH` or `@HOST=MACHINE`. @throws UsageError */
export function parseStandIn(text: string): StandIn {
  const [command, script] = splitPair(text);
  const [program = '', ...args] = command.trim().split(/\s+/);
  if (program === '' || program === 'lab')
    throw new UsageError(
      `--stand-in needs a command other than lab, such as git or 'git rev-parse=echo 1a2b3c4'`,
    );
  if (program.startsWith('@') && !/^@[^\s@=]+=[\w.-]+$/.test(text))
    throw new UsageError(`--stand-in ${text}: name a host and a machine, such as @example.com=manager1`);
  const { error } = parseScript(script);
  if (error !== undefined)
    throw new UsageError(`--stand-in ${command}: ${error.message}: correct the bash after =`);
  return { program, args, script };
}

export class StandIns {
  /** The latest refusal that may explain a failure of the script. */
  refusal: Refusal | undefined;
  /** Sorted so that the stand-in with the most arguments matches first. */
  readonly #standIns: readonly StandIn[];
  readonly #list: () => NotSimulatedList;
  /** The programs whose stand-ins run. */
  readonly #running: string[] = [];
  /** The latest omission already blamed on a command, so that an enclosing `sudo` or script is not blamed. */
  #attributed: Omission | undefined;

  constructor(texts: readonly string[], list: () => NotSimulatedList) {
    this.#standIns = texts.map(parseStandIn).sort((a, b) => b.args.length - a.args.length);
    this.#list = list;
  }

  /** The programs that are replaced as a whole, which `command -v` must find. */
  get programs(): readonly string[] {
    return this.#standIns.flatMap(({ program, args }) =>
      args.length === 0 && !/^@|\//.test(program) ? program : [],
    );
  }

  /** The machine that stands in for each host. */
  get hosts(): ReadonlyMap<string, string> {
    const hosts = this.#standIns.filter(({ program }) => program.startsWith('@'));
    return new Map(hosts.map(({ program, script }) => [program.slice(1), script]));
  }

  /** Runs a program, or its stand-in. */
  *run(shell: Shell, words: readonly string[], original: Fiber<number>): Fiber<number> {
    const standIn = this.#standInFor(shell, words);
    const status = yield* this.#watch(
      shell,
      words,
      standIn === undefined ? original : this.#replace(shell, words, standIn),
    );
    // Forget the refusal once a docker command succeeds after the script has handled it. Also forget it after
    // any `lab` command, because a failed assertion needs no further explanation.
    const isPast =
      words[0] === 'lab' || (words[0] === 'docker' && status === 0 && this.refusal?.effect === 'handled');
    if (isPast && !shell.isInTrap) this.refusal = undefined;
    return status;
  }

  /** Runs a builtin. If `command -v git` fails, the suggested stand-in is for `git`, not for `command`. */
  runBuiltin(shell: Shell, [name = '', ...args]: readonly string[], builtin: Fiber<number>): Fiber<number> {
    const command = name === 'read' ? this.#answering(shell, [name, ...args], builtin) : builtin;
    return this.#watch(shell, ['command', 'type', 'hash'].includes(name) ? args.slice(-1) : [], command);
  }

  /** The stand-in for `read` replaces the keyboard: its output is the answer. */
  *#answering(shell: Shell, words: readonly string[], read: Fiber<number>): Fiber<number> {
    const keyboard = shell.descriptors.get(0);
    if (!(keyboard instanceof AbsentKeyboard)) return yield* read;
    const standIn = this.#standInFor(shell, words);
    if (standIn === undefined) return yield* read;
    const answer: string[] = [];
    const typist = startShell(shell, (inner) => {
      inner.descriptors.set(0, new TextInput(''));
      inner.descriptors.set(1, new Printer((text) => answer.push(text)));
      return this.#replace(inner, words, standIn);
    });
    yield until(() => typist.status !== undefined);
    // The stand-in has recorded an omission, which is not the reason if `read` now fails.
    this.#attributed = this.#list().latestCommand;
    shell.descriptors.set(0, new TextInput(`${answer.join('')}\n`));
    try {
      return yield* read;
    } finally {
      shell.descriptors.set(0, keyboard);
    }
  }

  /** Runs a command, and sets `refusal` if the command fails after it has recorded an omission. */
  *#watch(shell: Shell, words: readonly string[], command: Fiber<number>): Fiber<number> {
    const before = this.#list().latestCommand;
    const status = yield* command;
    const omission = this.#list().latestCommand;
    if (omission === undefined || omission === before || omission === this.#attributed) return status;
    this.#attributed = omission;
    if (status === 0 || shell.isInTrap || this.#hasStandIn(words, omission)) return status;
    const standIn = isAboutHost(words, omission) ? undefined : advisedFor(words, omission);
    this.refusal = { omission, place: shell.place, standIn, effect: effectIn(shell) };
    return status;
  }

  /** Inside a stand-in, its program is not replaced again, so the stand-in can call the original command. */
  #standInFor(shell: Shell, words: readonly string[]): StandIn | undefined {
    const running = shell.place?.file === standInName ? this.#running : [];
    return this.#standIns.find((each) => !running.includes(each.program) && matches(each, words));
  }

  /** If a command fails although it has a stand-in, or its host has one, no stand-in is suggested. */
  #hasStandIn(words: readonly string[], { subject = '' }: Omission): boolean {
    return this.hosts.has(subject) || this.#standIns.some((each) => matches(each, words));
  }

  *#replace(shell: Shell, words: readonly string[], { program, args, script }: StandIn): Fiber<number> {
    shell.omit([program, ...args].join(' '), { what: 'a stand-in ran in its place' });
    this.#running.push(program);
    try {
      return yield* runScript(shell, script, { name: standInName, positional: words.slice(1) });
    } finally {
      this.#running.splice(this.#running.lastIndexOf(program), 1);
    }
  }
}

/** Whether only the remote host is not simulated. A stand-in for all of `ssh` would skip the deployment. */
function isAboutHost([name = '']: readonly string[], { subject }: Omission): boolean {
  return ['ssh', 'scp', 'rsync'].includes(name) && subject !== name;
}

function effectIn({ conditionDepth, options }: Shell): Refusal['effect'] {
  if (conditionDepth > 0) return 'handled';
  return options.has('errexit') ? 'fatal' : 'ignored';
}

/** The programs that also accept a URL without a scheme, as in `curl example.com/ip`. */
const httpClients = ['curl', 'wget'];

function isUrlOf(host: string, word: string, program: string): boolean {
  return (hostOf(word) ?? (httpClients.includes(program) && hostOf(`http://${word}`))) === host;
}

/** Returns only the host of a URL, because the rest may be a secret. */
function hostOf(word: string): string | undefined {
  return /^https?:\/\/(?:[^/]*@)?([^/:?#]+)/.exec(word)?.[1];
}

function matches({ program, args }: StandIn, [name = '', ...given]: readonly string[]): boolean {
  if (name !== program && !name.endsWith(`/${program}`)) return false;
  return args.every((arg) => given.some((word) => word === arg || isUrlOf(arg, word, program)));
}

/** The stand-in to suggest. For docker, openssl and curl it is narrow, so their other uses keep working. */
function advisedFor([name, ...args]: readonly string[], { subject = '' }: Omission): string | undefined {
  if (lacksLab(subject)) return undefined;
  if (name === 'which') return args.at(-1);
  if (name !== undefined && httpClients.includes(name))
    return [name, ...args.flatMap((arg) => hostOf(arg) ?? (isUrlOf(subject, arg, name) ? subject : []))].join(
      ' ',
    );
  if (name !== 'docker' && name !== 'docker-compose' && name !== 'openssl') return name;
  // Subcommands are the lowercase words that do not follow a flag: `compose` and `up` in `compose -p x up`.
  const commands = args.filter((arg, i) => /^[a-z]+$/.test(arg) && !/^-[^=]*$/.test(args[i - 1] ?? ''));
  if (commands.length === 0 || commands[0] === 'stack' || commands[0] === 'service') return undefined;
  // An empty stand-in would not help here. The error messages of these commands suggest a better one.
  if (commands.at(-1) === 'config' || commands[0] === 'login') return undefined;
  return [name, ...commands.slice(0, name === 'docker' && commands[0] !== 'run' ? 2 : 1)].join(' ');
}

/** @param isCertain false if the script has failed later, perhaps for another reason */
export function refusalLines(
  { omission, standIn }: Refusal,
  location: string,
  isCertain: boolean,
): readonly string[] {
  const verdict = isCertain ? 'stopped at' : 'failed after';
  const cause = `${location}: the script ${verdict} something that is not simulated: ${omission.what}`;
  if (standIn === undefined)
    return omission.remedy === undefined ? [cause] : [cause, `To get past it, ${omission.remedy}.`];
  const withOutput = quotedForUser(`${standIn}=echo TEXT`);
  return [
    cause,
    `To get past it, add --stand-in ${quotedForUser(standIn)}, or --stand-in ${withOutput} if the script reads its output.`,
  ];
}
