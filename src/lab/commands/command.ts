// Command definitions for `lab`: names, arguments, flags and handlers. Scripts, the shell, the server and
// docs/reference/commands.md all use the same definitions.

import { type Arity, type Command, flagsOf } from '../../simulation/docker/command-line/command.ts';
import type { Flag } from '../../simulation/docker/command-line/flag.ts';
import type { Flags } from '../../simulation/docker/command-line/flags.ts';
import type { Fiber } from '../../simulation/engine/fiber.ts';
import { failureWith } from '../base/failure.ts';
import type { WaitLimit } from '../operations/wait.ts';
import type { Session } from '../session/session.ts';
import type { Attempt, Terminal } from '../session/terminal.ts';

export interface LabCommand {
  readonly name: string;
  /** The arguments as shown in help, such as `NODE [NODE...]`. Empty for a command group. */
  readonly usage: string;
  /** One-line summary. */
  readonly short: string;
  /** Further help text, in full sentences. */
  readonly long?: string;
  readonly arity?: Arity;
  readonly flags?: readonly Flag[];
  /** Set if the arguments are free text, which may start with a dash. Only the command's own flags are parsed. */
  readonly takesText?: true;
  readonly commands?: readonly LabCommand[];
  /**
   * The handler; absent for command groups. It returns a fiber if the command takes virtual time.
   * @throws ScenarioFailure if the command fails
   */
  readonly run?: (call: LabCall) => Fiber<void> | void;
}

/** A parsed `lab` command line and its context. */
export interface LabCall {
  readonly args: readonly string[];
  readonly flags: Flags;
  readonly session: Session;
  readonly terminal: Terminal;
  /** Runs a command line as a condition, stopping at `deadline` (virtual microseconds). */
  readonly attempt: (line: string, deadline: number) => Fiber<Attempt>;
}

/** The argument at `index`. The command's arity must guarantee that it exists. */
export function argument({ args }: LabCall, index: number): string {
  return args[index] ?? '';
}

/**
 * Parses a comma-separated list of machines, such as `worker1,worker2`.
 * @throws ScenarioFailure if a name is empty
 */
export function group(text: string): readonly string[] {
  const names = [...new Set(text.split(','))];
  if (names.includes('')) {
    throw failureWith(
      { kind: 'invalid value', value: text, expected: { example: 'worker1,worker2' } },
      `expected a comma-separated list of machines such as worker1,worker2, not ${JSON.stringify(text)}`,
    );
  }
  return names;
}

/** The wait limit that a command's `--timeout` flag sets. */
export function limitOf({ flags, terminal }: LabCall): WaitLimit {
  return { timeout: flags.text('timeout'), caller: terminal };
}

/** Converts a command to the form that help and completion use. */
export function asHelp({ name, usage, short, long, flags, commands }: LabCommand): Command {
  const options = (flags ?? []).length > 0 ? '[OPTIONS] ' : '';
  return {
    name,
    usage: `${options}${usage}`.trim(),
    short,
    ...(long !== undefined && { long: `${short}\n\n${long}` }),
    ...(flags && { flags: flagsOf({ name, short, flags }) }),
    ...(commands && { commands: commands.map(asHelp) }),
  };
}
