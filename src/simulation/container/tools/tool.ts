// What the tools in containers share. They follow BusyBox in their output and their error messages.

import { second } from '../../model/duration.ts';
import { parseInterval } from '../../text/date.ts';
import { ToolFailure, unsupported } from '../../text/failure.ts';
import { type Options, optionTable, parseOptions } from '../../text/options.ts';
import { FileError } from '../files.ts';
import type { Step } from '../state.ts';
import type { System } from '../system.ts';

export type Tool = (system: System, args: readonly string[]) => Step;
/** A tool that never waits. */
export type InstantTool = (system: System, args: readonly string[]) => number;

/** An option that is not in the table is not simulated. */
export function optionsOf(args: readonly string[], table: string, stopAtOperand = false): Options {
  return parseOptions(args, optionTable(table), stopAtOperand);
}

/** The message begins with the name of the program, which is the shell where the tool is built in. */
export function complain(system: System, message: string): void {
  const { program } = system.proc;
  system.warn(`${program.kind === 'start' ? program.argv[0] : 'sh'}: ${message}`);
}

/**
 * Applies an action to each file, and reports those for which it fails.
 * @param describe the start of the message for a file
 * @returns the exit code
 */
export function forEachFile(
  system: System,
  names: readonly string[],
  describe: (name: string) => string,
  action: (name: string) => void,
): number {
  if (names.length === 0) throw unsupported('usage text');
  let exitCode = 0;
  for (const name of names) {
    try {
      action(name);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      system.warn(`${describe(name)}: ${error.message}`);
      exitCode = 1;
    }
  }
  return exitCode;
}

/** Longer waits never end, which keeps times within the safe integers. */
const longestWait = 100 * 365 * 86_400 * second;

/** Parses `1.5`, `10m` or `infinity` to microseconds. */
export function parseSeconds(text: string): number {
  const interval = parseInterval(text);
  if (interval === undefined) throw new ToolFailure(`invalid number '${text}'`);
  return interval;
}

/** The host's time after a duration; undefined for never. */
export function timeAfter({ host }: System, duration: number): number | undefined {
  return duration > longestWait ? undefined : host.now() + duration;
}
