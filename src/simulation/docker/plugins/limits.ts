// Helpers that declare the commands and flags of a CLI plugin (compose, buildx) that swarmlab ignores or rejects.

import type { Command, Invocation } from '../command-line/command.ts';
import type { Flag, FlagType } from '../command-line/flag.ts';
import type { Flags } from '../command-line/flags.ts';
import { CommandFailure } from '../failure.ts';
import { immediate } from '../immediate.ts';
import { omit } from '../process.ts';

/** Flags that help does not list. @param names separated by spaces */
export function hiddenFlags(kind: FlagType, names: string): readonly Flag[] {
  return names.split(/\s+/).map((name) => ({ name, kind, usage: '', hidden: true }));
}

/** @throws CommandFailure if one of the refused flags was given */
export function refuseFlags(refused: readonly Flag[], flags: Flags, { path, host }: Invocation): void {
  const flag = refused.find(({ name }) => flags.changed(name));
  if (flag !== undefined) throw new CommandFailure(omit(host, `${path} --${flag.name} is not simulated`));
}

/** Creates hidden commands that only print "not simulated" and the remedy. @param names separated by spaces */
export function omittedCommands(names: string, remedy: string, exitCode: number): readonly Command[] {
  const run = immediate(({ path, host }) => {
    host.err(`${omit(host, `${path} is not simulated`, remedy)}\n`);
    return exitCode;
  });
  return names.split(/\s+/).map((name) => ({ name, short: '', hidden: true, disableFlagParsing: true, run }));
}
