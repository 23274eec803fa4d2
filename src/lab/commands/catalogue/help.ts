// The type of a translation of `lab --help`. It is derived from the commands' definitions, which have the English
// texts, so that a command, flag or description without a translation is a compile error.

import type { LabDefinition } from '../lab.ts';

export interface CommandHelp {
  readonly short: string;
  readonly long?: string;
  /** By the name of the flag. */
  readonly flags?: Readonly<Record<string, string>>;
}

type LongOf<Command> = Command extends { readonly long: string } ? { readonly long: string } : unknown;

type FlagsOf<Command> = Command extends {
  readonly flags: readonly { readonly name: infer Name extends string }[];
}
  ? { readonly flags: Readonly<Record<Name, string>> }
  : unknown;

/** A command and its subcommands, each with its path, such as `lab node add`. */
type WithPaths<Command, Parent extends string> = Command extends { readonly name: infer Name extends string }
  ? { path: `${Parent} ${Name}`; command: Command } | WithPaths<SubcommandOf<Command>, `${Parent} ${Name}`>
  : never;

type SubcommandOf<Command> = Command extends { readonly commands: readonly (infer Each)[] } ? Each : never;

type HelpOf<Command> = { readonly short: string } & LongOf<Command> & FlagsOf<Command>;

export type LabHelp = { readonly lab: CommandHelp } & {
  readonly [Each in WithPaths<LabDefinition, 'lab'> as Each['path']]: HelpOf<Each['command']>;
};
