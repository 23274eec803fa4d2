#!/usr/bin/env node

// The swarmlab command: reads the command line, and nothing else. Part of the rim. Each command imports what it needs when it runs,
// so that none waits for the modules of another (test/architecture/start.test.ts).

import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { Command, CommanderError, InvalidArgumentError, Option } from 'commander';
import { exitCodes } from './base/exit-codes.ts';
import { release } from './base/release.ts';
import type { WorkerFlags } from './campaign/queue/worker.ts';
import type { CheckFlags, Shard } from './cli/check.ts';
import type { PlayFlags } from './cli/play.ts';
import type { RunFlags } from './cli/run-common.ts';
import type { ServeFlags } from './cli/serve.ts';
import { kindOf } from './io/file-kind.ts';
import type { Speed } from './serve/pacer.ts';

interface ShellFlags {
  readonly managers: number;
  readonly workers: number;
  readonly fresh?: boolean;
  readonly from?: string;
  readonly seed: string;
  readonly speed: Speed;
  readonly load?: string;
  readonly save?: string;
  readonly plan?: string;
}

/** Most seeds one command runs. */
const mostSeeds = 1_000_000;

/** `1..200`, or a list `3,7,11`. */
function seedList(text: string): readonly string[] {
  const [, from, to] = /^(\d{1,9})\.\.(\d{1,9})$/.exec(text) ?? [];
  if (from === undefined || to === undefined) {
    if (/^[^,]+(,[^,]+)*$/.test(text)) return text.split(',');
    throw new InvalidArgumentError('Give a range like 1..200, or a list like 3,7,11.');
  }
  const first = Number(from);
  const count = Number(to) - first + 1;
  if (count < 1) throw new InvalidArgumentError('The last seed is before the first.');
  if (count > mostSeeds) throw new InvalidArgumentError(`At most ${mostSeeds} seeds.`);
  return Array.from({ length: count }, (_, i) => String(first + i));
}

function wholeNumber(from: number, to: number): (text: string) => number {
  return (text) => {
    const number = Number(text);
    if (/^\d+$/.test(text) && number >= from && number <= to) return number;
    throw new InvalidArgumentError(`Give a whole number from ${from} to ${to}.`);
  };
}

function speed(text: string): Speed {
  if (text === 'max') return 'max';
  const rate = Number(text);
  if (rate > 0 && rate <= 3_600) return rate;
  throw new InvalidArgumentError('Give a number such as 1, 10 or 60, or max.');
}

function listed(text: string, before: readonly string[]): readonly string[] {
  return [...before, text];
}

/** Milliseconds. */
function wallTime(text: string): number {
  const [, number, unit] = /^(\d+)(s|m|h)$/.exec(text) ?? [];
  const milliseconds =
    Number(number) * { s: 1_000, m: 60_000, h: 3_600_000 }[unit === 's' || unit === 'm' ? unit : 'h'];
  if (milliseconds > 0) return milliseconds;
  throw new InvalidArgumentError('Give a time such as 30s, 10m or 2h.');
}

function shard(text: string): Shard {
  const [, number, of] = /^(\d{1,6})\/(\d{1,6})$/.exec(text) ?? [];
  if (Number(number) >= 1 && Number(number) <= Number(of)) return { number: Number(number), of: Number(of) };
  throw new InvalidArgumentError('Give a part such as 3/16.');
}

function seedText(text: string): string {
  if (text === '') throw new InvalidArgumentError('A seed is any text but the empty one.');
  return text;
}

/**
 * Imports modules while `Headers` is hidden. just-bash reads that global as it is loaded, for a `curl` that is not used here, and Node.js then
 * loads its whole HTTP client.
 */
async function withoutHeaders<M>(load: () => Promise<M>): Promise<M> {
  const headers = Object.getOwnPropertyDescriptor(globalThis, 'Headers');
  Reflect.deleteProperty(globalThis, 'Headers');
  try {
    return await load();
  } finally {
    if (headers !== undefined) Object.defineProperty(globalThis, 'Headers', headers);
  }
}

const program = new Command('swarmlab')
  .description('A laboratory for Docker Swarm that fits in one process. Without a command it runs the tour.')
  .version(release, '--version', 'print the version')
  .showHelpAfterError('(swarmlab --help tells more)')
  .exitOverride();

