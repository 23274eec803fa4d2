// The command tree as data: names, arguments, flags and handlers. Parsing (parse.ts) and help (help.ts) read
// the same definitions.

import type { Fiber } from '../../engine/fiber.ts';
import type { ApiClient } from '../client.ts';
import type { DockerHost } from '../process.ts';
import type { Flag } from './flag.ts';
import type { Flags } from './flags.ts';

export interface Command {
  readonly name: string;
  readonly aliases?: readonly string[];
  /** What follows the command's path in its usage line: `[OPTIONS] NODE [NODE...]`. */
  readonly usage?: string;
  /** One-line summary for command lists. Also used in the command's own help unless `long` is set. */
  readonly short: string;
  readonly long?: string;
  /** The "Aliases" line of help: `docker node ls, docker node list`. */
  readonly aliasesHelp?: string;
  /** The allowed number of arguments. Default: any number. */
  readonly arity?: Arity;
  readonly flags?: readonly Flag[];
  /** If false, flag parsing stops at the first argument. */
  readonly interspersed?: false;
  /** Disables flag parsing: everything after the command name is an argument. */
  readonly disableFlagParsing?: true;
  readonly commands?: readonly Command[];
  /** Absent for groups, which print their help. */
  readonly run?: (invocation: Invocation) => Fiber<number>;
  /** The section of the root help that lists it: `management` for groups, `swarm` for Swarm groups. */
  readonly section?: 'common' | 'management' | 'swarm';
  readonly hidden?: true;
  /** The command handles Ctrl-C itself. Other commands are aborted by it. */
  readonly handlesInterrupt?: true;
  /** The minimum API version. */
  readonly version?: string;
  /** Listed in help only if the engine is in a swarm (`active`) or is a manager (`manager`). */
  readonly swarm?: 'active' | 'manager';
  readonly experimental?: true;
}

/** A CLI plugin. It is outside the command tree, and has flags of its own before its subcommand. */
export interface Plugin extends Pick<Command, 'name' | 'short'> {
  readonly flags: readonly Flag[];
  readonly commands: (options: Flags) => readonly Command[];
}

/** One command line, parsed. */
export interface Invocation {
  /** As in `docker node ls`. */
  readonly path: string;
  readonly command: Command;
  readonly args: readonly string[];
  readonly flags: Flags;
  readonly client: ApiClient;
  /** The value of `--context`; empty if not given. */
  readonly context: string;
  /** `--debug` was given. */
  readonly debug: boolean;
  readonly host: DockerHost;
}

/** The minimum and maximum number of arguments. */
export interface Arity {
  readonly min: number;
  readonly max: number;
  /** Report a violation with cobra's short message, without the usage. Only for an exact number. */
  readonly terse?: true;
}

export function exactly(count: number): Arity {
  return { min: count, max: count };
}

export function atLeast(least: number): Arity {
  return { min: least, max: Number.POSITIVE_INFINITY };
}

export function atMost(most: number): Arity {
  return { min: 0, max: most };
}

export function between(least: number, most: number): Arity {
  return { min: least, max: most };
}

export const noArguments: Arity = exactly(0);

const sortedFlags = new WeakMap<Command, readonly Flag[]>();

/** A command's flags in help order, which is by name. */
export function flagsOf(command: Command): readonly Flag[] {
  let flags = sortedFlags.get(command);
  if (flags === undefined) {
    flags = [...(command.flags ?? [])].sort((a, b) => (a.name < b.name ? -1 : a.name > b.name ? 1 : 0));
    sortedFlags.set(command, flags);
  }
  return flags;
}

/** Finds a subcommand by name or alias. */
export function subcommand(group: Command, word: string): Command | undefined {
  return group.commands?.find(({ name, aliases = [] }) => name === word || aliases.includes(word));
}
