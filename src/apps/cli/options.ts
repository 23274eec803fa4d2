// The flags that several commands of `swarmlab` share, and the warning about flags that a command does not use.

import process from 'node:process';
import { type Command, Help, Option } from 'commander';
import { outputKinds } from '../../tools/io/output-kinds.ts';
import type { Speed } from '../serve/pacer.ts';
import {
  collect,
  engineVersion,
  pageAddress,
  seedList,
  seedText,
  shard,
  wallTime,
  wholeNumber,
  wordList,
} from './flag-values.ts';
import { OutputOption } from './output-option.ts';

/** A second name of a flag. It is hidden from the help, and its value is stored under `attribute`. */
export class FlagAlias extends Option {
  readonly #attribute: string;

  constructor(flags: string, attribute: string) {
    super(flags);
    this.#attribute = attribute;
    this.hideHelp();
  }

  override attributeName(): string {
    return this.#attribute;
  }
}

/** @param reason such as `does not apply to merge` */
export function warnAboutIgnored(
  command: Command,
  isIgnored: (option: Option) => boolean,
  reason: string,
): void {
  for (const option of command.options) {
    if (option instanceof FlagAlias || !isIgnored(option)) continue;
    if (command.getOptionValueSource(option.attributeName()) !== 'cli') continue;
    process.stderr.write(`warning: ${option.long} ${reason} and is ignored\n`);
  }
}

export function isOneOf(...flags: readonly string[]): (option: Option) => boolean {
  return ({ long = '' }) => flags.includes(long);
}

export function propertyOption(): Option {
  return new Option(
    '--property <line>',
    'a property that must hold, such as "web.running >= 2"; repeatable',
  ).argParser(collect);
}

export function strictOption(): Option {
  return new Option('--strict', 'fail if the workload asks for something that is not simulated');
}

export function bailOption(): Option {
  return new Option('--bail', 'stop at the first violation, and try its fix only in that run');
}

export function failOnOption(): Option {
  return new Option(
    '--fail-on <level>',
    'also fail for each caveat that accept: in swarmlab.yml does not list',
  ).choices(['caveat']);
}

export function engineOption(): Option {
  return new Option(
    '--engine <version>',
    'the version of Docker Engine on every machine, such as 29',
  ).argParser(engineVersion);
}

/** The flags that `shell` and `serve` share. */
export interface SwarmFlags {
  readonly envFile?: readonly string[];
  readonly managers: number;
  readonly workers: number;
  /** The file of docker output that describes a real swarm. It replaces `managers` and `workers`. */
  readonly from?: string;
  readonly engine?: string;
  readonly fresh?: boolean;
  readonly seed: string;
  /** For `serve`, 0 is manual time. */
  readonly speed: Speed;
  readonly load?: string;
  readonly save?: string;
}

export function addProjectArgument(command: Command): Command {
  return command
    .argument('[project]', 'a stack file, a folder or its swarmlab.yml, to deploy first')
    .option('--env-file <file>', 'read the variables of the project from a .env file; repeatable', collect);
}

export function addSwarmOptions(command: Command): Command {
  return command
    .option('--managers <number>', 'number of managers: manager1, manager2 ...', wholeNumber(1, 100), 3)
    .option('--workers <number>', 'number of workers: worker1, worker2 ...', wholeNumber(0, 10_000), 3)
    .option('--from <file>', 'import the machines and services of a real swarm from saved docker output')
    .addOption(engineOption())
    .option('--fresh', 'start with machines that have not joined a swarm')
    .option('--seed <seed>', 'seed for all random choices', seedText, '1');
}

/** The flags with which a command reads a stack file or a real swarm as its workload. */
export function addStackOptions(command: Command): Command {
  return command
    .option(
      '--project <path>',
      'deploy this stack file, folder or swarmlab.yml before a script or scenario starts',
    )
    .option(
      '--swarm <file>',
      'use a real swarm, described by saved docker output; without a stack file, its own services',
    )
    .addOption(engineOption())
    .option(
      '--stand-in <command>',
      'replace a command or a host of a script, such as git, "git rev-parse=echo 1a2b" or @example.com=manager1; repeatable',
      collect,
    )
    .option(
      '--set <name=value>',
      'change the test without editing it: managers=N, workers=N, a flag of docker service update such as web.replicas=3, a variable in capitals such as PAUSE=30, or the flag faults or engine; repeatable',
      collect,
    )
    .option('--arg <word>', 'pass an argument to a script; repeatable', collect)
    .option('--fresh', 'start a script on machines that have not joined a swarm')
    .option('--name <stack>', 'the name of the stack of a stack file')
    .option(
      '--env-file <file>',
      'read the variables of a stack file or a script from a .env file; repeatable. Also --dotenv',
      collect,
    )
    .addOption(new FlagAlias('--dotenv <file>', 'envFile').argParser(collect));
}

/** The flags that conflict with `--vary`: they need a single test, or would give the variants different runs. */
const notWithVary = [
  'shard',
  'for',
  'bail',
  'regressions',
  'junit',
  'playground',
  'plan',
  'export',
  'trace',
  'explain',
  'chapters',
  'step',
  'lang',
];