let exitCode: number = exitCodes.passed;

program
  .command('run')
  .description('run a scenario, a script or a plan')
  .argument(
    '<file>',
    'a .ts or .js module whose default export is a scenario, or several, a .sh script, or a plan',
  )
  .option('--seed <seed>', 'the seed that decides every draw', seedText, '1')
  .addOption(
    new Option('--seeds <range>', 'run many seeds, as in 1..200 or 3,7,11, and report those that fail')
      .argParser(seedList)
      .conflicts(['seed', 'trace', 'explain', 'plan']),
  )
  .option('--trace <file>', 'write every event as a line of JSON')
  .option('--plan <file>', 'write what was done as a plan, or as a script if the name ends in .sh')
  .option('--invariants', 'check after every event what must always hold')
  .option('--explain <subject>', 'tell at the end why a task, node, service, election ... is as it is')
  .option('--json', 'print the story and the outcome as lines of JSON')
  .option('--quiet', 'print the outcome alone')
  .action(async (file: string, flags: RunFlags, command: Command) => {
    const kind = kindOf(file);
    if (kind === 'script') {
      const { scriptCommand } = await withoutHeaders(() => import('./cli/run-script.ts'));
      exitCode = await scriptCommand(file, flags);
    } else if (kind === 'plan') {
      const { planCommand } = await withoutHeaders(() => import('./cli/run-plan.ts'));
      const isGiven = command.getOptionValueSource('seed') === 'cli';
      exitCode = await planCommand(file, { ...flags, seed: isGiven ? flags.seed : undefined });
    } else {
      const { runCommand } = await import('./cli/run-scenario.ts');
      exitCode = await runCommand(file, flags);
    }
  });

const check = program
  .command('check')
  .description('test a stack file against common failures, or run a scenario under random faults')
  .argument(
    '[file]',
    'a stack file; or a plan, script, scenario or saved session that each run begins with; without one, whole swarms are generated',
  )
  .option('--promise <line>', 'a property that must hold, such as "web.running >= 2"; repeatable', listed, [])
  .addOption(
    new Option('--seeds <range>', 'the seeds, as in 1..1000 or 3,7,11')
      .argParser(seedList)
      .default(seedList('1..100'), '1..100'),
  )
  .addOption(
    new Option('--for <time>', 'run seeds for this long instead, as in 10m')
      .argParser(wallTime)
      .conflicts('seeds'),
  )
  .option('--workers <number>', 'how many processes share the seeds', wholeNumber(1, 256), 1)
  .addOption(
    new Option('--shard <part>', 'run the third of sixteen parts of the seeds: 3/16').argParser(shard),
  )
  .addOption(
    new Option(
      '--queue <address>',
      'let `swarmlab worker`s run the seeds: the address of their Redis, as in redis://localhost:6379',
    ).conflicts('workers'),
  )
  .option('--json', 'print a line of JSON for each seed and a summary line, without shrinking')
  .option('--junit <file>', 'write a JUnit XML report')
  .option(
    '--survive <what>',
    'of a stack file: what it must survive besides, such as "any 2 workers"; again for more',
    listed,
    [],
  )
  .option(
    '--swarm <file>',
    'check a stack file on your own machines, or without a file what runs there: what docker prints of them',
  )
  .option('--show <number>', 'of a stack file: tell how this weakness shows', wholeNumber(1, 1000))
  .option('--mended <file>', 'of a stack file: write it with all mends in it')
  .option('--markdown', 'of a stack file: print the report as Markdown')
  .action(async (file: string | undefined, flags: CheckFlags) => {
    const { checkCommand } = await withoutHeaders(() => import('./cli/check.ts'));
    // A check whose output is cut off, as by `| head`, has not passed.
    exitCode = exitCodes.failed;
    exitCode = await checkCommand(file, flags);
  });

check
  .command('merge')
  .description('combine the --json output of shards; fail if a shard is missing or unfinished')
  .argument('<places...>', 'files, or folders of them')
  .action(async (places: readonly string[], _: object, merge: Command) => {
    const { mergeCommand } = await withoutHeaders(() => import('./cli/merge.ts'));
    exitCode = exitCodes.failed;
    exitCode = await mergeCommand(places, merge.optsWithGlobals<CheckFlags>());
  });

