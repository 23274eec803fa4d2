// The types and helpers that the rules of the audit (audit.ts) share. A rule checks the calls of one command.

import type { CommandNode, ScriptNode } from '../../../lab/bash/syntax.ts';
import { ToolFailure } from '../../../simulation/text/failure.ts';
import { type Options, optionTable, parseOptions } from '../../../simulation/text/options.ts';
import type { ScratchFiles } from './files.ts';
import type { Values } from './values.ts';
import type { Variables } from './variables.ts';

/** Thrown for a command that is not known to be safe. The message has the reason and the remedy. */
export class Unsafe extends Error {}

export interface Context {
  readonly variables: Variables;
  readonly files: ScratchFiles;
  /** The names of the simulated machines. */
  readonly machines: readonly string[];
  /**
   * Returns the value without the marks of inherited variables (values.ts). The audit now relies on those variables
   * being unset, so the exported script removes them from the workload's environment.
   */
  relyOn(value: string): string;
  /** Checks a command of the syntax tree. */
  visit(command: CommandNode): void;
  /** Checks a builtin or a program with its arguments. */
  run(args: readonly string[]): void;
  /** Checks text that the current shell runs. @param file its name, if it is a file */
  evaluate(text: string, file?: string): void;
  /** Checks text that the current shell may run at any later time. */
  trap(text: string): void;
  inSubshell(body: () => void): void;
  /** Checks the commands of a substitution. @returns what they print */
  substitute(script: ScriptNode): Values;
}

/** Checks one call of a command, and follows its effect on the variables. @throws Unsafe */
export type CommandAudit = (args: readonly string[], context: Context) => void;

/** Runs the parser of a simulated tool, such as sed. @throws Unsafe if the parser rejects the text */
export function understood<T>(what: string, parse: () => T): T {
  try {
    return parse();
  } catch (error) {
    if (!(error instanceof ToolFailure)) throw error;
    throw new Unsafe(`it has ${what} that is not known to be safe: simplify it, or run it over \`ssh\``);
  }
}

/** @param table the safe options, as for `optionTable`. @throws Unsafe for any other */
export function safeOptions(args: readonly string[], table: string, stopAtOperand = false): Options {
  return understood('an option', () => parseOptions(args, optionTable(table), stopAtOperand));
}

export function onMachine({ machines: [first] }: Pick<Context, 'machines'>): string {
  return `name the machine, as in \`ssh ${first} ...\``;
}

export function words(text: string): readonly string[] {
  return text.trim().split(/\s+/);
}
