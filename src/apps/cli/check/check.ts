// `swarmlab check`: checks stack files or a real swarm, and refuses any other file.

import { existsSync } from 'node:fs';
import { UsageError } from '../../../lab/base/failure.ts';
import { quoted } from '../../../lab/base/shell-words.ts';
import { isProject } from '../../../tools/project/load/files.ts';
import { reportingFailure } from '../report-failure.ts';
import { type StackFlags, stackCommand, swarmCommand } from './stack.ts';

/**
 * @param files the arguments; empty if the stack files are given with `-c`
 * @returns the exit code
 */
export function checkCommand(files: readonly string[], flags: StackFlags): Promise<number> {
  return reportingFailure(() => check(files, flags));
}

async function check(files: readonly string[], flags: StackFlags): Promise<number> {
  const [file] = files;
  if (file !== undefined && existsSync(file) && !isProject(file))
    throw new UsageError(
      `${file} is not a stack file: to test a script, scenario or plan under faults, run \`swarmlab campaign ${quoted(file)}\``,
    );
  const [first, ...overrides] = flags.composeFile ?? files;
  if (first !== undefined) return await stackCommand([first, ...overrides], flags);
  if (flags.swarm !== undefined) return await swarmCommand(flags.swarm, flags);
  throw new UsageError('give a stack file, a project folder, or --swarm');
}
