// Entry point of the docker CLI: runs one command line against one engine, with the same output and exit code
// as the real client.

import type { Fiber } from '../engine/fiber.ts';
import { firstWithApi, isOlder } from '../model/engine-versions.ts';
import { assert } from '../sim/assert.ts';
import { configFolder, resolveAddress } from './address.ts';
import { type ApiClient, createClient, fetchDaemonFeatures } from './client.ts';
import { needsRelease } from './client-version.ts';
import {
  type Arity,
  type Command,
  flagsOf,
  type Invocation,
  type Plugin,
  subcommand,
} from './command-line/command.ts';
import { type Flags, readFlags } from './command-line/flags.ts';
import { helpText, usageLine } from './command-line/help.ts';
import { allArguments, findCommand, type ParsedArgs, parseCommandLine } from './command-line/parse.ts';
import { CommandFailure, failureText } from './failure.ts';
import { Interrupted, untilInterrupted } from './interrupt.ts';
import { buildx } from './plugins/buildx.ts';
import { compose } from './plugins/compose.ts';
import type { DockerHost } from './process.ts';
import { rootCommand } from './root.ts';

/** The deprecation notice for `-h`. Subcommands print it to stdout, the root command to stderr. */
const shortHelpNote = 'Flag shorthand -h has been deprecated, use --help\n';

/** The exit code for invalid flags. */
const badFlagsExitCode = 125;

/**
 * Runs one docker command.
 * @param args the arguments after `docker`
 * @returns the exit code
 */
export function* docker(args: readonly string[], host: DockerHost): Fiber<number> {
  let printed = '';
  const err = (text: string): void => {
    // Keep the first printed error for `onRemark`. A command with several arguments may print an error for each, and
    // then fail without a message.
    if (printed === '' && text.startsWith('Error')) printed = text;
    host.err(text);
  };
  try {
    return yield* run(args, { ...host, err });
  } catch (error) {
    if (error instanceof Interrupted) return error.exitCode;
    const text = failureText(error);
    if (text !== '') host.err(`${text}\n`);
    if (printed || text) host.onRemark?.({ kind: 'error', text: printed || text });
    return error instanceof CommandFailure ? error.exitCode : 1;
  }
}

function* run(args: readonly string[], host: DockerHost): Fiber<number> {
  const root = rootCommand(configFolder(host.env));
  const global = readGlobal(args, root, host);
  const { flags, words, help } = global;
  const client = createClient(
    resolveAddress(flags, host),
    host.env.get('DOCKER_API_VERSION') || undefined,
    host.release,
  );
  if (words[0] === helpCommand.name) return yield* helpTopic(root, words.slice(1), client, host);
  const plugin = plugins.find(({ name }) => name === words[0]);
  if (plugin !== undefined) return yield* runPlugin(plugin, global, client, host);
  if (isCommand(root, words[0])) return yield* findAndRun(root, global, client, host);
  if (!help && flags.on('version')) {
    host.out(`Docker version ${client.release.version}, build ${client.release.build.client.commit}\n`);
    return 0;
  }
  if (!help && words.length > 0) {
    const hint = "Run 'docker --help' for more information";
    throw new CommandFailure(`docker: unknown command: docker ${words[0]}\n\n${hint}`);
  }
  const print = help ? host.out : host.err;
  print(helpText('docker', root, yield* fetchDaemonFeatures(client), new Set(flags.given)));
  return 0;
}

/** `docker help` is outside the command tree, so help does not list it. */
const helpCommand: Command = { name: 'help', usage: '[command]', short: 'Help about the command' };

const plugins: readonly Plugin[] = [buildx, compose];

function isCommand(root: Command, word = ''): boolean {
  return [helpCommand, ...plugins].some(({ name }) => name === word) || subcommand(root, word) !== undefined;
}

/** The global flags and the remaining arguments. */
interface GlobalArgs {
  readonly flags: Flags;
  readonly words: readonly string[];
  readonly help: ParsedArgs['help'];
}

/** @throws CommandFailure for invalid flags */
function readGlobal(args: readonly string[], root: Command, host: DockerHost): GlobalArgs {
  const known = flagsOf(root);
  const front = parseCommandLine(args, known, false, host);
  const level = readFlags(known, front.given).text('log-level');
  if (!logLevels.includes(level)) throw new CommandFailure(`Unable to parse logging level: ${level}`);
  host.err(shortHelpNote.repeat(front.shortHelps));
  if (front.failure !== undefined) throw flagFailure('docker', root, front.failure);
  if (isCommand(root, front.args[0])) {
    return { flags: readFlags(known, front.given), words: front.args, help: front.help };
  }
  // Without a command, docker also parses the remaining arguments for global flags.
  const rest = parseCommandLine(front.args, known, true, host);
  if (rest.failure !== undefined) throw flagFailure('docker', root, rest.failure);
  host.out(shortHelpNote.repeat(rest.shortHelps));
  const flags = readFlags(known, mergeFlagValues(front.given, rest.given));
  return { flags, words: rest.args, help: front.help || rest.help };
}

