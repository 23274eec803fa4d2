// Lets one command do part of its work through another.

import type { Fiber } from '../../engine/fiber.ts';
import { assert } from '../../sim/assert.ts';
import { type Command, flagsOf, type Invocation } from './command.ts';
import { readFlags } from './flags.ts';

/** @param flags their values by name. A flag without values is not given */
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