export function varyOption(): Option {
  return new Option(
    '--vary <name=values>',
    'compare values of a setting in one table, such as workers=2..6, PAUSE=10,30 or web.update-order=stop-first,start-first; repeatable',
  )
    .argParser(collect)
    .conflicts(notWithVary);
}

/** Adds the flags of `swarmlab run` that decide what happens in the run, except `--seed` and `addStackOptions`. */
export function addReplayOptions(command: Command): Command {
  return command
    .option(
      '--faults <schedule>',
      'inject faults as a campaign does, such as "crash worker1 at 10s for 2m; pause leader for 30s", or none',
    )
    .addOption(propertyOption())
    .option(
      '--measure <condition>',
      'print the outages of a condition, such as "web responds"; repeatable',
      collect,
    )
    .option(
      '--cluster <json>',
      'the swarm of a script without `lab cluster`, such as {"managers":5,"workers":2}',
    )
    .option('--keep-going', 'continue after a violation, so that every property gets its verdict')
    .option('--no-repair', 'leave the faults in force for the `eventually` properties')
    .option('--invariants', "check the simulator's invariants after every event")
    .addOption(strictOption());
}

export const defaultPagePort = 8111;

/** The flags of a command that serves the playground. */
export function addPageOptions(command: Command): Command {
  return command
    .option(
      '--port <port>',
      'port of the playground; 0 picks a free one',
      wholeNumber(0, 65_535),
      defaultPagePort,
    )
    .option('--no-open', 'print its address without opening a browser');
}

export function playgroundOption(): Option {
  return new Option(
    '--playground <address>',
    'link each failure to the playground at this address',
  ).argParser(pageAddress);
}

/** @param json what `--json` prints */
export function addReportOptions(command: Command, json: string): Command {
  return command
    .option('--json', json)
    .addOption(new OutputOption('--junit', outputKinds.junit, 'write a JUnit XML report'))
    .addOption(new OutputOption('--html', outputKinds.html, 'write a self-contained HTML report'))
    .addOption(playgroundOption());
}

export function addSeedOptions(command: Command): Command {
  return command
    .addOption(
      new Option('--seeds <range>', 'the seeds to run, such as 1..1000 or 3,7,11')
        .argParser(seedList)
        .default(seedList('1..100'), '1..100'),
    )
    .addOption(
      new Option('--for <time>', 'run seeds for this wall-clock time instead, such as 10m')
        .argParser(wallTime)
        .conflicts('seeds'),
    );
}

export function spareOption(): Option {
  return new Option(
    '--spare <list>',
    "the machines that no fault may hit, such as manager1, on which a script's commands run",
  ).argParser(wordList);
}

export function addFaultOptions(command: Command): Command {
  return command
    .option(
      '--fault-kinds <list>',
      'the kinds of fault, such as crash,partition (default: crash, restart, isolate, pause, clock, drain, partition, one-way, reboot and daemon-restart)',
      wordList,
    )
    .option(
      '--fault-duration <range>',
      'how long a fault lasts, such as 1s..20s or 5m (default: from a blip to longer than the limits of the properties)',
    )
    .option(
      '--concurrent <number>',
      'maximum number of machines with a fault at once (default: a minority, which keeps the quorum)',
      wholeNumber(1, 10_000),
    )
    .option(
      '--rounds <number>',
      'maximum number of rounds of faults in a run (default: 3)',
      wholeNumber(1, 10_000),
    )
    .option(
      '--targets <list>',
      'the machines to hit: names, managers, workers, leader, or labels such as zone=a',
      wordList,
    )
    .addOption(spareOption())
    .option('--by <label>', 'hit all machines with one value of a label together, such as zone')
    .addOption(
      new OutputOption(
        '--regressions',
        outputKinds.regressions,
        'run the counterexamples in this file first, and add new ones to it',
      ),
    )
    .option('--invariants', "also check the simulator's own invariants");
}

export function addProcessesOption(command: Command, byDefault: string): Command {
  const description = `how many runs to make at once on this computer (default: ${byDefault})`;
  return command.option('--processes <number>', description, wholeNumber(1, 256));
}

/** The flags that decide where the runs execute: in local processes, as one shard, or through a queue. */
export function addSweepOptions(command: Command): Command {
  return addProcessesOption(command, 'one per core in a long run')
    .option('--shard <n/total>', 'make one shard of the runs, such as 3/16', shard)
    .addOption(
      new Option(
        '--queue <address>',
        'distribute the runs to `swarmlab worker` processes through Redis, such as redis://localhost:6379',
      ).conflicts('processes'),
    );
}

/**
 * Adds the subcommand `merge`.
 * @param used the flags of `parent` that also apply to `merge`
 * @param merge gets the paths and the subcommand
 */
export function addMerge(
  parent: Command,
  used: readonly string[],
  merge: (paths: readonly string[], command: Command) => Promise<void>,
): void {
  parent
    .command('merge')
    .description('combine the --json output of shards; fail if a shard is missing or unfinished')
    .configureHelp({
      visibleOptions: (command) => [
        ...parent.options.filter(isOneOf(...used)),
        ...new Help().visibleOptions(command),
      ],
    })
    .argument('<paths...>', 'result files, or folders that contain them')
    .action(async (paths: readonly string[], _: object, command: Command) => {
      warnAboutIgnored(parent, (option) => !isOneOf(...used)(option), 'does not apply to merge');
      await merge(paths, command);
    });
}