function* findAndRun(
  root: Command,
  { flags, words: all, help }: GlobalArgs,
  client: ApiClient,
  host: DockerHost,
): Fiber<number> {
  const { chain, between, words } = findCommand(root, all);
  const { failure, help: helpRequested, shortHelps } = parseCommandLine(between, [], true, host);
  // Cobra reports a bad flag between command names without the usage text.
  if (failure !== undefined) throw new CommandFailure(failure);
  // Docker parses these flags three times, and prints the notice each time.
  host.out(shortHelpNote.repeat(3 * shortHelps));
  const helpArgs = helpRequested || help ? ['--help'] : [];
  return yield* runCommand(chain, [...helpArgs, ...words], client, host, flags);
}

function* runPlugin(
  plugin: Plugin,
  { flags, words }: GlobalArgs,
  client: ApiClient,
  host: DockerHost,
): Fiber<number> {
  const { given, args, failure, help } = parseCommandLine(words.slice(1), plugin.flags, false, host);
  const group: Command = {
    ...plugin,
    interspersed: false,
    commands: plugin.commands(readFlags(plugin.flags, given)),
  };
  const [name = '', ...rest] = given.has('version') ? ['version'] : args;
  const command = failure === undefined && !help ? subcommand(group, name) : undefined;
  if (command === undefined) return yield* runCommand([group], words.slice(1), client, host, flags);
  return yield* runCommand([group, command], rest, client, host, flags);
}

/** Merges the flag values of two parses, keeping their order. */
function mergeFlagValues(first: ParsedArgs['given'], second: ParsedArgs['given']): ParsedArgs['given'] {
  const names = new Set([...first.keys(), ...second.keys()]);
  return new Map([...names].map((name) => [name, [...(first.get(name) ?? []), ...(second.get(name) ?? [])]]));
}

const logLevels: readonly string[] = [
  '',
  'debug',
  'info',
  'warn',
  'warning',
  'error',
  'fatal',
  'panic',
  'trace',
];

function* runCommand(
  chain: readonly Command[],
  words: readonly string[],
  client: ApiClient,
  host: DockerHost,
  global: Flags,
): Fiber<number> {
  const path = pathOf(chain);
  const command = chain.at(-1);
  assert(command !== undefined, 'a command line names a command');
  const parsed =
    command.disableFlagParsing === true
      ? allArguments(words)
      : parseCommandLine(words, flagsOf(command), command.interspersed !== false, host);
  const tooNew = yield* unsupported(chain, parsed.help ? new Map() : parsed.given, client);
  if (parsed.help && parsed.failure === undefined) {
    if (tooNew !== undefined) host.out(`${tooNew}\n`);
    else {
      host.out(shortHelpNote.repeat(parsed.shortHelps));
      host.out(helpText(path, command, yield* fetchDaemonFeatures(client), new Set(parsed.given.keys())));
    }
    return 0;
  }
  if (tooNew !== undefined) throw new CommandFailure(tooNew);
  if (parsed.failure !== undefined) throw flagFailure(path, command, parsed.failure);
  if (command.run === undefined) {
    const [word] = parsed.args;
    if (word !== undefined) throw usageFailure(path, command, `docker: unknown command: ${path} ${word}`);
    host.err(helpText(path, command, yield* fetchDaemonFeatures(client)));
    return 0;
  }
  for (const flag of flagsOf(command)) {
    if (flag.deprecated !== undefined && parsed.given.has(flag.name)) {
      host.out(`Flag --${flag.name} has been deprecated, ${flag.deprecated}\n`);
    }
  }
  // `docker context` commands need no engine.
  if (client.failure !== undefined && chain[0]?.name !== 'context') throw new CommandFailure(client.failure);
  const arityError = argumentFailure(path, command, parsed.args.length);
  if (arityError !== undefined) throw arityError;
  const invocation: Invocation = {
    path,
    command,
    args: parsed.args,
    flags: readFlags(flagsOf(command), parsed.given),
    client,
    context: global.text('context'),
    debug: global.on('debug'),
    host,
  };
  const running = command.run(invocation);
  return yield* command.handlesInterrupt === true ? running : untilInterrupted(running, host);
}

/**
 * The error message if the engine's API version, operating system or lack of experimental mode rules out the
 * command or a given flag; otherwise undefined.
 */
