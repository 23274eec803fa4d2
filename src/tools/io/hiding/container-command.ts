// Finds a container's command in a docker command line or a file, so that secrets in it can be masked. That cannot wait
// until an engine gets the command: a line that fails in the client still appears in saved plans and in reports.

import { flagsOf, subcommand } from '../../../simulation/docker/command-line/command.ts';
import { findCommand, parseCommandLine } from '../../../simulation/docker/command-line/parse.ts';
import { root } from '../../../simulation/docker/root.ts';

interface ContainerCommand {
  /** The image, container or service that the command line names. */
  readonly names: readonly string[];
  /** The words of the command, of the entrypoint and of the health check. */
  readonly words: readonly string[];
}

const startsContainer = /^(?:(?:container )?(?:run|create|exec)|service (?:create|update))$/;

/** @returns undefined unless the line is a docker command that gives a container its command */
export function containerCommandOf(line: readonly string[]): ContainerCommand | undefined {
  if (line[0] !== 'docker') return undefined;
  const start = line.findIndex((word) => subcommand(root, word) !== undefined);
  const { chain, words } = findCommand(root, line.slice(start));
  const command = chain.at(-1);
  if (command === undefined || !startsContainer.test(chain.map(({ name }) => name).join(' ')))
    return undefined;
  const { given, args, failure } = parseCommandLine(words, flagsOf(command), command.interspersed !== false);
  // After an unknown flag, any word may belong to the command.
  if (failure !== undefined) return { names: [], words };
  const valuesOf = (...flags: string[]): readonly string[] => flags.flatMap((flag) => given.get(flag) ?? []);
  return {
    names: [...args.slice(0, 1), ...valuesOf('name', 'image')],
    words: [...args.slice(1), ...valuesOf('entrypoint', 'args', 'health-cmd')],
  };
}

/** A key of a stack file with the lines that are nested in it, or an instruction of a Dockerfile. */
const commandInFile =
  /^( +)(?:command|entrypoint|test):.*(?:\r?\n(?:\1[ -].*|(?=\r?\n)))*|^(?:CMD|ENTRYPOINT|HEALTHCHECK) (?:.*\\\r?\n)*.*/gm;

export function commandsInFile(text: string): readonly string[] {
  return text.match(commandInFile) ?? [];
}
