// Checks every file that a command line names as an output, before the command starts and before any is written.

import type { Command, Option } from 'commander';
import { exitCodes } from '../../lab/base/exit-codes.ts';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { print, printError } from '../../tools/io/output.ts';
import { OutputFile } from '../../tools/io/output-file.ts';
import { outputKinds } from '../../tools/io/output-kinds.ts';
import { FlagAlias } from './options.ts';
import { OutputOption, OutputRefused } from './output-option.ts';

interface Input {
  /** The name of the argument or flag that gives this path, as Commander stores it. */
  readonly name: string;
  readonly path: string;
}

/** @throws OutputRefused */
export async function checkOutputs(command: Command): Promise<void> {
  const inputs = inputsOf(command);
  const earlier: OutputFile[] = [];
  for (const option of optionsOf(command)) {
    const [path] = valuesOf(command, option);
    if (!(option instanceof OutputOption) || path === undefined) continue;
    try {
      earlier.push(checkOutput(option, path, inputs, earlier));
    } catch (error) {
      if (!(error instanceof ScenarioFailure)) throw error;
      await refuse(command, option, error.message);
    }
  }
}

function checkOutput(
  { flag, kind, updatedInputs }: OutputOption,
  path: string,
  inputs: readonly Input[],
  earlier: readonly OutputFile[],
): OutputFile {
  const file = new OutputFile(flag, path, kind);
  if (inputs.some((input) => file.isAt(input.path) && !updatedInputs.includes(input.name)))
    throw file.refusal('that file is an input of this run; give another name');
  if (earlier.some((other) => file.isAt(other.path)))
    throw file.refusal('another flag writes that file too; give each its own');
  return file;
}

/** Prints the error and throws. `check --json` still prints JSON, and `--export` exits with the usage code. */
async function refuse(command: Command, { kind }: OutputOption, message: string): Promise<never> {
  printError(message);
  if (command.name() === 'check' && command.getOptionValue('json') === true) {
    const { errorJson } = await import('../../tools/stack-check/report/json.ts');
    print(errorJson(message, {}));
  }
  const exitCode = kind === outputKinds.export ? exitCodes.usage : exitCodes.failed;
  throw new OutputRefused(exitCode, 'swarmlab.outputRefused', message);
}

/**
 * The input paths on the command line. Indirect inputs, such as the stacks of a folder, are not listed: `OutputFile`
 * protects those by refusing to replace a file of another kind.
 */
function inputsOf(command: Command): readonly Input[] {
  const name = command.registeredArguments[0]?.name() ?? '';
  const flags = optionsOf(command)
    .filter((option) => /<(?:file|path)>$/.test(option.flags) && !(option instanceof OutputOption))
    .flatMap((option) => valuesOf(command, option).map((path) => ({ name: option.attributeName(), path })));
  return [...command.args.map((path) => ({ name, path })), ...flags];
}

/** The options of a command and of its parent, because `merge` takes its parent's flags. */
function optionsOf({ options, parent }: Command): readonly Option[] {
  return [...options, ...(parent?.options ?? [])].filter((option) => !(option instanceof FlagAlias));
}

function valuesOf(command: Command, option: Option): readonly string[] {
  const value: unknown = command.optsWithGlobals()[option.attributeName()];
  return [value].flat().filter((each) => typeof each === 'string');
}