program
  .command('worker')
  .description('run seeds for every `swarmlab check --queue` at the same Redis')
  .requiredOption('--queue <address>', 'the address of the Redis, as in redis://localhost:6379')
  .option('--workers <number>', 'how many processes run seeds', wholeNumber(1, 256), 1)
  .action(async (flags: WorkerFlags) => {
    const { workerCommand } = await import('./campaign/queue/worker.ts');
    exitCode = await workerCommand(flags);
  });

program
  .command('shell')
  .description('type docker and lab commands at a swarm')
  .option('--managers <number>', 'manager1, manager2 ...', wholeNumber(1, 100), 3)
  .option('--workers <number>', 'worker1, worker2 ...', wholeNumber(0, 10_000), 3)
  .option('--from <file>', 'the machines and services of a real swarm, from what docker prints of them')
  .option('--fresh', 'machines that are in no swarm yet')
  .option('--seed <seed>', 'the seed that decides every draw', seedText, '1')
  .option(
    '--speed <rate>',
    'virtual seconds in a second, while a command waits; max is as fast as it goes',
    speed,
    60,
  )
  .option('--load <file>', 'go on with a session that was saved')
  .option('--save <file>', 'save the session when the shell ends')
  .option(
    '--plan <file>',
    'write at the end what was typed as a plan, or as a script if the name ends in .sh',
  )
  .action(async ({ managers, workers, seed, fresh = false, speed: rate, ...files }: ShellFlags) => {
    const { runShell } = await withoutHeaders(() => import('./cli/shell.ts'));
    const beginning = { seed, cluster: { managers, workers }, fresh };
    exitCode = await runShell(beginning, {
      ...files,
      rate: rate === 'max' ? Number.POSITIVE_INFINITY : rate,
    });
  });

program
  .command('serve')
  .description('serve the engines of a swarm to docker clients')
  .option('--port <port>', 'the port to listen at', wholeNumber(0, 65_535), 2375)
  .option('--host <address>', 'the address to listen at; loopback unless you say otherwise', '127.0.0.1')
  .option('--managers <number>', 'manager1, manager2 ...', wholeNumber(1, 100), 3)
  .option('--workers <number>', 'worker1, worker2 ...', wholeNumber(0, 10_000), 3)
  .option('--from <file>', 'the machines and services of a real swarm, from what docker prints of them')
  .option('--fresh', 'machines that are in no swarm yet, for docker swarm init and join')
  .option('--seed <seed>', 'the seed that decides every draw', seedText, '1')
  .option('--speed <rate>', 'virtual seconds in a second: 1, 10, 60, or max', speed, 1)
  .option('--load <file>', 'go on with a session that was saved')
  .option('--save <file>', 'save the session when it is ended with Ctrl-C')
  .action(async (flags: ServeFlags) => {
    const { serveCommand } = await import('./cli/serve.ts');
    exitCode = await serveCommand(flags);
  });

program
  .command('play')
  .description('open the playground: a swarm in a web page')
  .argument('[file]', 'a plan, a saved session, a script or a scenario to begin with')
  .option('--port <port>', 'the port to listen at; 0 for any that is free', wholeNumber(0, 65_535), 8111)
  .option('--no-open', 'print the address, and open no browser')
  .action(async (file: string | undefined, flags: PlayFlags) => {
    const { playCommand } = await import('./cli/play.ts');
    exitCode = await playCommand(file, flags);
  });

const tour = fileURLToPath(new URL('../sim-scenarios/tour.ts', import.meta.url));
const args = process.argv.slice(2);

// Whoever reads may stop reading, as head does.
process.stdout.on('error', () => process.exit(exitCode));

try {
  await program.parseAsync(args.length === 0 ? ['run', tour] : args, { from: 'user' });
  process.exitCode = exitCode;
} catch (error) {
  if (error instanceof CommanderError) {
    process.exitCode = error.exitCode === 0 ? exitCodes.passed : exitCodes.usage;
  } else {
    const message = error instanceof Error ? error.message : String(error);
    process.stderr.write(`swarmlab broke, which is a defect: ${message}\n`);
    process.exitCode = exitCodes.failed;
  }
}