function* unsupported(
  chain: readonly Command[],
  given: ReadonlyMap<string, readonly string[]>,
  client: ApiClient,
): Fiber<string | undefined> {
  const command = chain.at(-1);
  if (command === undefined) return undefined;
  const flags = flagsOf(command).filter(
    ({ name, version, osType, experimental }) =>
      (version ?? osType ?? experimental) !== undefined && given.has(name),
  );
  if (flags.length === 0 && chain.every(({ version, experimental }) => !version && !experimental)) {
    return undefined;
  }
  const { version: apiVersion, experimental, osType } = yield* fetchDaemonFeatures(client);
  if (!experimental && chain.some((part) => part.experimental)) {
    return `${pathOf(chain)} is only supported on a Docker daemon with experimental features enabled`;
  }
  const isTooNew = ({ version }: { readonly version?: string }): boolean =>
    version !== undefined && isOlder(apiVersion, version);
  const needs = (what: string, version: string | undefined): string =>
    `${what} requires API version ${version}, but the Docker daemon API version is ${apiVersion}`;
  const tooNew = chain.findLast(isTooNew);
  if (tooNew !== undefined) return needs(pathOf(chain), tooNew.version);
  const failures = flags.flatMap((flag) => {
    const name = `"--${flag.name}"`;
    const since = flag.version && firstWithApi(flag.version);
    if (since && isOlder(client.release.version, since)) return [needsRelease(name, since)];
    if (isTooNew(flag)) return [needs(name, flag.version)];
    const only = `${name} is only supported on a Docker daemon`;
    if (flag.osType !== undefined && osType !== undefined && flag.osType !== osType) {
      return [`${only} running on ${flag.osType}, but the Docker daemon is running on ${osType}`];
    }
    return flag.experimental && !experimental ? [`${only} with experimental features enabled`] : [];
  });
  return failures.length === 0 ? undefined : failures.join('\n');
}

function pathOf(chain: readonly Command[]): string {
  return ['docker', ...chain.map(({ name }) => name)].join(' ');
}

/** `docker help swarm init`. */
function* helpTopic(
  root: Command,
  words: readonly string[],
  client: ApiClient,
  host: DockerHost,
): Fiber<number> {
  const path = `docker ${helpCommand.name}`;
  const { args, failure, help, shortHelps } = parseCommandLine(words, [], true, host);
  if (failure !== undefined) throw flagFailure(path, helpCommand, failure);
  if (help) {
    host.out(shortHelpNote.repeat(shortHelps));
    host.out(helpText(path, helpCommand, yield* fetchDaemonFeatures(client)));
    return 0;
  }
  const { chain, words: unknown } = findCommand(root, args);
  if (unknown.length > 0) throw new CommandFailure(`unknown help topic: ${unknown.join(' ')}`);
  host.out(helpText(pathOf(chain), chain.at(-1) ?? root, yield* fetchDaemonFeatures(client)));
  return 0;
}

function flagFailure(path: string, command: Command, text: string): CommandFailure {
  return usageFailure(path, command, text, badFlagsExitCode);
}

/** A failure whose text ends with the command's usage. */
function usageFailure(path: string, command: Command, text: string, exitCode = 1): CommandFailure {
  const usage = `Usage:  ${usageLine(path, command)}`;
  return new CommandFailure(`${text}\n\n${usage}\n\nRun '${path} --help' for more information`, exitCode);
}

function argumentFailure(path: string, command: Command, count: number): CommandFailure | undefined {
  const { arity } = command;
  if (arity === undefined || (count >= arity.min && count <= arity.max)) return undefined;
  if (arity.terse === true) return new CommandFailure(`accepts ${arity.min} arg(s), received ${count}`);
  const [rule, hint] = arityMessage(arity);
  const usage = `Usage:  ${usageLine(path, command)}`;
  const more = `${hint} '${path} --help' for more information`;
  return new CommandFailure(`docker: '${path}' ${rule}\n\n${usage}\n\n${more}`);
}

/** The arity message and the first word of the help hint. Docker 28.2.2 uses `Run`, `See` and the typo `SRun`. */
function arityMessage({ min, max }: Arity): readonly [rule: string, hint: string] {
  if (max === 0) return ['accepts no arguments', 'Run'];
  if (min === max) return [`requires ${min} ${argumentWord(min)}`, 'Run'];
  if (max === Number.POSITIVE_INFINITY) return [`requires at least ${min} ${argumentWord(min)}`, 'See'];
  if (min === 0) return [`requires at most ${max} ${argumentWord(max)}`, 'SRun'];
  return [`requires at least ${min} and at most ${max} ${argumentWord(max)}`, 'Run'];
}

function argumentWord(count: number): string {
  return count === 1 ? 'argument' : 'arguments';
}
