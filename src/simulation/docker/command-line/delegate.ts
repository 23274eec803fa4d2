// Lets one command do part of its work through another.

import type { Fiber } from '../../engine/fiber.ts';
import { assert } from '../../sim/assert.ts';
import { type Command, flagsOf, type Invocation } from './command.ts';
import { readFlags } from './flags.ts';

/**
 * Runs `command` with one argument as a part of the caller's command, and returns its exit code.
 * @param flags the values of each flag, by name. A flag with an empty list counts as not given
 */
export function delegate(
  caller: Invocation,
  command: Command,
  argument: string,
  flags: Readonly<Record<string, readonly string[]>> = {},
): Fiber<number> {
  assert(command.run !== undefined, 'a group has no work to do');
  const given = new Map(Object.entries(flags).filter(([, values]) => values.length > 0));
  return command.run({ ...caller, command, args: [argument], flags: readFlags(flagsOf(command), given) });
}

/** The invocation with its output treated as progress, which goes to standard error unless `--quiet` is given. */
export function asProgress(invocation: Invocation): Invocation {
  const { host, flags } = invocation;
  return { ...invocation, host: { ...host, out: flags.on('quiet') ? () => {} : host.err } };
}
