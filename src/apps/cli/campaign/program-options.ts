// The flags and arguments of `swarmlab campaign SETUP -- COMMAND`.

import { type Command, InvalidArgumentError } from 'commander';
import { collect, speed } from '../flag-values.ts';
import type { ProgramFlags } from './program-campaign.ts';

const section = 'With a command after --, the file is the setup of that program:';

export function addProgramOptions(command: Command): void {
  command
    .usage('[options] [file] [-- command...]')
    .allowExcessArguments()
    .optionsGroup(section)
    .option(
      '--on-success <condition>',
      'a condition that must be true whenever it exits with 0; repeatable',
      collect,
    )
    .option(
      '--verify <line>',
      'a line of the simulated shell that must succeed at the end of the run, unless it has reported a failure; repeatable',
      collect,
    )
    .option(
      '--allow-exit <codes>',
      'the exit codes with which it may report a failure after a fault, such as 1,2, or any',
      exitCodeList,
    )
    .option(
      '--rerun',
      'if a fault makes it fail or kills it, run it again after the repair: it must then succeed',
    )
    .option(
      '--duration <time>',
      'it keeps running: stop it after this real time, counted from the last fault',
    )
    .option('--restart', 'with --duration, start it again after each exit, as Swarm would')
    .option('--timeout <time>', 'the real time that it may take after the last fault (default: 2m)')
    .option('--speed <rate>', 'virtual seconds per real second while it runs, or max (default: 1)', speed)
    .option('--machine <name>', 'the machine that DOCKER_HOST names (default: the first one)')
    .option(
      '--confine',
      'on Linux, make the simulator the only engine that it can reach, also at /var/run/docker.sock',
    )
    .option('--faults <schedule>', 'run only this schedule, such as "crash leader after request 4 for 30s"');
}

function exitCodeList(text: string): readonly number[] | 'any' {
  if (text === 'any') return text;
  const codes = text.split(',').map((word) => (/^ *\d+ *$/.test(word) ? Number(word) : Number.NaN));
  if (codes.every((code) => code <= 255)) return codes;
  throw new InvalidArgumentError('Give exit codes up to 255, such as 1,2, or any.');
}

export interface ProgramArguments {
  readonly setup: string | undefined;
  readonly command: readonly string[];
  readonly flags: ProgramFlags;
}

/**
 * Only words after `--` are ever run, so a second file that is named by mistake is not.
 * @param args the whole command line
 * @returns undefined if it names no program
 */
export function programOf(command: Command, args: readonly string[]): ProgramArguments | undefined {
  const flags = command.opts<ProgramFlags>();
  const operands = command.args;
  const words = args.includes('--') ? args.slice(args.indexOf('--') + 1) : [];
  const files = operands.slice(0, operands.length - words.length);
  if (files.length > 1 || (files.length === 0 && words.length > 1 && flags.swarm === undefined))
    command.error(
      'error: a campaign takes one file. To test a program, write: swarmlab campaign SETUP -- COMMAND',
    );
  if (words.length > 0 && (files[0] ?? flags.swarm) !== undefined) {
    const seeds = command.getOptionValueSource('seeds') === 'cli' ? flags.seeds : undefined;
    return { setup: files[0], command: words, flags: { ...flags, seeds } };
  }
  for (const option of command.options) {
    if (option.helpGroupHeading === section && command.getOptionValueSource(option.attributeName()) === 'cli')
      command.error(`error: ${option.long} needs a program: swarmlab campaign SETUP -- COMMAND`);
  }
  return undefined;
}
